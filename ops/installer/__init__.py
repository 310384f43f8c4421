"""`vigie install`: makes the running centres match an inventory (ops/docs/install.md).

The `workstation` reads the `inventory`, and asks the `federation` and each `machine` what runs. The `planner`
turns the difference into `steps`. No progress is recorded, so any administrator can resume any run.
"""
