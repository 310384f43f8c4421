"""Arguments and exit codes."""
import argparse
import os
import sys
from pathlib import Path

from . import connect, machine, workstation
from .system import Failure, Parser, run, say


def make_parser() -> argparse.ArgumentParser:
    parser = Parser(prog="vigie", description="Installs a federation of guard centres.")
    parser.add_argument("--version", action="version",
                        version=run("vigie", "--version").replace("vigie", "vigie-install"))
    subcommands = parser.add_subparsers(dest="subcommand", required=True)
    install = subcommands.add_parser(
        "install", help="on the administrator's workstation", epilog="See ops/docs/install.md.",
        description="Creates or extends a federation. Prints a `vigie join` command for each centre that is "
                    "not up to date, and waits for them. Keys and client.toml go beside the inventory.")
    install.add_argument("inventory", metavar="INVENTORY.toml", type=Path,
                         help="see config/samples/inventory.toml")
    install.add_argument("--reinstall", metavar="CENTRE", action="append", default=[],
                         help="install this centre again; it may have a new machine or address")
    install.add_argument("--wait", metavar="SECONDS", type=int, default=3600,
                         help="how long the tokens are valid (default: 3600)")
    join = subcommands.add_parser(
        "join", help="as root on a centre", epilog="See ops/docs/install.md.",
        description="Generates this centre's keys, receives its settings, starts its services and runs "
                    "`vigie doctor`. `vigie install` prints the arguments.")
    join.add_argument("address", metavar="ADDRESS")
    join.add_argument("token", metavar="TOKEN")
    return parser


def main() -> int:
    os.umask(0o022)
    if next((word for word in sys.argv if word in ("install", "join", "connect")), "") == "connect":
        return connect.main(sys.argv[1:])
    os.environ.pop("VIGIE_CONFIG", None)
    os.environ["PATH"] = f"{Path(sys.argv[0]).resolve().parent}:/usr/sbin:/usr/bin:/sbin:/bin"
    try:
        arguments = make_parser().parse_args()
        if arguments.subcommand == "join":
            machine.join(arguments.address, arguments.token)
        else:
            workstation.install(arguments.inventory, arguments.reinstall, arguments.wait)
    except SystemExit as usage:
        return os.EX_USAGE if usage.code else os.EX_OK
    except (Failure, OSError) as error:
        print(f"vigie: {error}", file=sys.stderr)
        return error.code if isinstance(error, Failure) else os.EX_IOERR
    except KeyboardInterrupt:
        say("\nInterrupted. To continue, run `vigie install` again on the workstation.")
        return 130
    return os.EX_OK
