"""The parts of tests/e2e/hl7/alarms_test.py and of `ops/check alarms`."""
