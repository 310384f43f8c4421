"""vigie connect --here: adds a hospital's feed to this centre, restarts the node and tests both directions.

The test order goes to a second feed in trial mode, which creates no exam. That feed listens on a loopback
address that nothing else uses, so it can never take a real order.
"""
import argparse
import difflib
import http.client
import ipaddress
import itertools
import os
import re
import shlex
import shutil
import socket
import time
import tomllib
from collections.abc import Callable
from pathlib import Path

from .settings import toml, toml_value
from .system import Failure, Table, attempt, run, echo, wait_until

TEST_HOST = "127.86.73.71"
FIRST_PORT = 6661
RESTART_SECONDS = 120
TLS_FILES = {"client_ca": "hospital-ca.pem", "server_cert": "centre.pem", "server_key": "centre.key"}


def output_of(*words: str | Path) -> str:
    """Vigie's programs explain their own failures. Lines of a temporary file would not help."""
    result = attempt(*words)
    text = result.stdout + (result.stderr if result.returncode else "")
    text = re.sub(r"(?m)^(?:vigied?: )?(?:\S+\.new:\d+: )|^vigie: ", "", text)
    if result.returncode:
        raise Failure(text.strip(), abs(result.returncode))
    return text


def port_of(address: str) -> int:
    return int(address.rpartition(":")[2])


def host_of(address: str) -> str:
    return address.rpartition("/")[2].rpartition(":")[0].strip("[]")


def setting(text: str) -> Table:
    """A value that is no boolean, list or table is a text, and needs no quotes."""
    key, equals, value = text.partition("=")
    if not equals or not re.fullmatch("[a-z_0-9]+", key) or key in ("name", "establishments", "allow_from"):
        raise Failure(f"--set {text}: expected KEY=VALUE, except name, establishments and allow_from")
    return tomllib.loads(text) if re.match(r'true$|false$|["[{]', value) else {key: value}


def feed_name(options: argparse.Namespace) -> str:
    return re.sub("[^a-z0-9]", "-", f"{options.name}-{options.engine or 'ris'}".lower())[:32]


def feed_tables(options: argparse.Namespace, host: str, port: int) -> list[Table]:
    """The hospital's feed and the one for the test order, or only an engine's feed."""
    name = options.name
    if not re.fullmatch("[a-z0-9][a-z0-9-]{0,26}", name):
        raise Failure(f'"{name}": expected 1 to 27 characters of a-z, 0-9 and -; see --display-name', 64)
    if options.engine and not options.senders:
        raise Failure("give the engine's addresses with --from", os.EX_USAGE)
    if not options.engine and not re.fullmatch(r"mllps?://\S+:\d+", options.results):
        raise Failure("--results: expected mllp://HOST:PORT or mllps://HOST:PORT")
    try:
        senders = [ipaddress.ip_network(one) for one in options.senders or [host_of(options.results)]]
    except ValueError as error:
        raise Failure(f"{error}: give the hospital's addresses with --from") from None
    if any(one.prefixlen == 0 for one in senders):
        raise Failure("--from: this network is too wide; give only the hospital's addresses")
    feed = {"name": feed_name(options), "establishments": [name], "listen": f"{host}:{port}",
            "transport": "tls" if options.tls else "vpn", "allow_from": list(map(str, senders))}
    feed |= {"engine": options.engine} if options.engine else {"results": options.results}
    if options.tls:
        feed |= {key: os.path.join(options.tls, file) for key, file in TLS_FILES.items()}
    for text in options.set:
        feed |= setting(text)
    trial = {"name": f"{name}-test", "establishments": [name], "trial": True, "listen": f"{TEST_HOST}:{port}"}
    return [feed] if options.engine else [feed, trial]


def choose_port(options: argparse.Namespace, feeds: list[Table]) -> int:
    """A feed keeps its port."""
    ports = {feed["name"]: port_of(feed["listen"]) for feed in feeds}
    free = next(port for port in itertools.count(options.first_port) if port not in ports.values())
    name = feed_name(options) if options.engine else f"{options.name}-test"
    return int(options.port or ports.get(name, free))


def with_feeds(text: str, name: str, feeds: list[Table]) -> str:
    """Replaces the block `name`, which is HOSPITAL or HOSPITAL/ENGINE. Without feeds, removes it."""
    begin, end = f"\n# Begin {name}: `vigie connect` replaces these lines.\n", f"# End {name}\n"
    before, is_known, rest = text.partition(begin)
    _, has_end, after = rest.partition(end)
    if is_known and not has_end:
        raise Failure(f'site.toml has lost the line "{end.strip()}": put it back after its last feed')
    for other in tomllib.loads(f"{before}\n{after}").get("feed", []):
        if other["name"] in (feed["name"] for feed in feeds):
            raise Failure(f"the feed {other['name']} was written by hand: edit it in site.toml")
    tables = "".join(f"[[feed]]\n{toml(feed)}" for feed in feeds)
    return before + (begin + tables + end if feeds else "\n") + after


def omitted_settings(options: argparse.Namespace, old: Table, new: Table) -> Table:
    """The settings of the old feed that would be removed or reset although no option names them."""
    named = {"results", "transport", *options.unset, *(text.partition("=")[0] for text in options.set)}
    if options.senders:
        named.add("allow_from")
    if options.port and host_of(old["listen"]) == host_of(new["listen"]):
        named.add("listen")
    if options.tls and tls_folder(old):
        named.update(TLS_FILES)
    return {key: value for key, value in old.items() if key not in named and new.get(key) != value}


def tls_folder(feed: Table) -> str:
    """The argument of --tls that gives this feed's files, if there is one."""
    folder: str = os.path.dirname(feed.get("client_ca", ""))
    is_standard = all(feed.get(key) == os.path.join(folder, file) for key, file in TLS_FILES.items())
    return folder if is_standard else ""


def refuse_omissions(options: argparse.Namespace, old: Table, new: Table) -> None:
    """Keeping omitted settings instead would leave a newly added centre without them."""
    omitted = omitted_settings(options, old, new)
    words = ["--from", *omitted["allow_from"]] if "allow_from" in omitted else []
    for key, value in omitted.items():
        if key != "allow_from":
            words += ["--set", f"{key}={value if isinstance(value, str) else toml_value(value)}"]
    remedy = f"add: {shlex.join(words)}"
    if old.get("transport") == "tls" and new["transport"] != "tls" and "transport" not in options.unset:
        omitted["transport"] = "tls"
        remedy = f"replace --vpn with: --tls {shlex.quote(tls_folder(old) or 'DIR')}"
    if omitted:
        raise Failure(f"{old['name']} has settings that this command omits.\n"
                      f"  To keep them, {remedy}\n  To remove them, add: --unset {' '.join(omitted)}")


def wait_for(problem: Callable[[], str], seconds: int) -> None:
    if not wait_until(lambda: not problem(), seconds) and (text := problem()):
        raise Failure(text, os.EX_TEMPFAIL)


class Node:
    def __init__(self, file: Path):
        self.file, self.text = file, file.read_text("utf-8")
        self.settings = tomllib.loads(self.text)
        self.name = self.settings["site"]
        #: Exists until the node runs with the new settings, so that an interrupted run is completed.
        self.previous = file.with_suffix(".previous")

    def run(self, *words: str) -> str:
        """As the node's user, who must be able to read the certificates."""
        key = self.file.parent / self.settings["key_file"]
        as_owner = [] if key.stat().st_uid == os.getuid() else ["runuser", "-u", key.owner(), "--"]
        return output_of(*as_owner, *words)

    def samples(self, metric: str) -> list[float]:
        connection = http.client.HTTPConnection(self.settings.get("http_listen", "127.0.0.1:7402"), timeout=5)
        try:
            connection.request("GET", "/metrics")
            text = connection.getresponse().read().decode()
        except (OSError, http.client.HTTPException):
            return []
        return [float(value) for value in re.findall(rf"(?m)^vigie_{metric}\b.* (\S+)$", text)]

    def outage(self) -> str:
        return "" if any(self.samples("in_service")) else f"{self.name} is not in service: run `vigie doctor`"

    def restart_risk(self) -> str:
        down, voters = self.samples("site_in_service").count(0), sum(self.samples("raft_voters"))
        if down and voters - down - 1 <= voters / 2:
            return f"another centre is out of service, so restarting {self.name} could stop the service"
        if any(self.samples("(?:audit_failing|archive_file_damaged|local_room_exams)")):
            return f"{self.name} has a disk fault or local exams, and must not restart: run `vigie doctor`"
        return self.outage()

    def write(self, file: Path, text: str) -> Path:
        with file.open("w", encoding="utf-8") as out:
            os.chown(file, self.file.stat().st_uid, self.file.stat().st_gid)
            shutil.copymode(self.file, file)
            print(text, end="", file=out, flush=True)
            os.fsync(out)
        return file

    def check_file(self, file: Path) -> None:
        """Without the recipients, which do not match until the directory names the feed."""
        self.run("vigied", "--check-settings", str(file))

    def check(self, text: str) -> None:
        draft = self.write(self.file.with_suffix(".new"), text)
        try:
            self.check_file(draft)
        finally:
            draft.unlink()
        wait_for(self.restart_risk, 3)

    def restart_with(self, text: str) -> None:
        if not self.previous.exists():
            self.write(self.previous, self.text)
        self.write(self.file.with_suffix(".new"), text).replace(self.file)
        try:
            run("systemctl", "restart", "vigied")
            wait_for(self.outage, RESTART_SECONDS)
        except Failure as failure:
            self.previous.replace(self.file)
            run("systemctl", "restart", "vigied")
            raise Failure(f"{self.name} did not start with the feed, and has its previous settings again. "
                          f"See `journalctl -u vigied`. {failure}") from None
        self.previous.unlink()


def test_order(feed: Table) -> str:
    """Returns the problem, if any."""
    number, (hospital,) = f"ESSAI{time.time_ns() // 10**6}", feed["establishments"]
    message = (f"\vMSH|^~\\&|ESSAI|{hospital}|VIGIE||||ORM^O01|{number}|P|2.5\r"
               f"PID|1||{number}^^^VIGIE^PI||ESSAI^VIGIE||19000101|U\rPV1|1|E\rORC|NW|{number}\r"
               f"OBR|1|{number}||ESSAI^Message d'essai, aucun patient^L{'|' * 20}CT\r\x1c\r")
    address, reply = (host_of(feed["listen"]), port_of(feed["listen"])), b""
    try:
        with socket.create_connection(address, 5) as connection:
            connection.sendall(message.encode())
            while b"\x1c" not in reply and (part := connection.recv(4096)):
                reply += part
    except OSError as error:
        return f"the test order got no answer: {error}"
    answer = " ".join(reply.decode(errors="replace").split("\r")[1:]).strip()
    return "" if answer.startswith("MSA|AA|") else f"the test order was not accepted: {answer}"


def remove_here(options: argparse.Namespace) -> int:
    """Closes the listeners of a hospital and of its engines, or of the one engine that is named."""
    node = Node(options.site)
    text, engine = node.text, re.escape(f"/{options.engine}") if options.engine else "(?:/.+)?"
    for name in re.findall(rf"(?m)^# Begin ({re.escape(options.name)}{engine}): `", text):
        text = with_feeds(text, name, [])
        echo(f"{node.name}: closing the listener of {name}")
    if not options.dry_run and (text != node.text or node.previous.exists()):
        node.check(text)
        node.restart_with(text)
    return 0


def connect_here(options: argparse.Namespace) -> int:
    node = Node(options.site)
    host = node.settings.get("client_listen", "127.0.0.1:").rpartition(":")[0]
    feeds = feed_tables(options, host, choose_port(options, node.settings.get("feed", [])))
    block = f"{options.name}/{options.engine}" if options.engine else options.name
    feed, text = feeds[0], with_feeds(node.text, block, feeds)
    for old in node.settings.get("feed", []):
        if old["name"] == feed["name"]:
            refuse_omissions(options, old, feed)
    must_restart = text != node.text or node.previous.exists()
    if must_restart:
        node.check(text)
    if options.dry_run:
        for line in difflib.unified_diff(node.text.splitlines(), text.splitlines(), n=0):
            if re.match(r"-\w", line):
                print(f"{node.name}: this setting is replaced or removed: {line[1:]}")
        return 0
    if must_restart:
        node.restart_with(text)
    where = f"at {feed['listen']} from {', '.join(feed['allow_from'])}"
    if options.engine:
        echo(f"{node.name}: {feed['name']} takes {'only trial ' if feed.get('trial') else ''}results {where}")
        return 0
    wait_for(lambda: test_order(feeds[1]), 3)
    echo(f"{node.name}: takes orders {where}; test order accepted")
    if feed.get("trial"):
        echo(f"{node.name}: warning: in trial mode, the hospital's orders reach no radiologist")
    try:
        outcome = node.run("vigie", *options.patience, "feed", "test", feed["name"], "--site", str(node.file))
        print(f"{node.name}: test report to", outcome, end="")
    except Failure as failure:
        raise Failure(f"{node.name}: the test report failed: {failure}", failure.code) from None
    return 0
