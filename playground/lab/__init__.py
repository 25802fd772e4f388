"""The entry point of a lab worker, which the manual names. The lab is in `features/lab/`."""
