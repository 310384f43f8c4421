"""`vigie install`: the administrator's side.

The federation's directory is the authority on ids and keys. installed.json only records what each machine was
sent. A member that it does not list was installed by hand, and is left alone.
"""
import fcntl
import json
import os
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from . import monitoring, settings
from .channel import PORT, Channel, Tokens
from .federation import ACCOUNTS, Federation
from .inventory import Centre, Inventory, load
from .settings import Member, toml
from .system import Failure, Table, checksum, public_key, read, run, say, with_generated_part, write

RUNBOOK = "ops/docs/runbook-new-centre.md"


class Installation:
    def __init__(self, inventory: Inventory, folder: Path, reinstall: list[str], seconds: int) -> None:
        self.inventory, self.folder, self.reinstall, self.seconds = inventory, folder, reinstall, seconds
        self.client_file, self.record_file = folder / "client.toml", folder / "installed.json"
        self.federation = Federation(self.client_file)
        #: Empty until the federation is founded. client.toml is written only then.
        self.sites = self.federation.sites() if self.client_file.exists() else {}
        try:
            self.records: dict[str, Table] = json.loads(read(self.record_file) or "{}")
        except ValueError as error:
            raise Failure(f"{self.record_file} is damaged: delete it, and --reinstall each centre") from error

    def record(self, centre: Centre, **facts: str) -> None:
        self.records.setdefault(centre.name, {}).update(facts)
        write(self.record_file, json.dumps(self.records, indent=2) + "\n")

    def recorded(self, centre: Centre, fact: str) -> str:
        return str(self.records.get(centre.name, {}).get(fact, ""))

    def has_moved(self, centre: Centre) -> bool:
        return self.recorded(centre, "address") not in ("", centre.address)

    def conflicts(self) -> Iterator[str]:
        """Where the inventory contradicts the running federation."""
        directory = self.federation.directory()
        if directory["federation"] != self.inventory.federation:
            yield f"{self.client_file} belongs to the federation {directory['federation']}"
        if (days := directory.get("rules", {}).get("keep_closed", 0)) != self.inventory.keep_closed:
            say(f"warning: keep_closed stays {days}; only `vigie directory apply` changes it")
        for name in sorted(self.sites.keys() - {centre.name for centre in self.inventory.centre}):
            yield f"the centre {name} is missing: list it, or first remove it ({RUNBOOK})"
        for centre in self.inventory.centre:
            if not (site := self.sites.get(centre.name)):
                continue
            if site["code"] != centre.code:
                yield f"the code of {centre.name} is {site['code']}"
            if site["member"] == "voter" and centre.role != "voter":
                yield f"{centre.name} is a voter, and an inventory cannot take its vote away ({RUNBOOK})"
            if self.has_moved(centre) and centre.name not in self.reinstall:
                yield f"{centre.name} has a new address: if it has moved, add --reinstall {centre.name}"
            if site["posts"] != centre.posts:
                say(f"warning: {centre.name} keeps {site['posts']} posts; change them in the directory")

    def members(self) -> list[Member]:
        if not self.sites:
            return [Member(centre, number, self.recorded(centre, "node"))
                    for number, centre in enumerate(self.inventory.centre, 1)]
        return [Member(centre, site["id"], site["node_key"]) for centre in self.inventory.centre
                if (site := self.sites.get(centre.name))]

    def plan(self, centre: Centre) -> Table:
        """All that the centre's machine needs. It contains no secret key."""
        members = self.members()
        view = (self.inventory, members, next(member for member in members if member.centre == centre))
        return {"site": toml(settings.site(*view)), "board": toml(settings.board(*view)),
                "client": toml(settings.client(*view, key_file=settings.ONCALL_KEY, role="observer")),
                "gateway": toml(settings.gateway(*view)),
                "monitoring": monitoring.files(self.inventory, centre),
                "backup": read(self.folder / "backup.pub"), "board_url": centre.board_url}

    def write_client_file(self, path: Path, key_file: Path = Path("admin.key")) -> None:
        members = self.members()
        table = settings.client(self.inventory, members, members[0], key_file=key_file, role="administrator")
        if text := with_generated_part(read(path), toml(table)):
            write(path, text)
        else:
            write(Path(f"{path}.new"), toml(table))
            say(f"warning: hand-written settings were kept: compare {path} with {path}.new")

    def joins(self, centres: list[Centre]) -> Iterator[tuple[Centre, Channel]]:
        """Prints the centres' commands, and yields each centre once it has joined."""
        tokens, waiting, deadline = Tokens(), list(centres), time.monotonic() + self.seconds
        say("Leave this running, and run each command as root on its centre:\n")
        for centre in centres:
            say(f"  vigie join {centre.address} {tokens.issue(centre.name)}  # {centre.name}")
        say("")
        while waiting:
            if time.monotonic() > deadline:
                raise Failure(f"the tokens have expired without {', '.join(one.name for one in waiting)}. "
                              f"Check the addresses and port {PORT}, and run this again", os.EX_TEMPFAIL)
            time.sleep(0.5)
            # All connect before any is served, which can take longer than a centre listens.
            joined = [(one, channel) for one in waiting if (channel := tokens.connect(one.name, one.address))]
            for centre, channel in joined:
                waiting.remove(centre)
                known = self.sites.get(centre.name, {}).get("keys", [])
                channel.send(federation=self.inventory.federation, site=centre.name,
                             version=run("vigie", "--version").strip(),
                             has_gateway=centre in self.inventory.gateway_centres(),
                             known_keys=known if self.sites else [self.recorded(centre, "node")])
                say(f"{centre.name} has joined.")
            yield from joined

    def receive_keys(self, centre: Centre, channel: Channel) -> None:
        keys, site = channel.receive(), self.sites.get(centre.name)
        if site and keys["node"] not in site["keys"] and centre.name not in self.reinstall:
            raise Failure(f"{centre.name} has a new key. If its machine was replaced, add --reinstall "
                          f"{centre.name} (ops/docs/runbook-rejoin.md)")
        self.record(centre, node=keys["node"], plan="", **{kind: keys.get(kind, "") for kind in ACCOUNTS})

    def found(self, joined: list[tuple[Centre, Channel]]) -> None:
        key_file = self.folder / "admin.key"
        directory = toml(settings.founding_directory(self.inventory, self.members(), public_key(key_file)))
        founders = checksum([directory, [centre.role for centre in self.inventory.centre]])
        if any(record.get("founders", founders) != founders for record in self.records.values()):
            raise Failure("nodes were already started with other centres or keys. Finish with the earlier "
                          "inventory, or see ops/docs/install.md#start-again")
        for centre, channel in joined:
            self.record(centre, founders=founders, address=centre.address)
            channel.call(**self.plan(centre), founding=directory)
        say(f"Waiting for the nodes to reach each other on port {settings.PEER_PORT}.")
        with tempfile.TemporaryDirectory() as folder:
            self.write_client_file(Path(folder, "client.toml"), key_file)
            Federation(Path(folder, "client.toml")).wait_for_service(joined[0][0])

    def extend(self, joined: list[tuple[Centre, Channel]]) -> None:
        for centre, _ in joined:
            if centre.name not in self.sites:
                self.record(centre, group="pending")
            self.federation.admit(centre, self.recorded(centre, "node"), self.has_moved(centre))
            if self.recorded(centre, "group"):
                self.federation.add_to_common_group(centre)
            self.record(centre, address=centre.address, group="")
        self.sites = self.federation.sites()
        for centre, channel in joined:  # one at a time, because a node may restart
            say(f"Waiting for {centre.name} to be in service.")
            channel.call(**self.plan(centre), founding="")

    def set_up(self, joined: list[tuple[Centre, Channel]]) -> None:
        for centre, channel in joined:
            self.receive_keys(centre, channel)
        (self.extend if self.sites else self.found)(joined)
        self.write_client_file(self.client_file)
        for centre, _ in joined:
            self.federation.wait_for_service(centre)
            self.federation.promote(centre)
            self.federation.authorise(centre, self.records[centre.name])
        # Founders start together, or the first Prometheus would page for the last board. Later a board may
        # restart, so they take turns.
        for _, channel in [] if self.sites else joined:
            channel.send()
        for centre, channel in joined:
            reply = channel.call() if self.sites else channel.receive()
            findings = [row for row in reply["report"].splitlines() if not row.startswith("ok")]
            self.record(centre, plan=checksum(self.plan(centre)))
            say("\n  ".join([f"{centre.name} is installed. Its board is {centre.board_url}", *findings]))

    def apply(self) -> None:
        centres = self.inventory.centre
        if not (self.folder / "backup.pub").exists():
            write(self.folder / "backup.pub", toml({"public": public_key(self.folder / "backup.key")}))
        if new := [one for one in centres if one.name not in self.sites or one.name in self.reinstall
                   or (one.name in self.records and not self.recorded(one, "plan"))]:
            self.set_up(list(self.joins(new)))
        else:
            self.write_client_file(self.client_file)
        if outdated := [one for one in centres
                        if self.recorded(one, "plan") not in ("", checksum(self.plan(one)))]:
            say("These centres keep working, but their settings or monitoring are out of date.")
            for joined in self.joins(outdated):
                self.set_up([joined])
        say(f"{self.inventory.federation} is installed." if new or outdated else "Nothing to change.")

    def warnings(self) -> Iterator[str]:
        for name in sorted(self.sites.keys() - self.records.keys()):
            yield f"{name} was installed by hand: keep its lists of centres up to date yourself"
        for key, effect in (("oncall", "nobody is paged"), ("tickets", "lesser alerts reach nobody"),
                            ("watchdog", "a failure of the monitoring goes unnoticed")):
            if not getattr(self.inventory.alerts, key):
                yield f"the inventory has no alerts.{key}, so {effect}"
        if self.inventory.pacs and len(self.inventory.gateway_centres()) < min(2, len(self.members())):
            yield "with fewer than two `gateways`, exams wait for their images while one machine is down"
        if (self.folder / "backup.key").exists():
            yield f"move {self.folder / 'backup.key'} to a safe: no backup can be read without it"


def install(path: Path, reinstall: list[str], seconds: int) -> None:
    folder = path.absolute().parent
    try:
        inventory = load(path)
        settings.check(inventory)
        if inventory.administrator.lower().startswith(tuple(f"{name}-" for name, _ in ACCOUNTS.values())):
            raise Failure("administrator: this name is reserved for a machine's account")
        if unknown := set(reinstall) - {centre.name for centre in inventory.centre}:
            raise Failure(f"it has no centre {min(unknown)} to reinstall", os.EX_USAGE)
        fcntl.flock(os.open(folder, os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
        installation = Installation(inventory, folder, reinstall, seconds)
        if installation.sites and (conflicts := list(installation.conflicts())):
            raise Failure("\n".join(conflicts))
    except BlockingIOError as error:
        raise Failure(f"another `vigie install` is running in {folder}", os.EX_TEMPFAIL) from error
    except Failure as failure:
        raise Failure(f"{path}: {failure}\nNothing was changed.", failure.code) from failure
    installation.apply()
    for warning in installation.warnings():
        say(f"warning: {warning}")
