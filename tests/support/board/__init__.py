"""Federations with boards, and people at their browsers."""
