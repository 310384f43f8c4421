"""The life of a service, from its installation to its fifth year: `ops/check life`."""
