"""ops/check drills: does each alert call, and does its page end it? See ops/check.d/drills --help."""
import argparse
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import Future, ThreadPoolExecutor

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.dirname(os.path.dirname(HERE))
sys.path[:0] = [HERE, os.path.join(ROOT, "tests", "chaos"), os.path.join(ROOT, "ops")]

from drill import Cause, Drill, missing, describe  # noqa: E402
from drills import NOT_HERE, SCENES  # noqa: E402
from network import NotPermitted  # noqa: E402
from scene import Scene  # noqa: E402
from shim import compile_shim  # noqa: E402
from stage import Stage  # noqa: E402


def parse(words: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="ops/check drills", add_help=False, allow_abbrev=False)
    parser.add_argument("--only", default="")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--page", action="store_true")  # a released flag
    parser.add_argument("--keep", default="")
    parser.add_argument("--bin", required=True)
    try:
        args = parser.parse_args(words)
    except SystemExit:
        sys.exit(64)
    if args.page:
        print("drills: --page changes no page; the times are in the log of this run", file=sys.stderr)
    args.only = [name for name in args.only.split(",") if name]
    known = {drill.alert for scene in SCENES for drill in scene.drills()}
    if unknown := [name for name in args.only if name not in known]:
        print(f"drills: no drill {', '.join(unknown)} (see --list)", file=sys.stderr)
        sys.exit(64)
    return args


class Run:
    def __init__(self, args: argparse.Namespace):
        self.args, self.begun = args, time.monotonic()
        self.work = tempfile.mkdtemp(prefix="vigie-drills.", dir=os.environ.get("VIGIE_TMP", "/var/tmp"))
        self.stages: list[Stage] = []
        self.passed: list[str] = []
        self.failed: dict[str, str] = {}
        # Its threads live as long as it: a node ends with the thread that started it.
        self.threads = ThreadPoolExecutor(100)

    def announce(self, text: str) -> None:
        print(f"{time.monotonic() - self.begun:7.1f} s  {text}", file=sys.stderr, flush=True)

    def is_wanted(self, drill: Drill) -> bool:
        return not self.args.only or drill.alert in self.args.only

    def play(self, scene: Scene, library: str) -> None:
        """Turn by turn; what is in one turn is broken side by side."""
        turns = [[drill for drill in turn if self.is_wanted(drill)] for turn in scene.turns]
        shorter = dict(scene.shorter)
        for drill in (drill for turn in turns for drill in turn):
            shorter[drill.alert] = shorter.get(drill.alert, {}) | drill.shorter
        folder = os.path.join(self.work, scene.name)
        os.mkdir(folder)
        try:
            stage = Stage(scene.name, folder, self.args.bin, list(scene.sites), library, shorter)
            self.stages.append(stage)
            stage.begin()
            if scene.prepare:
                scene.prepare(stage)
            stage.start()
            if scene.works:
                scene.works(stage)
        except NotPermitted:
            raise
        except Exception as why:
            self.failed[scene.name] = f"it did not begin: {why}"
            return self.announce(f"{scene.name}: {self.failed[scene.name]}")
        for turn in turns:
            breaks = [drill.breaks for drill in turn]
            causes = {one: Cause(one, breaks.count(one)) for one in breaks}
            for future in [self.threads.submit(self.drill, stage, drill, causes[drill.breaks])
                           for drill in turn]:
                future.result()

    def drill(self, stage: Stage, drill: Drill, cause: Cause) -> None:
        try:
            drill.play(stage, cause, self.announce)
            self.passed.append(drill.name)
        except Exception as why:
            self.failed[drill.name] = str(why)
            self.announce(f"{drill.name}: FAILED: {why}")

    def run(self) -> int:
        library = compile_shim(self.work)
        scenes = [scene for scene in SCENES if any(map(self.is_wanted, scene.drills()))]
        futures: list[Future[None]] = [self.threads.submit(self.play, scene, library) for scene in scenes]
        for future in futures:
            future.result()
        print(f"drills: {len(self.passed)} passed, {len(self.failed)} failed", flush=True)
        for name, why in self.failed.items():
            print(f"drills: {name}: {why}", file=sys.stderr)
        return 1 if self.failed else 0

    def close(self, code: int) -> int:
        """@return The exit code: 1 instead of 0 if a journal does not replay."""
        faults = []
        kept = self.args.keep or (self.work + ".kept" if code == 1 else "")
        if kept:
            os.makedirs(kept)
        for stage in self.stages:
            if kept:
                subprocess.run(["cp", "--archive", stage.folder, os.path.join(kept, stage.name)], check=False)
            faults += stage.close()
        if kept:
            print(f"drills: logs are in {kept}", file=sys.stderr)
        if faults:
            print("drills:", *faults, file=sys.stderr)
            return code or 1
        shutil.rmtree(self.work, ignore_errors=True)
        return code


def main() -> int:
    args = parse(sys.argv[1:])
    if args.list:
        for scene in SCENES:
            for drill in scene.drills():
                print(f"{drill.name:30} {describe(drill.breaks)}")
        for name, why in NOT_HERE.items():
            print(f"{name:30} not here: {why}")
        return 0
    for drill in (drill for scene in SCENES for drill in scene.drills()):
        for text in missing(drill):
            print(f"drills: {drill.name}: its page does not say `{text}`", file=sys.stderr)
            return 1

    def leave(number: int, _frame: object) -> None:
        raise SystemExit(128 + number)
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, leave)
    if args.keep and os.path.exists(args.keep):
        print(f"drills: {args.keep} is there already", file=sys.stderr)
        return 73
    run, code = Run(args), 70
    try:
        code = run.run()
    except SystemExit as end:
        code = int(end.code or 0)
    except (OSError, RuntimeError, NotPermitted) as why:
        print(f"drills: {why}", file=sys.stderr)
    finally:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, signal.SIG_IGN)  # the clearing up is not to be cut short
        code = run.close(code)
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(code)  # threads may still wait for calls


if __name__ == "__main__":
    sys.exit(main())
