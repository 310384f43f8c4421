"""Arguments and exit codes."""
import argparse
import os
import sys
from pathlib import Path

from . import access, connect, machine, test_page, workstation
from .system import Failure, Parser, run, echo


def make_parser() -> argparse.ArgumentParser:
    parser = Parser(prog="vigie", description="Installs a federation of guard centres.")
    parser.add_argument("--version", action="version",
                        version=run("vigie", "--version").replace("vigie", "vigie-install"))
    parser.add_patience()
    subcommands = parser.add_subparsers(dest="subcommand", required=True)
    install = subcommands.add_parser(
        "install", help="on the administrator's workstation", epilog="See ops/docs/install.md.",
        description="Compares the inventory with what runs, prints a plan, applies it one centre at a time, "
                    "and checks the result. Keys and client.toml go beside the inventory.")
    install.add_patience(argparse.SUPPRESS)
    add = install.add_argument
    add("inventory", metavar="INVENTORY.toml", type=Path, help="see config/samples/inventory.toml")
    add("--dry-run", action="store_true", help="only print the plan")
    add("--yes", action="store_true", help="do not ask before a step that can lose data, except a removal")
    add("--package", metavar="FILE", type=Path, action="append", default=[],
        help="install or upgrade to this workstation's version; repeat it for each Debian release in use")
    add("--rotate-key", metavar="CENTRE", action="append", default=[], help="give its node a new key")
    add("--rejoin", metavar="CENTRE", action="append", default=[],
        help="set its data aside, and copy that of the other centres: see ops/docs/runbook-rejoin.md")
    add("--reinstall", metavar="CENTRE", action="append", default=[],
        help="install this centre without asking, even if it is empty or was installed by hand")
    add("--restore", metavar="BACKUP", type=Path, help="after the loss of all centres; needs backup.key")
    add("--signer", metavar="KEY", action="append", default=[], help="a former key that signed the backup")
    add("--ssh", metavar="COMMAND", default=access.SSH,
        help="runs a command as root at {host} or {centre} (default: %(default)s). If it fails or is `none`, "
             "a `vigie join` command is printed")
    add("--wait", metavar="SECONDS", type=int, default=3600, help="for `vigie join` (default: 3600)")
    subcommands.add_parser("test-page", help="as root on a centre", epilog="See ops/docs/paging.md.",
                           description="Sends a test page to each destination, and prints the results.")
    join = subcommands.add_parser(
        "join", help="as root on a centre", epilog="See ops/docs/install.md.",
        description="Lets `vigie install`, which prints the arguments, configure this machine without SSH.")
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
        if arguments.subcommand == "test-page":
            return test_page.main()
        if arguments.subcommand == "join":
            machine.join(arguments.address, arguments.token)
        else:
            workstation.install(arguments)
    except SystemExit as usage:
        return os.EX_USAGE if usage.code else os.EX_OK
    except (Failure, OSError) as error:
        print(f"vigie: {error}", file=sys.stderr)
        return error.code if isinstance(error, Failure) else os.EX_IOERR
    except KeyboardInterrupt:
        echo("\nInterrupted. To continue, run `vigie install` again on the workstation.")
        return 130
    return os.EX_OK
