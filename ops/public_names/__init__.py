"""Lists the names that other programs may rely on. tests/released/api/README.md describes the lines."""
