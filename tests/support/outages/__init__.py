"""Parts of hl7_failover_test.py."""
