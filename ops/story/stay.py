"""vigie demo --stay: the browser demonstration of ops/run without its evening, in a temporary directory.

    python3 ops/story/stay.py BIN BASE_PORT      (0: any free ports)
"""
import os
import signal
import sys
import tempfile

sys.dont_write_bytecode = True
HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.dirname(HERE)]

import night  # noqa: E402
import past_weeks  # noqa: E402
import replay  # noqa: E402
from boards import StartPage  # noqa: E402
from demonstration import Demonstration  # noqa: E402
from federation import Trouble  # noqa: E402

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def narrate(where: str, text: str) -> None:
    print(f"{where:10} {text}", flush=True)


def start(federation: Demonstration, base_port: int = 0) -> None:
    """Three nodes with a history, which end with this process."""
    federation.survives = False
    federation.clear()
    federation.begin(base_port)
    past_weeks.write(federation, quiet_hours=0)
    federation.start_hospital("")
    federation.start_nodes()


def serve(federation: Demonstration, base_port: int) -> None:
    print("Starting three centres, with three weeks of fictitious exams ...", flush=True)
    start(federation, base_port)
    page = StartPage(federation)
    night.begin(federation, page)
    print(page.client_hint())
    print(f"From another machine, first run: {page.tunnel(os.uname().nodename)}\n"
          "Enter makes a centre fail and return. Ctrl-C stops everything and deletes its data.\n"
          f"\nOpen the start page:\n  {page.link}", flush=True)
    for _ in sys.stdin:
        night.attempt(lambda: replay.play(federation, narrate))
    signal.pause()


def main() -> int:
    for number in STOP_SIGNALS:
        signal.signal(number, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="vigie-demo.") as folder:
        federation = Demonstration(folder, sys.argv[1])
        try:
            serve(federation, int(sys.argv[2]))
        except KeyboardInterrupt:
            pass
        except Trouble as trouble:
            print(f"vigie: {trouble}", file=sys.stderr)
            if os.path.isfile(trouble.log):  # it is about to be deleted
                with open(trouble.log, encoding="utf-8", errors="replace") as log:
                    sys.stderr.writelines(log.readlines()[-10:])
            return 1
        finally:
            for number in STOP_SIGNALS:
                signal.signal(number, signal.SIG_IGN)
            federation.load()  # failure.py may have restarted a centre
            federation.stop(seconds=0)
    return 0


if __name__ == "__main__":
    sys.exit(main())
