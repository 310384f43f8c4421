"""`vigie install` and `vigie join`: from an inventory to running centres (ops/docs/install.md).

`workstation` reads the `inventory`, and sends each `machine` its `settings` and `monitoring` over a
`channel`. Every step first looks at what exists, so an interrupted run is resumed by running it again.
"""
