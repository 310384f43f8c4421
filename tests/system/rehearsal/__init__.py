"""ops/check rehearsal, whose --help gives the method."""
