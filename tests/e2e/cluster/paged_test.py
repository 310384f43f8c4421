"""A forgotten exam reaches the duty head's phone, through a real Prometheus and a real Alertmanager."""
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml  # type: ignore[import]

from drills import phone
from drills.alertmanagers import ALERTS, alertmanager_config, read_calls
from federation import kill, launch, wait_until
from federation.ports import free_base
from support.clock import Clock
from support.nodes import Nodes
from support.ris import Ris
from support.staff import NEURO_READER, TIMEOUT, Staff

pytestmark = [pytest.mark.represented_by("ops/alerts"), pytest.mark.waits]
Pages = Callable[[], list[dict[str, Any]]]


def write_monitoring(folder: Path, node_port: int, alertmanager_port: int, phone_port: int) -> None:
    """The samples with this test's addresses. They poll every second, since the clock does not move them."""
    prometheus = yaml.safe_load((ALERTS / "prometheus.yml").read_text("utf-8"))
    prometheus["global"] = dict.fromkeys(prometheus["global"], "1s")
    prometheus["rule_files"] = [str(ALERTS / "rules.yml")]
    prometheus["scrape_configs"] = [prometheus["scrape_configs"][0] | {
        "static_configs": [{"targets": [f"127.0.0.1:{node_port}"], "labels": {"site": "lyon"}}]}]
    prometheus["alerting"]["alertmanagers"] = [
        {"static_configs": [{"targets": [f"127.0.0.1:{alertmanager_port}"]}]}]
    alertmanager = alertmanager_config("lyon", phone_port)
    for route in alertmanager["route"]["routes"]:
        route.update(group_wait="1s", group_interval="1s")
    for name, content in (("prometheus", prometheus), ("alertmanager", alertmanager)):
        (folder / f"{name}.yml").write_text(yaml.safe_dump(content), "utf-8")


@pytest.fixture
def pages(federation: Nodes, tmp_path: Path) -> Iterator[Pages]:
    """pages() lists the calls to both phones so far."""
    base, calls = free_base(1), str(tmp_path / "calls")
    write_monitoring(tmp_path, federation.port("lyon", "http_listen"), base + 1, base)
    programs = [launch(command, str(tmp_path / "log")) for command in (
        [sys.executable, phone.__file__, str(base), calls],
        ["prometheus-alertmanager", f"--config.file={tmp_path}/alertmanager.yml", "--cluster.listen-address=",
         f"--storage.path={tmp_path}/alertmanager", f"--web.listen-address=127.0.0.1:{base + 1}"],
        ["prometheus", f"--config.file={tmp_path}/prometheus.yml", "--rules.alert.resend-delay=5s",
         f"--storage.tsdb.path={tmp_path}/prometheus", f"--web.listen-address=127.0.0.1:{base + 2}"])]
    try:
        wait_until("the watchdog's call", lambda: read_calls(calls), TIMEOUT, str(tmp_path / "log"))
        yield lambda: [call for call in read_calls(calls) if call["who"].endswith("-phone")]
    finally:
        kill(*programs)


def wait_for_stage(nodes: Nodes, stage: str) -> None:
    sample = ("vigie_waits_due{", 'room="shared"', 'wait="report"', 'urgency="p0"', f'stage="{stage}"', "} 1")
    wait_until(f"the stage {stage} in the metrics", lambda: any(
        all(part in line for part in sample) for line in nodes.http("lyon", "/metrics").splitlines()),
        TIMEOUT, every=0.5)


def test_a_stroke_left_with_a_logged_in_reader_pages_once_until_it_is_signed(
        federation: Nodes, ris: Ris, staff: Staff, clock: Clock, pages: Pages) -> None:
    exam = ris.order("TDM alerte AVC", "Hémiplégie depuis une heure")
    staff.regulate(exam, "AVC-TDM v3", "p0")
    ris.complete_scan(exam)
    staff.start_reading(NEURO_READER, exam)

    clock.advance(minutes=11)
    wait_for_stage(federation, "duty_head")
    assert pages() == []

    clock.advance(minutes=17)
    wait_for_stage(federation, "pager")
    page, = wait_until("the page", pages, TIMEOUT)
    assert (page["who"], page["alertname"]) == ("duty-head-phone", "VigieStaffNeeded")
    assert page["summary"] == ("Action is needed for a p0. Its report is overdue. "
                               "Phone the reader or take the exam over (VigieReadingWaits).")

    staff.sign(NEURO_READER, exam, "Pas d'hémorragie.")
    wait_until("the end of the page", lambda: pages()[1:], TIMEOUT)
    assert [(call.get("cause"), call["status"]) for call in pages()] == [
        ("VigieReadingWaits", "firing"), ("VigieReadingWaits", "resolved")]
