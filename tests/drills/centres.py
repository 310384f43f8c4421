"""Centres that are away, lead in turns, or watch nobody."""
import os
import signal
import time
from pathlib import Path

from drill import At, Drill
from federation import wait_until
from scene import BOTH_PHONES, CHECK, Scene, exam, leader, stand_still
from stage import OFFICE, Stage

# --- centres that are away ------------------------------------------------------------------------


def marseille_is_gone(stage: Stage) -> None:
    """A centre's node is killed."""
    stage.nodes["marseille"].kill()


def two_are_gone(stage: Stage) -> None:
    """The nodes of two centres of three are killed."""
    for site in ("bordeaux", "marseille"):
        stage.nodes[site].kill()


def two_of_five_are_gone(stage: Stage) -> None:
    """The nodes of two centres of five are killed."""
    for site in ("toulouse", "nice"):
        stage.nodes[site].kill()


def line_is_cut(stage: Stage) -> None:
    """A centre is partitioned from its peers; monitoring still reaches all."""
    for other in ("lyon", "bordeaux"):
        stage.net.cut("marseille", other)


def one_link_is_cut(stage: Stage) -> None:
    """The link between the leader and one follower is cut."""
    leads = leader(stage)
    stage.net.cut(leads, next(site for site in stage.sites if site != leads))


def line_is_repaired(stage: Stage) -> None:
    """The line is repaired."""
    stage.net.heal()


LOST = Scene("lost", ("lyon", "bordeaux", "marseille"), (
    (Drill("VigieNodeDown", marseille_is_gone, (
        At(OFFICE, "vigie status"), At("marseille", "systemctl status vigied"),
        At("marseille", "journalctl -u vigied -n 50"), At("marseille", "systemctl start vigied")),
        {"site": "marseille"}, ends=CHECK),),
    (Drill("VigieCutOff", line_is_cut, (
        At(OFFICE, "vigie status"), At(OFFICE, "vigie incidents"),
        At(OFFICE, "vigie status --centre marseille"),
        At("marseille", "journalctl -u vigied | grep -E 'out_of_service|majority_lost'"), line_is_repaired),
        {"site": "marseille"}, grows=15, ends=CHECK),),
    (Drill("VigieLinkRelayed", one_link_is_cut, (
        At(OFFICE, "vigie status"), At("lyon", "journalctl -u vigied | grep peer_relayed"), line_is_repaired),
        grows=15, ends=CHECK),),
    (Drill("VigieNoLeader", two_are_gone, (
        At(OFFICE, "vigie status"), At(OFFICE, "vigie exams open"),
        At("bordeaux", "systemctl start vigied"), At("marseille", "systemctl start vigied")),
        grows=15, ends=CHECK, calls=BOTH_PHONES),)))


# --- five centres: what an engineer sees coming ---------------------------------------------------


def leaders_stand_still(stage: Stage) -> None:
    """The leader freezes five times, for three seconds each."""
    for _ in range(5):
        stand_still(stage.nodes[leader(stage)])


def they_run_steadily(_stage: Stage) -> None:
    """What made them stand still is over."""


def release(stage: Stage, site: str, program: str) -> None:
    """Another program is installed at a centre, and starts."""
    node = stage.nodes[site]
    node.terminate(30)
    node.command[-2] = program
    node.start()


def one_is_another_release(stage: Stage) -> None:
    """A node runs another build of the same release."""
    program = stage.path("vigied-other")
    code = Path(stage.program("vigied")).read_bytes()
    version = stage.type("lyon", "vigied --version")[1].strip().encode().rpartition(b"+")[2]
    other = version[:-1] + (b"1" if version.endswith(b"0") else b"0")
    Path(program).write_bytes(code.replace(version + b"\0", other + b"\0"))
    os.chmod(program, 0o755)
    release(stage, "nice", program)


def upgrade_is_finished(stage: Stage) -> None:
    """The package is installed at the centre that is left."""
    release(stage, "nice", stage.program("vigied"))


FIVE = Scene("five", ("lyon", "bordeaux", "marseille", "toulouse", "nice"), (
    (Drill("VigieMajorityAtRisk", two_of_five_are_gone, (
        At(OFFICE, "vigie status"), At("toulouse", "systemctl start vigied"),
        At("nice", "systemctl start vigied")),
        ends=CHECK),),
    (Drill("VigieVersionsDiffer", one_is_another_release, (At(OFFICE, "vigie status"), upgrade_is_finished),
           shorter={"24h": "1m"}, ends=CHECK),),
    (Drill("VigieLeaderChanges", leaders_stand_still, (
        At("lyon", 'journalctl -u vigied | grep -E "leadership|site_lost|disk_slow"'), they_run_steadily),
        shorter={"[15m]": "[3m]"}, lasts=180, ends=CHECK),)))


# --- who looks on ---------------------------------------------------------------------------------


def job_has_another_name(stage: Stage) -> None:
    """The Prometheus job is renamed."""
    stage.edit("prometheus/prometheus.yml", ("job_name: vigie", "job_name: nodes"))
    stage.type(OFFICE, RESTART)


def job_has_its_name(stage: Stage) -> None:
    """The job is called vigie again."""
    stage.edit("prometheus/prometheus.yml", ("job_name: nodes", "job_name: vigie"))


def few_events_are_retained(stage: Stage) -> None:
    stage.edit(stage.settings("lyon"), (r"\Z", "\n[limits]\nsnapshot_every = 100\n"))


def screen_sleeps(stage: Stage) -> None:
    """A client is paused for longer than events are retained."""
    desk = stage.desk("201", "regulate")
    exam(stage, "E1", "-e", "ch-gap")
    desk.hears("request")
    desk.process.send_signal(signal.SIGSTOP)
    for number in range(120):  # events before a snapshot are gone after a restart
        exam(stage, f"E2{number}", "-e", "ch-gap")
    stage.type("lyon", "systemctl restart vigied")
    wait_until("the node", lambda: bool(stage.is_ready("lyon")), 30)
    time.sleep(20)  # somebody has looked at the node
    desk.process.send_signal(signal.SIGCONT)


def screen_is_there(_stage: Stage) -> None:
    """It is there again, and stays."""


class Silence(Drill):
    """The watchdog calls when it is not heard."""

    def call(self, stage: Stage, since: float) -> float:
        def is_silent() -> float:
            received = stage.calls(self.alert, 0)
            return time.time() if received and time.time() - received[-1]["at"] > 150 else 0
        return wait_until("silence", is_silent, 240, every=1)

    def is_over(self, stage: Stage) -> bool:
        return time.time() - float(stage.calls(self.alert, 0)[-1]["at"]) < 10


def monitoring_stops(stage: Stage) -> None:
    """A centre's Prometheus and Alertmanager stop; its watchdog misses two calls."""
    wait_until("the first call", lambda: stage.calls("VigieWatchdog", 0), 120, every=1)
    stage.stop_watch()


RESTART = "systemctl restart prometheus prometheus-alertmanager"
WATCHED = Scene("watched", ("lyon",), (
    (Drill("VigieEventsMissed", screen_sleeps, (screen_is_there,), shorter={"[10m]": "[3m]"}, lasts=180),),
    (Drill("VigieNotWatched", job_has_another_name, (
        At(OFFICE, "promtool check config /etc/prometheus/prometheus.yml"), job_has_its_name,
        At(OFFICE, RESTART)), grows=300,
        ends="""promtool query instant http://127.0.0.1:9090 'up{job="vigie"}' | grep 'site="lyon"'"""),),
    (Silence("VigieWatchdog", monitoring_stops, (
        At(OFFICE, "systemctl status prometheus prometheus-alertmanager"), At(OFFICE, RESTART))),)),
    few_events_are_retained)
