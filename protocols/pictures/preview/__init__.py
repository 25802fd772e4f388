"""Small pictures: the preview of a link, and the thumbnails on Parley's pages."""
