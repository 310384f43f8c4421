"""`vigie join`: a centre's side. It answers three requests: identify, start the node, and finish."""
import contextlib
import hashlib
import http.client
import os
import re
import ssl
import tomllib
from pathlib import Path

from . import channel
from .connect_feed import Node, wait_for
from .settings import (BOARD_KEY, CERTIFICATE, CERTIFICATE_KEY, GATEWAY_KEY, NODE_DATA, NODE_KEY, ONCALL_KEY,
                       toml)
from .system import (Failure, Table, attempt, checksum, public_key, read, run, say, wait_until,
                     with_generated_part, write)

ETC = Path("/etc/vigie")
SITE, BOARD, CLIENT, FOUNDING = (ETC / f"{name}.toml" for name in ("site", "board", "client", "founding"))
GATEWAY = ETC / "pacs.toml"
AS_VIGIE = ("runuser", "-u", "vigie", "--")
#: Each is a Debian package and its unit, with the port of its web interface.
MONITORING = {"prometheus": 9090, "prometheus-alertmanager": 9093}
GENERATED_SUBJECT = "Vigie temporary certificate"
PROFILE = f'if [ -r {ONCALL_KEY} ]; then export VIGIE_CONFIG="${{VIGIE_CONFIG:-{CLIENT}}}"; fi\n'
#: Debian's units give up within a second if the VPN's address does not exist yet.
KEEP_RESTARTING = "[Unit]\nStartLimitIntervalSec=0\n[Service]\nRestart=always\nRestartSec=5\n"


def read_toml(path: Path) -> Table:
    try:
        return tomllib.loads(read(path))
    except ValueError as error:
        raise Failure(f"{path}: {error}") from error


def is_debian_default(path: Path) -> bool:
    listed = attempt("dpkg-query", "-W", "-f", "${Conffiles}\n", *MONITORING).stdout
    return path.exists() and f"{path} {hashlib.md5(path.read_bytes()).hexdigest()}" in listed


def install_monitoring_packages() -> None:
    states = attempt("dpkg-query", "-W", "-f", "${db:Status-Status}\n", *MONITORING).stdout.split()
    if states != ["installed"] * len(MONITORING):
        say("Installing Prometheus and Alertmanager with apt.")
        run("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "install", "--yes", "--no-install-recommends",
            "--no-upgrade", *MONITORING)


def wait_for_http(unit: str, endpoint: str, path: str, seconds: int, has_tls: bool = False) -> None:
    """For a service of this machine, whose certificate may be self-signed or for another name."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE

    def is_ready() -> bool:
        try:
            connection = (http.client.HTTPSConnection(endpoint, timeout=5, context=context) if has_tls
                          else http.client.HTTPConnection(endpoint, timeout=5))
            with contextlib.closing(connection):
                connection.request("GET", path)
                return connection.getresponse().status == 200
        except (OSError, http.client.HTTPException):
            return False

    if not wait_until(is_ready, seconds):
        raise Failure(f"{unit} is not ready after {seconds} s: see `journalctl -u {unit}`", os.EX_TEMPFAIL)


def start(unit: str, settings: object) -> None:
    """Restarts a running unit only if `settings` differ from those of its last start from here."""
    marker = ETC / "started" / unit
    run("systemctl", "enable", unit)
    run("systemctl", "start" if read(marker) == checksum(settings) else "restart", unit)
    write(marker, checksum(settings))


def restart_settings(path: Path) -> Table:
    """The generated settings that need a restart. Running programs learn of new nodes by themselves."""
    return {key: value for key, value in read_toml(path).items()
            if key in ("profile", "other_boards") or key.endswith("listen")}


class Machine:
    def __init__(self, address: str) -> None:
        self.address = address
        self.warnings: list[str] = []

    def identify(self, request: Table) -> Table:
        """Generates the missing keys, and returns their public parts."""
        version, site = run("vigie", "--version").strip(), read_toml(SITE)
        if version.split("+")[0] != request["version"].split("+")[0]:
            raise Failure(f"this machine has {version}, but the workstation has {request['version']}")
        if site and any(site.get(key) != request[key] for key in ("federation", "site")):
            raise Failure(f"this machine is already {site.get('site')} of {site.get('federation')} ({SITE})")
        node_key = ETC / site.get("key_file", NODE_KEY)
        if any((ETC / site.get("data_dir", NODE_DATA)).glob("*")):
            if not node_key.exists() or public_key(node_key) not in request["known_keys"]:
                raise Failure("this machine has a node's data, but no key that the workstation knows. Run "
                              "`vigie install` in the folder that has this federation's client.toml")
        install_monitoring_packages()
        board_key = ETC / read_toml(BOARD).get("key_file", BOARD_KEY)
        return {"node": public_key(node_key, *AS_VIGIE), "board": public_key(board_key, *AS_VIGIE),
                "oncall": public_key(ONCALL_KEY),
                "gateway": public_key(GATEWAY_KEY, *AS_VIGIE) if request.get("has_gateway") else ""}

    def update(self, files: dict[Path, str], group: str = "vigie") -> bool:
        """Writes all of one service's files, or none if one of them is hand-written."""
        texts = {path: with_generated_part("" if is_debian_default(path) else read(path), text)
                 for path, text in files.items()}
        is_generated = all(texts.values())
        for path, text in texts.items():
            if text and is_generated:
                write(path, text, group)
                continue
            write(Path(f"{path}.new"), with_generated_part("", files[path]) or "", group)
            self.warnings.append(f"hand-written settings were kept: compare {path} with {path}.new")
        return is_generated

    def start_node(self, plan: Table) -> None:
        founding = {"directory": FOUNDING} if plan["founding"] else {}
        if founding:
            write(FOUNDING, plan["founding"])
        self.update({SITE: plan["site"] + toml(founding)})
        must_restart = read(ETC / "started" / "vigied") != checksum(restart_settings(SITE))
        if must_restart and not founding and not (node := Node(SITE)).outage():
            wait_for(node.restart_risk, 3)
        start("vigied", restart_settings(SITE))
        # The next centre must not restart before this one is back.
        if not founding:
            wait_for_http("vigied", read_toml(SITE).get("http_listen", "127.0.0.1:7402"), "/readyz", 600)

    def start_board(self, plan: Table) -> None:
        if self.update({BOARD: plan["board"]}):
            if not CERTIFICATE.exists():
                key = ("-key" if read(CERTIFICATE_KEY) else "-keyout", CERTIFICATE_KEY)
                host = re.match(r"https://([\w.-]*[a-z][\w.-]*)", plan.get("board_url", ""))
                names = f"IP:{self.address}" + (f",DNS:{host[1]}" if host else "")
                run(*AS_VIGIE, *channel.NEW_CERTIFICATE, "-days", "825", "-subj", f"/CN={GENERATED_SUBJECT}",
                    "-addext", f"subjectAltName={names}", "-addext", "basicConstraints=CA:FALSE",
                    *key, "-out", CERTIFICATE)
            run("chown", "--no-dereference", "vigie:", CERTIFICATE, CERTIFICATE_KEY)
            run(*AS_VIGIE, "chmod", "600", CERTIFICATE_KEY)
            facts = run("openssl", "x509", "-in", CERTIFICATE, "-noout", "-subject",
                        "-fingerprint", "-sha256")
            if GENERATED_SUBJECT in facts:
                self.warnings.append("the board has a generated certificate, which browsers will not trust. "
                                     f"Replace {CERTIFICATE} and board.key. Its {facts.splitlines()[-1]}")
        run(*AS_VIGIE, "vigie-board", "--check", BOARD)
        start("vigie-board", restart_settings(BOARD))
        board = read_toml(BOARD)
        if board.get("other_boards", {}) != tomllib.loads(plan["board"]).get("other_boards", {}):
            self.warnings.append(f"screens may not fail over: copy other_boards from {BOARD}.new")
        wait_for_http("vigie-board", board["listen"], "/readyz", 120, "certificate" in board)

    def start_gateway(self, text: str) -> None:
        """Without settings, removes the gateway that an earlier run started."""
        marker = ETC / "started" / "vigie-pacs"
        if text and self.update({GATEWAY: text}):
            lines = run(*AS_VIGIE, "vigie-pacs", "--check", GATEWAY).splitlines()
            self.warnings += [f"vigie-pacs --check: {line.strip()}" for line in lines
                              if re.search("FAILED|NO HOSPITAL", line)]
            start("vigie-pacs", text)
        elif not text and marker.exists():
            run("systemctl", "disable", "--now", "vigie-pacs")
            GATEWAY_KEY.unlink(missing_ok=True)  # it is revoked
            marker.unlink()

    def start_monitoring(self, plan: Table) -> None:
        for unit, port in MONITORING.items():
            files = plan["monitoring"][unit]
            if self.update({Path(path): text for path, text in files.items()}, "prometheus"):
                write(Path(f"/etc/systemd/system/{unit}.service.d/vigie.conf"), KEEP_RESTARTING)
                start(unit, files)
                wait_for_http(unit, f"127.0.0.1:{port}", "/-/ready", 120)

    def finish(self, plan: Table) -> None:
        # A node that later loses its disk must get the directory from its peers, and not found a federation.
        if self.update({SITE: plan["site"]}):
            FOUNDING.unlink(missing_ok=True)
        self.update({CLIENT: plan["client"]})
        write(Path("/etc/profile.d/vigie.sh"), PROFILE)
        self.start_board(plan)
        self.start_monitoring(plan)
        if not (ETC / "backup.pub").exists():
            write(ETC / "backup.pub", plan["backup"])
        elif plan["backup"].strip() not in read(ETC / "backup.pub"):
            self.warnings.append(f"{ETC}/backup.pub was kept, and differs from the workstation's backup.pub")
        run("systemctl", "enable", "--now", "vigie-backup.timer")
        if not NODE_DATA.with_suffix(".backup").exists():
            run("systemctl", "start", "vigie-backup")
        self.start_gateway(plan.get("gateway", ""))  # last, because a new machine may lack its secrets

    def report(self) -> str:
        doctor = attempt("vigie", "-C", CLIENT, "doctor")
        warnings = "".join(f"warning  {text}\n" for text in dict.fromkeys(self.warnings))
        return doctor.stdout + doctor.stderr + warnings


def join(address: str, token: str) -> None:
    if os.geteuid() != 0:
        raise Failure("run `vigie join` as root", os.EX_NOPERM)
    if not (ETC.is_dir() and Path("/run/systemd/system").is_dir()):
        raise Failure("`vigie join` needs the Debian package vigie, and systemd", os.EX_UNAVAILABLE)
    os.chdir("/")
    with channel.listen(address) as listener:
        workstation = channel.accept(listener, token)
    machine, request = Machine(address), workstation.receive()
    try:
        workstation.send(**machine.identify(request))
        say(f"This machine is {request['site']}. Leave this running while the other centres join.")
        plan = workstation.receive()
        say("Starting the services.")
        machine.start_node(plan)
        workstation.call()
        machine.finish(plan)
    except Failure as failure:
        workstation.send(error=str(failure), code=failure.code)
        raise
    report = machine.report()
    say(f"{report}{request['site']} is installed.")
    workstation.send(report=report)
