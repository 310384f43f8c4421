"""The service vigie-watch-prometheus: pages while this centre's Prometheus evaluates no rules.

Alertmanager reports an alert as resolved if Prometheus has not repeated it for four minutes. The alert that
is raised here comes sooner, and inhibits those notifications (alertmanager.yml).
"""
import http.client
import json
import ssl
import sys
import time
import urllib.parse
import urllib.request
from datetime import datetime, timedelta, timezone

PROMETHEUS, ALERTMANAGER = "127.0.0.1:9090", "127.0.0.1:9093"
DOWN_SECONDS_MAX = 60
#: Long enough for a restarted Prometheus to raise its pages again.
ALERT_LIFETIME = timedelta(seconds=120)


def fetch(url: str, body: object = None) -> str:
    """Empty on failure. No secret is sent, and a board's certificate may be self-signed."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=context))
    request = urllib.request.Request(url, json.dumps(body).encode() if body else None,
                                     {"Content-Type": "application/json"})
    try:
        with opener.open(request, timeout=5) as reply:
            return str(reply.read().decode())
    except (OSError, http.client.HTTPException):
        return ""


def query(expression: str) -> list[dict[str, str]]:
    """The labels of each series."""
    reply = fetch(f"http://{PROMETHEUS}/api/v1/query?query={urllib.parse.quote(expression)}")
    return [series["metric"] for series in json.loads(reply)["data"]["result"]] if reply else []


def raise_page(alertmanager: str, summary: str, board: str, runbook: str, **labels: str) -> None:
    view = f"/#federation?alert={labels.get('cause', labels['alertname'])}&subject={labels.get('site', '')}"
    fetch(f"http://{alertmanager}/api/v2/alerts", [{
        "labels": {"severity": "page", "team": "oncall", **labels},
        "annotations": {"summary": summary, "link": board and board + view, "runbook": runbook},
        "endsAt": (datetime.now(timezone.utc) + ALERT_LIFETIME).isoformat()}])


def watch(site: str, *boards: str) -> None:
    last_seen = time.monotonic()
    while True:
        if query("vigie:evaluated[40s]"):
            last_seen = time.monotonic()
        elif time.monotonic() - last_seen > DOWN_SECONDS_MAX:
            board = next((url for url in boards[:4] if fetch(url + "/readyz")), boards[-1])
            raise_page(ALERTMANAGER, f"Restart Prometheus at {site}. That centre can raise no other alert.",
                       board, "ops/docs/runbook-alerts.md#vigienotwatched",
                       alertname="VigieNotWatched", cause="VigiePrometheusDown", site=site)
        time.sleep(10)


if __name__ == "__main__":
    watch(*sys.argv[1:])
