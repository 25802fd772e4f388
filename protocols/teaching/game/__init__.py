"""The traitor game: what each player knows and may do, and the run that their moves give."""
