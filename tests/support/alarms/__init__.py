"""The parts of tests/e2e/alarms_test.py."""
