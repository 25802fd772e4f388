"""The table “Which protocol?”: its rows, their measured costs, and the runs behind its claims."""
