"""The scenarios of reader_library_test.py, and their rig."""
