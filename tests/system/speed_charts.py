"""The charts of ops/check speed, as SVG.

A chart paints its own background, light or dark as the viewer prefers, so it is readable on any page. Every
bar is labelled with its system and its value: colours only repeat that.
"""
import os
from dataclasses import dataclass
from typing import Any
from xml.sax.saxutils import escape

NAMES = {"vigie": "Vigie", "rabbitmq": "RabbitMQ", "nats": "NATS", "nats-sync": "NATS, synced"}
#: The unsynced row is not like for like, and a chart is seen without its page.
LABELS = {**NAMES, "nats": "NATS, not synced", "floor": "Fastest possible commit"}
WIDTH, MARGIN, BARS_LEFT, BARS_WIDTH, ROW = 720, 20, 210, 410, 22
STYLE = """
text { font: 13px sans-serif; fill: #1f2733 }
.title { font-size: 16px; font-weight: bold } .group { font-weight: bold }
.note { font-size: 12px; fill: #566173 }
.ground { fill: #ffffff; stroke: #d0d7e2 } .bar { fill: #8793a5 } .vigie { fill: #1668c7 }
@media (prefers-color-scheme: dark) {
  text { fill: #e6ebf2 } .note { fill: #9daabc }
  .ground { fill: #131922; stroke: #39465a } .bar { fill: #71809a } .vigie { fill: #5aa9ff }
}
"""


@dataclass
class Chart:
    title: str
    subtitle: str
    groups: dict[str, dict[str, float]]  #: by heading, then by system; all share one scale from 0
    form: str  #: of a value, for str.format()


def text(x: float, y: float, content: str, kind: str = "label") -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" class="{kind}">{escape(content)}</text>'


def bar(y: int, system: str, share: float, value: str) -> list[str]:
    length = max(2, round(BARS_WIDTH * share))
    kind = "vigie" if system == "vigie" else "bar"
    return [text(MARGIN + 12, y, LABELS[system]),
            f'<rect x="{BARS_LEFT}" y="{y - 12}" width="{length}" height="15" rx="2" class="{kind}"/>',
            text(BARS_LEFT + length + 6, y, value)]


def svg(chart: Chart, footnote: str) -> str:
    largest = max(value for group in chart.groups.values() for value in group.values()) or 1
    parts = [text(MARGIN, 32, chart.title, "title"), text(MARGIN, 51, chart.subtitle, "note")]
    y = 51
    for heading, group in chart.groups.items():
        y += ROW + 10
        parts.append(text(MARGIN, y, heading, "group"))
        for system, value in group.items():
            y += ROW
            parts += bar(y, system, value / largest, chart.form.format(value))
    parts.append(text(MARGIN, y + 32, footnote, "note"))
    height = y + 48
    return "\n".join([
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{height}" '
        f'viewBox="0 0 {WIDTH} {height}" role="img">',
        f"<title>{escape(chart.title)}</title>", f"<style>{STYLE}</style>",
        f'<rect x="0.5" y="0.5" width="{WIDTH - 1}" height="{height - 1}" rx="6" class="ground"/>',
        *parts, "</svg>", ""])


def charts(found: dict[str, Any]) -> dict[str, Chart]:
    """By file name, from the object that --json prints."""
    systems = found["systems"]
    loads = sorted(next(iter(systems.values()))["cycles_per_s"], key=int)
    floor = {"floor": systems["vigie"]["floor_ms"]} if "vigie" in systems else {}
    latencies = {**{name: row["offer_ms"] for name, row in systems.items()}, **floor}
    made = {
        "throughput.svg": Chart(
            "Dispatch cycles per second", "Three nodes. Higher is better.",
            {f"{load} in flight": {name: row["cycles_per_s"][load] for name, row in systems.items()}
             for load in loads}, "{:,.0f}"),
        "latency.svg": Chart(
            "From submission to a waiting reader", "One exam every 15 ms. Lower is better.",
            {heading: {name: row[key] for name, row in latencies.items()}
             for key, heading in (("p50", "Median"), ("p99", "99th percentile"))}, "{:,.2f} ms")}
    if found["failover"]:
        made["failover.svg"] = Chart(
            "Time without an assignment after kill -9 of the leader",
            "100 exams a second, one kill per round. Lower is better.",
            {heading: {name: row[key] for name, row in found["failover"].items()}
             for key, heading in (("median_ms", "Median"), ("max_ms", "Maximum"))}, "{:,.0f} ms")
    return made


def write_charts(found: dict[str, Any], folder: str) -> None:
    footnote = (f"ops/check speed --rounds {found['rounds']} --seconds {found['seconds']:g}, "
                f"on {found['cores']} cores")
    if found["busy"]:
        footnote += ". The machine was busy, so these figures are unreliable."
    os.makedirs(folder, exist_ok=True)
    for name, chart in charts(found).items():
        with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
            file.write(svg(chart, footnote))
