"""What notebooks need: how scenarios and search results display, and protocols defined in a cell.

playground/features/web_page/notebook.py shows the playable run, because that needs templates.
"""
