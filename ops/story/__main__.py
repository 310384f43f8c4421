"""ops/run's story: python3 ops/story --bin DIR [options]. See ops/run --help."""
import argparse
import fcntl
import os
import shlex
import shutil
import signal
import subprocess
import sys
import traceback

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.dirname(HERE)]

import night  # noqa: E402
from boards import StartPage  # noqa: E402
from demonstration import MARKER, SITES, Demonstration  # noqa: E402
from federation import Trouble  # noqa: E402
from federation.board import Refused  # noqa: E402
from report import Teller  # noqa: E402

STATE = os.path.join(os.environ.get("XDG_STATE_HOME") or os.path.expanduser("~/.local/state"), "vigie",
                     "demo")


def host_port(text: str) -> str:
    host, _, port = text.rpartition(":")
    if not host or not port.isdigit() or not 0 < int(port) < 65536:
        raise argparse.ArgumentTypeError(f"{text!r}: expected HOST:PORT")
    return text


def parse(words: list[str]):
    parser = argparse.ArgumentParser(prog="ops/run", add_help=False, allow_abbrev=False)
    parser.add_argument("--orders", metavar="FILE", default="")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--listener", type=host_port, default=None)
    parser.add_argument("--kill", choices=("reader", "leader", "origin"))
    parser.add_argument("--keep", metavar="DIR", default="")
    for flag in ("--json", "--once", "--stop", "--yes", "--verbose", "--check", "--build-checker",
                 "--images", "--replay", "--alone"):
        parser.add_argument(flag, action="store_true")
    parser.add_argument("--bin", default="")
    try:
        options = parser.parse_args(words)
    except SystemExit as error:
        sys.exit(64 if error.code else 0)
    if options.orders and not os.path.isfile(options.orders):
        print(f"ops/run: --orders {options.orders}: no such file", file=sys.stderr)
        sys.exit(66)
    if options.images and options.orders:
        print("ops/run: --images needs the generated evening, so not --orders", file=sys.stderr)
        sys.exit(64)
    if options.alone and (options.images or options.orders or options.kill):
        print("ops/run: --alone plays no evening, so not --images, --orders or --kill", file=sys.stderr)
        sys.exit(64)
    return options


def lock(folder: str):
    """One story a folder. The file is beside it, as the folder itself is replaced."""
    os.makedirs(os.path.dirname(folder), exist_ok=True)
    file = open(folder.rstrip("/") + ".lock", "w", encoding="utf-8")
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        print(f"ops/run: another ops/run is using {folder}; choose another directory with --keep",
              file=sys.stderr)
        sys.exit(75)
    return file


def stop(folder: str) -> int:
    federation = Demonstration(folder, "")
    if not federation.load():
        print(f"No federation is running in {folder}.", file=sys.stderr)
        return 0
    names = ", ".join(federation.pids)
    federation.stop()
    seal(folder)
    print(f"Stopped: {names}. The data is kept in {folder}.", file=sys.stderr)
    return 0


def replay(federation: Demonstration, teller: Teller) -> int:
    from replay import play
    federation.load()
    try:
        play(federation, teller.line)
    except (OSError, Refused, Trouble) as error:
        log = getattr(error, "log", "")
        print(f"ops/run: {error}" + (f"; read {log}" if log else ""), file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    return 0


def seal(folder: str) -> None:
    """The nodes have written since the checker saw the folder: its sums are taken again."""
    if os.path.exists(os.path.join(folder, "evidence.sums")):
        verify = os.path.join(os.path.dirname(HERE), "verify")
        subprocess.run([verify, "--seal", folder], stdin=subprocess.DEVNULL, check=False)


def command_for(federation: Demonstration, flag: str) -> str:
    keep = [] if federation.folder == STATE else ["--keep", federation.folder]
    return shlex.join(["ops/run", flag, *keep])


def say_how(teller: Teller, federation: Demonstration, page: StartPage) -> None:
    vigie = os.path.relpath(os.path.join(federation.bin, "vigie"))
    teller.act("The federation is running")
    teller.raw(f"  Inspect it:  {vigie} -C {federation.path('client.toml')} status")
    for site in SITES:
        teller.raw(f"  Metrics:     curl {federation.toml(site, 'site.toml')['http_listen']}/metrics",
                   is_detail=site != SITES[0])
    teller.raw(f"  Stop it:     {command_for(federation, '--stop')}")
    if page.link:
        teller.raw(f"  {page.client_hint()}")
        teller.raw(f"  From another machine, first run: {page.tunnel(os.uname().nodename)}")
        teller.raw(f"\nOpen the start page, and take a role:\n  {page.link}")


def main() -> int:
    options = parse(sys.argv[1:])
    if options.check:
        return 0
    folder = os.path.abspath(options.keep or STATE)
    if options.stop:
        return stop(folder)
    held = lock(folder)
    teller = Teller(options.json, options.verbose)
    federation = Demonstration(folder, options.bin)
    if options.replay:
        return replay(federation, teller)
    if federation.load():
        teller.line("", f"stopping the federation of an earlier run in {folder}")
        federation.stop()
    from acts import Story  # python3-hl7 is needed from here on
    from clients import stop_all
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    page = StartPage(federation)
    story = Story(options, teller, federation, page)
    result, code = {"ok": False}, 1
    try:
        result = story.play()
        code = 0 if result["ok"] else 1
        if code == 0 and (options.images or not options.once):
            federation.start_nodes()
            federation.wait_same()
            if options.images:
                import images  # python3-pydicom is needed from here on
                federation.guest_exam = images.play(federation, teller, story.star)
                federation.save()
            if not options.once and story.checker.has_board():
                night.begin(federation, page)
    except Trouble as trouble:
        code = 1
        result = {**result, "ok": False, "error": str(trouble)}
        teller.line("ERROR", str(trouble))
        if trouble.log:
            teller.line("", f"read {trouble.log}")
    except Exception as error:  # whatever went wrong, no node may be left running
        code = 1
        result = {**result, "ok": False, "error": repr(error)}
        teller.line("ERROR", traceback.format_exc())
    except KeyboardInterrupt:
        code = 130
        result = {**result, "ok": False, "error": "interrupted"}
        teller.line("", "interrupted: stopping everything")
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.SIG_IGN)
    end(options, story, stop_all, code)
    if code == 0 and not options.once:
        say_how(teller, federation, page)
        if options.build_checker:
            story.checker.build_data_program(federation.path("vigie-data.log"))
            teller.raw("\nvigie-data, for spreadsheets and exports, is being built in the background.")
    teller.raw(f"\n{'The demonstration succeeded.' if code == 0 else 'The demonstration FAILED.'}"
               + ("" if code == 0 else f" Logs and data: {folder}"))
    teller.result(result)
    held.close()
    return code


def end(options, story, stop_all, code: int) -> None:
    """Nothing of ours goes on but what is meant to."""
    federation = story.federation
    stop_all([*story.late.values(), *story.early.values(), *story.desks])
    story.checker.stop()
    if options.once or code != 0:
        federation.stop()
        if code == 0 and options.images:
            seal(federation.folder)
        if code == 0 and not options.keep and os.path.exists(federation.path(MARKER)):
            shutil.rmtree(federation.folder)


if __name__ == "__main__":
    sys.exit(main())
