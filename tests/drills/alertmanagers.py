"""The sample Alertmanager of ops/alerts, set up on loopback as one member of a cluster. Every receiver calls
phone.py. The drills and tests/ops/alerts_test.py share this."""
import json
import re
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import]

ALERTS = Path(__file__).resolve().parents[2] / "ops" / "alerts"
PEER_TIMEOUT: str = re.findall(r"--cluster\.peer-timeout=(\w+)",
                               (ALERTS / "prometheus-alertmanager.default").read_text("utf-8"))[0]


def alertmanager_config(site: str, phone_port: int) -> Any:
    """The sample with the one edit that the runbook asks for: the watchdog's name."""
    text = (ALERTS / "alertmanager.yml").read_text("utf-8")
    config = yaml.safe_load(text.replace("watchdog-lyon", f"watchdog-{site}"))
    del config["global"]
    for receiver in config["receivers"]:
        receiver.pop("email_configs", None)  # mail comes to the phone, too
        hook = receiver.get("webhook_configs", [{}])[0]
        receiver["webhook_configs"] = [hook | {"url": f"http://127.0.0.1:{phone_port}/{receiver['name']}"}]
    return config


def alertmanager_command(folder: str, web_port: int, own_port: int, cluster_ports: list[int],
                         peer_timeout: str = PEER_TIMEOUT) -> list[str]:
    """@param folder Has its alertmanager.yml. @param cluster_ports Of all members, with own_port."""
    return ["prometheus-alertmanager", f"--config.file={folder}/alertmanager.yml",
            f"--storage.path={folder}/calls", f"--web.listen-address=127.0.0.1:{web_port}",
            f"--cluster.listen-address=127.0.0.1:{own_port}", f"--cluster.peer-timeout={peer_timeout}",
            *(f"--cluster.peer=127.0.0.1:{port}" for port in cluster_ports)]


def read_calls(file: str) -> list[dict[str, Any]]:
    """The lines that phone.py has written completely."""
    text = Path(file).read_text("utf-8") if Path(file).exists() else ""
    return [json.loads(line) for line in text.split("\n")[:-1]]
