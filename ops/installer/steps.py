"""The planner's actions, as commands to the federation and calls to its machines."""
import argparse
import base64
import dataclasses
from datetime import date
from pathlib import Path

from . import monitoring, settings
from .access import Ssh
from .channel import Channel
from .federation import ACCOUNTS, Federation
from .inventory import Centre, Inventory
from .planner import Survey
from .saved_settings import Archive
from .settings import CLIENT_PORT, PEER_PORT, Member, toml
from .system import Failure, Table, public_key, read, read_toml, echo, with_generated_part, write

UPLOAD_BYTES = 1 << 20


class Steps:
    def __init__(self, inventory: Inventory, options: argparse.Namespace, scratch: Path) -> None:
        self.inventory, self.options, self.folder = inventory, options, options.inventory.absolute().parent
        self.centres = {centre.name: centre for centre in inventory.centre}
        self.inventory_text = read(options.inventory)
        self.client_file: Path = self.folder / "client.toml"
        #: A copy of client.toml with the machines' real keys: another administrator may have changed them.
        self.live_file = scratch / "client.toml"
        self.key_file = self.folder / read_toml(self.client_file).get("key_file", "admin.key")
        self.federation, self.survey = Federation(self.live_file, *options.patience), Survey()
        self.channels: dict[str, Channel] = {}  # by address
        self.former: dict[str, str] = {}  # the addresses of machines that the inventory no longer lists
        self.silenced: set[str] = set()
        self.backup_key, self.must_test_pages = "", False

    def at(self, name: str) -> Channel:
        return self.channels[self.centres[name].address]

    def trust(self, keys: dict[str, str]) -> None:
        """From now on, tries these centres last and with these keys, or never if the key is empty."""
        known = read_toml(self.live_file if self.live_file.exists() else self.client_file).get("centre", [])
        centres = [one for one in known if one["site"] not in keys]
        centres += [{"site": name, "address": self.centres[name].endpoint(CLIENT_PORT), "key": key}
                    for name, key in keys.items() if key]
        write(self.live_file, toml({"federation": self.inventory.federation, "role": "administrator",
                                    "key_file": self.key_file, "centre": centres}))

    def members(self) -> list[Member]:
        """A centre that is about to leave or to be replaced is still listed, because it may be leading."""
        sites, members = self.federation.sites(), []
        for name in dict.fromkeys(one for one in (*self.centres, *self.former) if one in sites):
            centre, facts = self.centres.get(name, Centre(name, "", "", role="learner")), self.survey.machines
            if name in self.former and not (name in facts and facts[name].key in sites[name]["keys"]):
                centre = dataclasses.replace(centre, address=self.former[name])
            members.append(Member(centre, sites[name]["id"], sites[name]["node_key"]))
        return members

    def wanted(self, name: str, members: list[Member] | None = None) -> Table:
        """All that the centre's machine needs. The monitoring's part contains secrets."""
        members, centre = members or self.members(), self.centres[name]
        own = next(member for member in members if member.centre.name == name)
        view = (self.inventory, [member for member in members if member.centre.name in self.centres], own)
        return {"site": toml(settings.site(self.inventory, members, own)),
                "board": toml(settings.board(*view)), "gateway": toml(settings.gateway(*view)),
                "client": toml(settings.client(*view, key_file=settings.ONCALL_KEY, role="observer")),
                "monitoring": monitoring.files(self.inventory, centre),
                "backup": toml({"public": self.backup_key}), "board_url": centre.board_url}

    def write_client_file(self) -> None:
        path, members = self.client_file, self.members()
        table = settings.client(self.inventory, members, members[0],
                                key_file="admin.key", role="administrator")
        if text := with_generated_part(read(path), toml(table)):
            write(path, text)
        else:
            write(Path(f"{path}.new"), toml(table))
            echo(f"warning: hand-written settings were kept: compare {path} with {path}.new")

    def prepare(self, name: str, saved: str = "") -> Table:
        has_gateway = self.centres[name] in self.inventory.gateway_centres()
        keys: Table = self.at(name).call("prepare", has_gateway, saved)
        self.survey.machines[name].key = keys["node"]
        return keys

    def silence(self, name: str, duration: str = "15m") -> None:
        """Copying the data can take longer than the alerts wait."""
        echo(f"The engineer's alerts for {name} are silenced for {duration}.")
        self.silenced.add(name)
        for other in self.survey.machines:
            self.at(other).call("silence", name, duration)

    def found(self, _: str) -> None:
        members = [Member(centre, number, self.prepare(centre.name)["node"])
                   for number, centre in enumerate(self.inventory.centre, 1)]
        directory = toml(settings.founding_directory(self.inventory, members, public_key(self.key_file)))
        directory += f"# Roles: {' '.join(centre.role for centre in self.inventory.centre)}\n"
        if any(facts.founding not in ("", directory) for facts in self.survey.machines.values()):
            raise Failure("nodes were already started with other centres or keys. Finish with the earlier "
                          "inventory, or see ops/docs/install.md#start-again")
        for name in self.centres:
            self.at(name).call("found", self.wanted(name, members)["site"], directory)
        self.trust({member.centre.name: member.key for member in members})
        self.federation.wait_for_service(*self.centres)
        self.write_client_file()

    def restore(self, name: str) -> None:
        saved = self.survey.saved[name]
        site, key = saved.site, self.prepare(name, saved.packed)["node"]
        members = [Member(self.centres[one["site"]], one["id"], one.get("key", key))
                   for one in (site, *site.get("peer", [])) if one["site"] in self.centres]
        with self.options.restore.open("rb") as backup:
            while data := backup.read(UPLOAD_BYTES):
                self.at(name).call("upload", backup.tell() - len(data), base64.b64encode(data).decode())
        known = read_toml(self.client_file).get("centre", []) + site.get("peer", [])
        signers = [key, *self.options.signer, *(one["key"] for one in known)]
        secret = read(self.folder / "backup.key")
        echo(self.at(name).call("restore", self.wanted(name, members)["site"], secret, signers))
        self.trust({name: key})
        self.federation.wait_for_service(name)
        self.federation.register_key(name, key)  # the recovery does this, except for an only centre
        self.move(name)

    def add(self, name: str) -> None:
        key = self.prepare(name)["node"]
        self.silence(name)
        self.federation.add(self.centres[name], key)

    def replace(self, name: str) -> None:
        key = self.prepare(name, self.survey.saved.get(name, Archive()).packed)["node"]
        centre, members = self.centres[name], self.members()
        if self.survey.sites[name]["in_service"]:  # bad settings must fail while the old machine still serves
            members = [one._replace(centre=centre) if one.centre.name == name else one for one in members]
            self.at(name).call("write_site", self.wanted(name, members)["site"])
            self.silence(name)
        self.trust({name: key})
        self.federation.run("site", "rejoin", name, f"--key={key}", f"--address={centre.endpoint(PEER_PORT)}",
                            "--wait=60")

    def rejoin(self, name: str) -> None:
        """The first data directory to connect after the readmission is accepted: it must be empty."""
        self.silence(name)
        if warning := self.at(name).call("stop_node"):
            echo(f"WARNING: at {name}, {warning}")
        self.at(name).call("set_data_aside")
        self.survey.machines[name].has_data = False
        self.federation.run("site", "rejoin", name, f"--address={self.centres[name].endpoint(PEER_PORT)}",
                            "--wait=60")

    def move(self, name: str) -> None:
        self.federation.run("site", "move", f"{name}={self.centres[name].endpoint(PEER_PORT)}")

    def configure(self, name: str) -> None:
        self.federation.authorise(self.centres[name], self.prepare(name))
        self.at(name).call("configure", self.wanted(name))
        facts = self.survey.machines[name]
        if "vigied" in facts.outdated or not facts.has_data:
            self.federation.wait_for_service(name)

    def upgrade(self, name: str) -> None:
        Ssh(self.options.ssh, name, self.centres[name].address).install(self.options.package)
        self.configure(name)
        self.federation.wait_for_service(name)

    def promote(self, name: str) -> None:
        self.federation.promote(name)

    def rotate(self, name: str) -> None:
        facts, old = self.survey.machines[name], self.survey.sites[name]["node_key"]
        if facts.key == old:
            facts.key = self.at(name).call("next_key")
        self.federation.register_key(name, facts.key)
        self.at(name).call("use_next_key", self.wanted(name)["site"])
        self.trust({name: facts.key})
        self.federation.wait_for_service(name)
        self.federation.run("key", "revoke", toml({"public": old}).strip())
        record = self.folder / "former-keys.txt"
        write(record, f"{read(record)}{name}, until {date.today()}: --signer='{old}'\n")

    def remove(self, name: str) -> None:
        self.trust({name: ""})
        self.federation.remove(name)
        self.federation.authorise(Centre(name, "", ""), dict.fromkeys(ACCOUNTS, ""))

    def retire(self, name: str) -> None:
        if warning := self.channels[self.former[name]].call("retire"):
            echo(f"WARNING: at {self.former[name]}, {warning}")

    def monitor(self, name: str) -> None:
        self.prepare(name)
        self.must_test_pages |= self.at(name).call("monitor", self.wanted(name))
