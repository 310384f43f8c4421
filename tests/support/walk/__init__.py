"""The random walk through the board (ops/check walk)."""
