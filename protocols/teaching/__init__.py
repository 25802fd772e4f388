"""For courses: lessons, homework, and the questions and hidden traitors of a class."""
