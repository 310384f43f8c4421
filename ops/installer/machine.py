"""A centre's side of `vigie install`. The workstation calls the methods of Machine, one at a time.

A call runs to its end even if the workstation is lost, and does nothing that was done before.
"""
import base64
import contextlib
import dataclasses
import fcntl
import json
import os
import re
import shutil
import tempfile
import tomllib
from pathlib import Path

from . import channel, discarded_data, inventory_history, monitoring, saved_settings, services, test_page
from .connect_feed import Node, host_of, wait_for
from .planner import Facts
from .saved_settings import GENERATED_SUBJECT, Archive
from .services import MONITORING, changed, is_current, merged, start, wait_for_http
from .settings import (BOARD_KEY, CERTIFICATE, CERTIFICATE_KEY, GATEWAY_KEY, NODE_DATA, NODE_KEY, ONCALL_KEY,
                       toml)
from .system import (AS_VIGIE, Failure, Table, attempt, public_key, read, read_toml, run, echo, version,
                     with_generated_part, write)

ETC = Path("/etc/vigie")
SITE, BOARD, CLIENT, FOUNDING = (ETC / f"{name}.toml" for name in ("site", "board", "client", "founding"))
GATEWAY, BACKUP_KEY = ETC / "pacs.toml", ETC / "backup.pub"
NEXT_KEY, UPLOAD = NODE_KEY.with_name("next.key"), NODE_DATA.with_suffix(".upload")
PROMETHEUS, ALERTMANAGER = Path("/etc/prometheus/prometheus.yml"), monitoring.ALERTMANAGER_FILE
#: Locked during a call. It names the process of the newest run, which is the only one that may continue.
LOCK = Path("/run/vigie-install.lock")
CALLS_OF_ANY_RUN = ("facts", "outdated", "saved_settings", "keep_settings")
PROFILE = f'if [ -r {ONCALL_KEY} ]; then export VIGIE_CONFIG="${{VIGIE_CONFIG:-{CLIENT}}}"; fi\n'
#: Debian's units give up within a second if the VPN's address does not exist yet.
KEEP_RESTARTING = "[Unit]\nStartLimitIntervalSec=0\n[Service]\nRestart=always\nRestartSec=5\n"


def node_key() -> Path:
    return ETC / str(read_toml(SITE).get("key_file", NODE_KEY))


def node_data() -> Path:
    return ETC / str(read_toml(SITE).get("data_dir", NODE_DATA))


def must_restart_node(generated: str) -> bool:
    """A running node learns the members from the log."""
    old, new = read_toml(SITE), tomllib.loads(with_generated_part(read(SITE), generated) or read(SITE))
    differs = any(old.get(key) != new.get(key) for key in {*old, *new} - {"peer", "role", "directory"})
    return differs or not is_current("vigied", [SITE, node_key()])


def must_back_up() -> bool:
    """A restore expects the current keys."""
    last = node_data().with_suffix(".backup")
    return not last.exists() or last.stat().st_mtime < max(map(os.path.getmtime, (node_key(), BACKUP_KEY)))


def has_own_gateway() -> bool:
    return GATEWAY_KEY.exists() and GATEWAY.exists() and bool(merged({str(GATEWAY): ""}))


def monitoring_units(wanted: Table) -> Table:
    """Vigie's own unit watches the other two, and cannot if their settings are hand-written."""
    is_generated = all(merged(wanted["monitoring"][unit]) for unit in MONITORING)
    return {unit: files for unit, files in wanted["monitoring"].items() if is_generated or unit in MONITORING}


def doctor_findings() -> list[str]:
    doctor = attempt("vigie", "-C", CLIENT, "--json", "doctor")
    report = json.loads(doctor.stdout or "{}")
    if "troubles" not in report:
        return [f"problem  `vigie doctor` failed: {doctor.stdout}{doctor.stderr}".rstrip()]
    return [line for label, key in (("problem", "troubles"), ("warning", "warnings")) for one in report[key]
            for line in (f"{label}  {one['what']}", f"         see /usr/share/doc/vigie/{one['page']}")]


class Machine:
    """An argument `wanted` comes from Steps.wanted()."""

    def __init__(self) -> None:
        self.warnings: list[str] = []

    def facts(self, federation: str, name: str) -> Table:
        site, has_data = read_toml(SITE), any(node_data().glob("*"))
        if site and (site.get("federation"), site.get("site")) != (federation, name):
            raise Failure(f"this machine is already {site.get('site')} of {site.get('federation')} ({SITE})")
        return dataclasses.asdict(Facts(
            version(), host_of(site.get("peer_listen", "")),
            key=public_key(node_key()) if node_key().exists() else "",
            backup_key=read_toml(BACKUP_KEY).get("public", ""), founding=read(FOUNDING), has_data=has_data,
            has_backup=node_data().with_suffix(".backup").exists(), has_next_key=NEXT_KEY.exists(),
            is_by_hand=has_data and not ONCALL_KEY.exists(),
            peers={peer["site"]: host_of(peer["address"]) for peer in site.get("peer", [])},
            feed_centres=[one for feed in site.get("feed", []) for one in feed.get("doors", [])],
            hospitals=saved_settings.hospitals_of(site), inventory=inventory_history.load(ETC)))

    def outdated(self, wanted: Table) -> list[str]:
        def differs(unit: str, files: dict[str, str]) -> bool:
            return bool(changed(files)) or not is_current(unit, files)

        found = {
            "vigied": must_restart_node(wanted["site"]),
            "vigie-board": differs("vigie-board", {str(BOARD): wanted["board"]}),
            "vigie-pacs": (differs("vigie-pacs", {str(GATEWAY): wanted["gateway"]}) if wanted["gateway"]
                           else has_own_gateway()),
            "vigie-backup": not is_current("vigie-backup.timer") or read(BACKUP_KEY) != wanted["backup"],
            "settings": changed({str(SITE): wanted["site"]}) or changed({str(CLIENT): wanted["client"]}),
            "monitoring": any(differs(*unit) for unit in monitoring_units(wanted).items() if merged(unit[1]))}
        return [name for name, is_outdated in found.items() if is_outdated]

    def saved_settings(self, centre: str) -> str:
        is_own = read_toml(SITE).get("site") == centre and any(node_data().glob("*"))
        return saved_settings.pack() if is_own else saved_settings.load(ETC, centre)

    def keep_settings(self, archives: dict[str, str]) -> None:
        for centre, packed in archives.items():
            saved_settings.store(ETC, centre, Archive(packed))

    def keep_inventory(self, record: Table) -> None:
        inventory_history.store(ETC, record)

    def prepare(self, has_gateway: bool, saved: str) -> Table:
        """Generates the missing keys, and returns their public parts."""
        services.install_monitoring_packages()
        Archive(saved).unpack()
        board_key = ETC / read_toml(BOARD).get("key_file", BOARD_KEY)
        return {"node": public_key(node_key(), *AS_VIGIE), "board": public_key(board_key, *AS_VIGIE),
                "oncall": public_key(ONCALL_KEY),
                "gateway": public_key(GATEWAY_KEY, *AS_VIGIE) if has_gateway else ""}

    def update(self, files: dict[str, str], group: str = "vigie") -> bool:
        """Writes all of one service's files, or none if one of them is hand-written."""
        for path, text in (texts := merged(files)).items():
            write(path, text, group)
        for name in [] if texts else files:
            write(Path(f"{name}.new"), with_generated_part("", files[name]) or "", group)
            self.warnings.append(f"hand-written settings were kept: compare {name} with {name}.new")
        return bool(texts)

    def write_site(self, generated: str) -> None:
        """The feeds follow the machine to a new address. Settings that the node refuses are not written."""
        if not (text := with_generated_part(read(SITE), generated)):
            self.update({str(SITE): generated})
            return
        old, new = (site.get("peer_listen", "").rpartition(":")[0]
                    for site in (read_toml(SITE), tomllib.loads(generated)))
        text, draft = text.replace(f'\nlisten = "{old}:', f'\nlisten = "{new}:'), SITE.with_suffix(".new")
        write(draft, text, "vigie")
        Node(draft).check_file(draft)
        draft.replace(SITE)

    def found(self, site: str, directory: str) -> None:
        write(FOUNDING, directory)
        self.write_site(site + toml({"directory": FOUNDING}))
        start("vigied", [SITE])

    def start_node(self, site: str) -> None:
        if not must_restart_node(site):
            modified = SITE.stat().st_mtime
            self.write_site(site)
            os.utime(SITE, (modified, modified))  # the running node is still current
            return
        if SITE.exists() and not (node := Node(SITE)).outage():
            wait_for(node.restart_risk, 10)
        self.write_site(site)
        start("vigied", [SITE, node_key()])
        wait_for(Node(SITE).outage, 600)  # the next centre must not restart before this one is back

    def start_board(self, wanted: Table) -> None:
        if self.update({str(BOARD): wanted["board"]}):
            if not CERTIFICATE.exists():
                key = ("-key" if read(CERTIFICATE_KEY) else "-keyout", CERTIFICATE_KEY)
                host = re.match(r"https://([\w.-]*[a-z][\w.-]*)", wanted["board_url"])
                names = f"IP:{host_of(read_toml(BOARD)['listen'])}" + (f",DNS:{host[1]}" if host else "")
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
        start("vigie-board", [BOARD])
        board = read_toml(BOARD)
        if board.get("other_boards", {}) != tomllib.loads(wanted["board"]).get("other_boards", {}):
            self.warnings.append(f"screens may not fail over: copy other_boards from {BOARD}.new")
        wait_for_http("vigie-board", board["listen"], "/readyz", 120, "certificate" in board)

    def start_gateway(self, text: str) -> None:
        """Without settings, removes the gateway that an earlier run started."""
        if text:
            self.update({str(GATEWAY): text})
            check = attempt(*AS_VIGIE, "vigie-pacs", "--check", "--strict", GATEWAY)
            if check.returncode == os.EX_UNAVAILABLE:
                self.warnings.append(f"vigie-pacs --check has found a fault:\n{check.stdout.rstrip()}")
            elif check.returncode:
                raise Failure(f"`vigie-pacs --check` failed:\n{check.stderr.rstrip()}")
            start("vigie-pacs", [GATEWAY])
        elif has_own_gateway():
            services.stop("vigie-pacs")
            GATEWAY_KEY.unlink()  # it is revoked
        elif run("systemctl", "show", "-P", "UnitFileState", "vigie-pacs").strip() == "enabled":
            start("vigie-pacs")  # the operator's own gateway is upgraded too

    def configure(self, wanted: Table) -> None:
        self.start_node(wanted["site"])
        # A node that later loses its disk must get the directory from its peers, and not found a federation.
        if "directory" not in read_toml(SITE):
            FOUNDING.unlink(missing_ok=True)
        self.update({str(CLIENT): wanted["client"]})
        write(Path("/etc/profile.d/vigie.sh"), PROFILE)
        self.start_board(wanted)
        write(BACKUP_KEY, wanted["backup"])
        start("vigie-backup.timer")
        self.start_gateway(wanted["gateway"])  # last, because a new machine may lack its secrets

    def monitor(self, wanted: Table) -> bool:
        """Returns whether the destinations of a running Alertmanager have changed."""
        monitoring.trim_smtp_password()
        before = read(ALERTMANAGER) if is_current("prometheus-alertmanager") else ""
        for unit, files in monitoring_units(wanted).items():
            # After a restart, Prometheus would use a dropped target's last samples for five minutes.
            reloads = changed(files) == [PROMETHEUS] and is_current(unit, files)
            modified = PROMETHEUS.stat().st_mtime if reloads else 0
            if not self.update(files, "prometheus"):
                continue
            if reloads:
                run("promtool", "check", "config", PROMETHEUS)
                run("systemctl", "reload", unit)
                os.utime(PROMETHEUS, (modified, modified))
            write(Path(f"/etc/systemd/system/{unit}.service.d/vigie.conf"), KEEP_RESTARTING)
            start(unit, files)
            if unit in MONITORING:
                wait_for_http(unit, f"127.0.0.1:{MONITORING[unit]}", "/-/ready", 120)
        destinations = monitoring.destinations_checksum
        return bool(before) and destinations(before) != destinations(read(ALERTMANAGER))

    def silence(self, centre: str, duration: str) -> None:
        """Replaces the installer's silence of the engineer's alerts for a centre, if Alertmanager runs."""
        amtool = ("amtool", "--alertmanager.url=http://127.0.0.1:9093", "silence")
        earlier = attempt(*amtool, "query", "--quiet", "--created-by=vigie-install", f"site={centre}").stdout
        attempt(*amtool, "add", "--author=vigie-install", "--comment=its machine is being installed",
                f"--duration={duration}", f"site={centre}", "team=oncall")
        attempt(*amtool, "expire", *earlier.split())

    def next_key(self) -> str:
        return public_key(NEXT_KEY, *AS_VIGIE)

    def use_next_key(self, site: str) -> None:
        if NEXT_KEY.exists():
            NEXT_KEY.touch()
            run("mv", NEXT_KEY, node_key())
        self.start_node(site)

    def upload(self, offset: int, data: str) -> None:
        with UPLOAD.open("ab" if offset else "wb") as file:
            file.write(base64.b64decode(data))

    def restore(self, site: str, key: str, signers: list[str]) -> str:
        """From the uploaded backup. The key stays in memory. Returns the account of what may be lost."""
        self.write_site(site)
        with (tempfile.NamedTemporaryFile("w", dir="/run") as secret,
              tempfile.TemporaryDirectory(dir=node_data().parent) as folder):
            print(key, file=secret, flush=True)
            run("chown", "vigie:", secret.name, folder)
            data, backup = Path(folder, "data"), shutil.move(UPLOAD, folder)
            run(*AS_VIGIE, "vigie", "restore", backup, data, "--key", secret.name, "--for", SITE,
                *(f"--signer={one}" for one in signers))
            recover = (*AS_VIGIE, "vigie", "--json", "recover", str(data), "--for", str(SITE))
            plan = json.loads(run(*recover, "--dry-run"))
            run(*recover, *(f"--lost={name}" for name in plan["lost"]))
            data.rename(node_data())
        self.start_node(site)
        return str(plan["losses"]).rstrip()

    def stop_node(self) -> str:
        """A reboot must not start it before its readmission. Returns a warning about unforwarded work."""
        if node_data().resolve().is_mount():
            raise Failure(f"{node_data()} is a mount point, and cannot be set aside: rejoin by hand")
        services.stop("vigied")
        return discarded_data.unforwarded(node_data())

    def set_data_aside(self) -> None:
        discarded_data.set_aside(node_data(), ETC / read_toml(SITE).get("guard_file", f"{node_data()}.guard"))

    def retire(self) -> str:
        """Returns a warning about unforwarded work."""
        services.stop("vigied", "vigie-board", "vigie-pacs", "vigie-backup.timer", *MONITORING,
                      "vigie-watch-prometheus")
        shutil.rmtree(ETC / "settings", ignore_errors=True)  # the other centres' secrets
        return discarded_data.unforwarded(node_data())

    def check(self, wanted: Table, centres: list[str]) -> None:
        if all([self.update(wanted["monitoring"][unit], "prometheus") for unit in MONITORING]):
            wait_for(lambda: "; ".join(monitoring.faults(centres)), 120)

    def test_page(self) -> tuple[str, bool]:
        return test_page.send()

    def finish(self) -> list[str]:
        """Returns what the operator should look at."""
        if must_back_up():
            run("systemctl", "start", "vigie-backup")
        self.warnings += discarded_data.reminders(node_data())
        return doctor_findings() + [f"warning  {text}" for text in dict.fromkeys(self.warnings)]


def answer(machine: Machine, request: Table) -> object:
    """A new run takes over instead of waiting, because a lost workstation's connection can last for hours."""
    with LOCK.open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if request["call"] == "take_over":
            return LOCK.write_text(str(os.getpid()))
        if request["call"] not in CALLS_OF_ANY_RUN and read(LOCK) != str(os.getpid()):
            raise Failure("a later `vigie install` has taken over", os.EX_TEMPFAIL)
        return getattr(machine, request["call"])(*request["arguments"])


def serve(workstation: channel.Channel) -> None:
    """Until the workstation disconnects."""
    os.chdir("/")
    os.umask(0o022)
    os.environ.pop("VIGIE_CONFIG", None)
    machine = Machine()
    with contextlib.suppress(Failure):
        while request := workstation.receive():
            try:
                workstation.send(result=answer(machine, request))
            except (Failure, OSError) as error:
                workstation.send(error=str(error), code=getattr(error, "code", os.EX_IOERR))


def join(address: str, token: str) -> None:
    if os.geteuid() != 0:
        raise Failure("run `vigie join` as root", os.EX_NOPERM)
    if not (ETC.is_dir() and Path("/run/systemd/system").is_dir()):
        raise Failure("`vigie join` needs the Debian package vigie, and systemd", os.EX_UNAVAILABLE)
    with channel.listen(address) as listener:
        workstation = channel.accept(listener, token)
    if (theirs := workstation.receive()["version"]) != version():
        raise Failure(f"this machine has {version()}, but the workstation has {theirs}")
    echo("Connected. Leave this running: the workstation shows the progress and the result.")
    serve(workstation)
