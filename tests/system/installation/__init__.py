"""The machines and jobs of ops/check install."""
