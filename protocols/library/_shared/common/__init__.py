"""What protocols of several families use."""
