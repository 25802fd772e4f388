"""What differs between Linux, macOS and Windows. Not part of the public interface."""
