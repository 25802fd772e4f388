"""Tables in the shapes of course platforms' exports, with invented students.

The translated headings are plausible ones, and need not be a platform's exact words.
"""

ANSWER, FEEDBACK = "{answer}", "{feedback}"
MAIL, NAME, NUMBER = "s{n}@a.example", "Student {n}", "4711{n}"
MOODLE_SHEET = ["Participant 81{n}", NAME, MAIL, "7.50", "10.00", ANSWER, FEEDBACK]
MOODLE_QUIZ = [NAME, MAIL, "62,25", "Lose one message.", ANSWER, FEEDBACK]
CANVAS = [NAME, NUMBER, "2027-01-03 10:0{n}:00 UTC", "1", ANSWER, "0.0", FEEDBACK]
GOOGLE = ["2027/01/03 10:0{n}", MAIL, "0.00 / 1", ANSWER, "-- / 1", FEEDBACK]
MICROSOFT = ["{n}", "1/3/27 10:0{n}:00", MAIL, "7.5", FEEDBACK, ANSWER, "0", FEEDBACK]

EXPORTS = {
    "Moodle assignment": (
        "Identifier|Full name|Email address|Grade|Maximum Grade|Online text|Feedback comments",
        MOODLE_SHEET,
    ),
    "Moodle assignment, German": (
        (
            "ID|Vollständiger Name|E-Mail-Adresse|Bewertung|Bestwertung|Texteingabe online"
            "|Feedback als Kommentar"
        ),
        MOODLE_SHEET,
    ),
    "Moodle quiz": (
        "Last name|Email address|Grade/100.00|Question 1|Response 1|Right answer 1",
        MOODLE_QUIZ,
    ),
    "Moodle quiz, German": (
        "Nachname|E-Mail-Adresse|Bewertung/100,00|Frage 1|Antwort 1|Richtige Antwort 1",
        MOODLE_QUIZ,
    ),
    "Blackboard": (
        "Username|Question ID 1|Question 1|Answer 1|Possible Points 1|Feedback",
        [NUMBER, "Question ID 1", "Lose one message.", ANSWER, "10", FEEDBACK],
    ),
    "Canvas": ("name|id|submitted|attempt|101: Your link|1.0|comments", CANVAS),
    "Canvas, German": ("Name|ID|abgegeben|Versuch|101: Ihr Link|1.0|Kommentare", CANVAS),
    "Google Forms": (
        "Timestamp|Username|Total score|Your link|Your link [Score]|Your link [Feedback]",
        GOOGLE,
    ),
    "Google Forms, German": (
        "Zeitstempel|Nutzername|Gesamtpunktzahl|Ihr Link|Ihr Link [Punktzahl]|Ihr Link [Feedback]",
        GOOGLE,
    ),
    "Google Forms, a language without known words": (
        "Aikaleima|Käyttäjänimi|Pisteet|Linkkisi|Linkkisi [Pisteet]|Linkkisi [Palaute]",
        GOOGLE,
    ),
    "Microsoft Forms": (
        (
            "ID|Start time|Email|Total points|Quiz feedback|Your link|Points - Your link"
            "|Feedback - Your link"
        ),
        MICROSOFT,
    ),
    "Microsoft Forms, German": (
        (
            "ID|Startzeit|E-Mail|Gesamtpunktzahl|Quizfeedback|Ihr Link|Punkte \u2013 Ihr Link"
            "|Feedback \u2013 Ihr Link"
        ),
        MICROSOFT,
    ),
}


def export(platform, students):
    """The rows for pairs of an answer and its feedback, and the number of the answers' column."""
    header, shape = EXPORTS[platform]
    rows = [
        [cell.format(n=n, answer=answer, feedback=feedback) for cell in shape]
        for n, (answer, feedback) in enumerate(students, 1)
    ]
    return [header.split("|"), *rows], shape.index(ANSWER) + 1
