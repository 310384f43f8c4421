"""What the tests with real processes share. Tests import this package, never each other."""
