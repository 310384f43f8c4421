"""Compares an inventory with what runs, and orders the steps between them. It does no I/O."""
import re
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import NamedTuple

from .inventory import Centre
from .saved_settings import Archive, hospitals_of
from .system import Table

#: Each is a method of steps.Steps.
ACTIONS = {
    "found": "found the federation; the remaining steps are planned once it runs",
    "restore": "restore the backup; the remaining steps are planned once it runs",
    "add": "add it as a learner", "replace": "readmit it with an empty disk",
    "rejoin": "stop its node, set its data aside, and readmit it",
    "move": "announce its new address", "promote": "make it a voter", "rotate": "rotate its key",
    "upgrade": "install the package, and restart", "remove": "remove it, and revoke its machine's accounts",
    "retire": "stop its former machine, which keeps its data", "monitor": "update its monitoring",
    "configure": "update its settings, and start or restart what needs it"}

#: A rolling upgrade starts from this release, at this feature level.
RELEASE_MIN, LEVEL_MIN = (0, 4, 0), 12
UPGRADE_STEPS = ("A rolling upgrade starts from 0.4.0 at level 12. Either install 0.4.0 first, and wait "
                 "until `vigie level` shows 12; or stop all centres, install the new package on each, and "
                 "start them. Then run this again. See ops/docs/runbook-upgrade.md")


@dataclass
class Facts:
    """What a machine reports. Keys are public, and empty if they do not exist."""
    version: str = ""
    address: str = ""  #: in its settings
    key: str = ""
    backup_key: str = ""
    founding: str = ""  #: the founding directory, until the centre is installed
    has_data: bool = False
    has_backup: bool = False
    has_next_key: bool = False
    is_by_hand: bool = False
    peers: dict[str, str] = field(default_factory=dict)  #: their addresses
    hospitals: list[str] = field(default_factory=list)  #: that have a feed here
    feed_centres: list[str] = field(default_factory=list)  #: in the `doors` of its feeds
    outdated: list[str] = field(default_factory=list)  #: units, and "settings" or "monitoring"
    inventory: Table = field(default_factory=dict)  #: see inventory_history.py

    def is_too_old(self) -> bool:
        """It is a centre whose release cannot run beside this one."""
        release = re.search(r"(\d+)\.(\d+)\.(\d+)", self.version)
        return self.has_data and (not release or tuple(map(int, release.groups())) < RELEASE_MIN)


@dataclass
class Survey:
    sites: dict[str, Table] = field(default_factory=dict)  #: Federation.sites(); empty without service
    hospitals: dict[str, list[str]] = field(default_factory=dict)  #: the centres of each
    machines: dict[str, Facts] = field(default_factory=dict)  #: those of the inventory that answer
    former: dict[str, Facts] = field(default_factory=dict)  #: machines that the inventory no longer lists
    hl7_hospitals: list[str] = field(default_factory=list)  #: those that need a feed
    saved: dict[str, Archive] = field(default_factory=dict)  #: the newest settings of each centre
    was_founded: bool = False
    level: int = LEVEL_MIN  #: of the federation, if it is in service


@dataclass
class Goal:
    centres: list[Centre]
    version: str = ""
    backup_key: str = ""
    has_package: bool = False
    restores: bool = False
    reinstall: list[str] = field(default_factory=list)
    rotate: list[str] = field(default_factory=list)
    rejoin: list[str] = field(default_factory=list)


class Step(NamedTuple):
    action: str
    centre: str


class Plan:
    """Apply the `steps` only if there are no `refusals`, and the administrator accepts the `risks`."""

    def __init__(self, goal: Goal, survey: Survey) -> None:
        self.goal, self.survey, self.sites = goal, survey, survey.sites
        self.steps: list[Step] = []
        self.risks: list[str] = []
        self.names = [centre.name for centre in goal.centres]
        self.leaving = sorted(self.sites.keys() - set(self.names))
        self.machines = {name: facts for name, facts in survey.machines.items()
                         if not facts.is_by_hand or name in goal.reinstall}
        self.running = {name for name, site in self.sites.items() if site["in_service"]}
        self.refusals = [text for centre in goal.centres for text in self.conflicts(centre)]
        if survey.level < LEVEL_MIN:
            self.refusals.append(f"the federation is at level {survey.level}. {UPGRADE_STEPS}")
        if not self.sites:
            self.plan_first_start()
            return
        self.plan_arrivals()
        self.plan_updates()
        self.risks += self.possible_losses()
        self.refusals += [*self.stranded_hospitals(), *self.lost_quorums()]

    def add(self, action: str, *names: str) -> None:
        self.steps += [Step(action, name) for name in names]

    def conflicts(self, centre: Centre) -> Iterator[str]:
        name, site, facts = centre.name, self.sites.get(centre.name), self.machines.get(centre.name)
        if site and site["code"] != centre.code:
            yield f"the code of {name} is {site['code']}"
        if site and site["member"] == "voter" and centre.role != "voter":
            yield f"{name} is a voter, and an inventory cannot take its vote away"
        if name in self.goal.rejoin and not site:
            yield f"{name} cannot rejoin: no other centre in service lists it, so it may have the only copy"
        if not facts:
            is_named = name in self.goal.reinstall + self.goal.rotate + self.goal.rejoin
            if not (site or self.goal.restores) or is_named:
                yield f"{name} cannot be reached at {centre.address}, or was installed by hand"
            return
        if facts.version != self.goal.version and not (self.goal.has_package and facts.has_data):
            yield f"{name} has {facts.version}, but the workstation has {self.goal.version}: see --package"
        if self.sites and facts.has_data and facts.key not in (site or {}).get("keys", []):
            yield (f"{centre.address} has the data of a removed or replaced {name}. Check that the inventory "
                   "is the newest; a centre can only return on an empty machine")

    def plan_first_start(self) -> None:
        used = [name for name, facts in self.survey.machines.items()
                if facts.has_data and (self.survey.was_founded or not facts.founding)]
        if used:
            self.refusals.append(f"there is data at {', '.join(used)}, but no centre is in service, "
                                 "or your key is refused: see ops/docs/runbook-backup.md")
        elif self.goal.restores:
            voters = [one.name for one in self.goal.centres
                      if one.role == "voter" and one.name in self.machines]
            self.add("restore", *voters[:1])
            self.refusals += [] if voters else ["no voter's machine can be reached"]
            self.refusals += [f"settings/{name}.tar.gz is missing or damaged: see ops/docs/runbook-backup.md"
                              for name in voters[:1] if name not in self.survey.saved]
            self.risks.append("Everything after the backup is lost, and the old machines' data is refused "
                              "for good. Do not continue if one of them is only unreachable.")
            self.risks.append("Use the folder of the last administrator who ran `vigie install` or "
                              "`vigie connect`: the backup has no feeds.")
        elif self.survey.was_founded:
            self.refusals.append("no centre is in service. If all are lost, see ops/docs/runbook-backup.md")
        else:
            self.add("found", ", ".join(self.names))

    def keeps_data(self, name: str) -> bool:
        return self.machines[name].has_data and name not in self.goal.rejoin

    def admission(self, name: str) -> str:
        """The action for an empty machine. `add` also completes an admission that was interrupted."""
        site = self.sites.get(name)
        if not site:
            return "add"
        if self.machines[name].key not in site["keys"]:
            return "replace"
        if name in self.goal.rejoin:
            return "rejoin"
        return "add" if site["wanted"] == "learner" and name not in self.goal.reinstall else "replace"

    def plan_arrivals(self) -> None:
        """Brings centres into service before anything takes one out."""
        centres = [centre for centre in self.goal.centres if centre.name in self.machines]
        empty = {name: self.admission(name) for name in self.machines if not self.keeps_data(name)}
        # Together, because a site.toml must list an odd number of voters.
        self.steps += [Step(action, name) for name, action in empty.items() if name not in self.running]
        for centre in sorted(centres, key=lambda one: (one.name in self.running, one.name in empty)):
            name, facts = centre.name, self.machines[centre.name]
            has_moved = name not in empty and facts.address != centre.address
            if has_moved or (name in empty and name in self.running):
                self.add(empty.get(name, "move"), name)
            if self.survey.former.get(name, facts).key != facts.key:  # else one machine has both addresses
                self.add("retire", name)
            if name in empty or has_moved or (name not in self.running and facts.outdated):
                self.add("configure" if facts.version == self.goal.version else "upgrade", name)
            votes = name not in empty and self.sites.get(name, {}).get("member") == "voter"
            if centre.role == "voter" and not votes:
                self.add("promote", name)

    def is_rotating(self, name: str) -> bool:
        facts, site = self.machines[name], self.sites.get(name, {})
        was_interrupted = facts.has_next_key or facts.key != site.get("node_key")
        return facts.has_data and (name in self.goal.rotate or was_interrupted)

    def needs_settings(self, name: str) -> bool:
        """Every centre's settings list the others' addresses and keys."""
        for action, centre in reversed(self.steps):
            if action in ("add", "replace", "move", "remove", "rotate"):
                return True
            if action in ("configure", "upgrade") and centre == name:
                return False
        return bool(set(self.machines[name].outdated) - {"monitoring"})

    def plan_updates(self) -> None:
        """The leader goes last. A centre is monitored only while it runs, so that nobody is paged."""
        names = sorted(self.machines, key=lambda name: self.sites.get(name, {}).get("raft") == "leader")
        self.add("upgrade", *(name for name in names if self.machines[name].version != self.goal.version
                              and Step("upgrade", name) not in self.steps))
        watchers = [name for name in names
                    if "monitoring" in self.machines[name].outdated or not self.machines[name].has_data]
        self.add("monitor", *(watchers if self.leaving else []))
        listed = {peer for facts in self.machines.values() for peer in facts.peers} - set(self.names)
        for name in sorted(listed | set(self.leaving), key=lambda name: (name in self.running, name)):
            self.add("remove", name)
            self.add("retire", *({name} & self.survey.former.keys()))
        self.add("rotate", *filter(self.is_rotating, names))
        self.add("configure", *filter(self.needs_settings, names))
        self.add("monitor", *([] if self.leaving else watchers))

    def possible_losses(self) -> Iterator[str]:
        accepted = self.names if self.goal.restores else self.goal.reinstall
        for action, name in self.steps:
            if action in ("replace", "remove") and name in self.sites and name not in accepted:
                lost = "drafts and audit trail" if name in self.running else \
                    "drafts, audit trail, and any orders and reports that it has not forwarded,"
                yield f"{name}: its {lost} stay on its former disk, which the federation will refuse."
                alone = [one for one, centres in self.survey.hospitals.items() if centres == [name]]
                if alone and name in self.survey.former:
                    yield f"No order from {', '.join(alone)} arrives until it is sent to the new address."
            if action == "rejoin":
                state = "is in service, but" if name in self.running else "is out of service, and"
                yield f"{name} {state} gives up its data. Any unforwarded reports must be entered again."
        if any(facts.backup_key not in ("", self.goal.backup_key) for facts in self.machines.values()):
            yield "The backup key changes. New backups can be read only with the key of this folder."

    def copied_settings(self) -> Iterator[str]:
        for action, name in self.steps:
            if action in ("replace", "restore") and name not in self.survey.former:
                saved = self.survey.saved.get(name)
                date = saved and time.strftime("%F %T UTC", time.gmtime(saved.changed_at))
                yield (f"{name} gets its settings of {date}: repeat any later change."
                       if saved else f"No copy of the settings of {name} was found.")

    def missing_feeds(self) -> Iterator[tuple[str, str]]:
        """The centres and hospitals. This is no refusal, because `vigie connect` needs the centre running."""
        for name, facts in self.machines.items():
            if Step("replace", name) in self.steps or self.goal.restores:
                fed = facts.hospitals + hospitals_of(self.survey.saved.get(name, Archive()).site)
                yield from ((name, one) for one in self.survey.hl7_hospitals
                            if name in self.survey.hospitals[one] and one not in fed)

    def stranded_hospitals(self) -> Iterator[str]:
        known = self.survey.machines
        fed = {name for facts in (*known.values(), *self.survey.former.values()) for name in facts.hospitals}
        for hospital, centres in self.survey.hospitals.items():
            others = [name for name in centres if name in self.running and name not in self.leaving
                      and (hospital not in fed or name not in known or hospital in known[name].hospitals)]
            if not others and set(centres) & set(self.leaving):
                yield f"no running centre would serve {hospital}: first run `vigie connect` with --centres"
        for name, facts in known.items():
            for other in set(facts.feed_centres) & set(self.leaving):
                yield f"a feed in the site.toml of {name} has {other} in its `doors`: first delete it there"
        for action, name in self.steps:
            room = (self.sites[name].get("local_room") if name in self.running else None) or {}
            if action in ("replace", "remove") and (room.get("exams") or room.get("stored_messages")):
                yield f"{name} is still handing over the exams of its local room: wait for that"

    def lost_quorums(self) -> Iterator[str]:
        """Follows the voters through the steps. An only voter may restart, because it has no other way."""
        voters = {name for name, site in self.sites.items() if site["member"] == "voter"}
        running = set(self.running)
        for action, name in self.steps:
            restarts = action in ("upgrade", "rotate") or (
                action == "configure" and "vigied" in self.machines[name].outdated)
            leaves = action in ("replace", "rejoin", "remove")
            is_needed = name in voters & running and (leaves or (restarts and len(voters) > 1))
            if leaves:
                voters.discard(name)
                running.discard(name)
            if is_needed and 2 * len(voters & running - {name}) <= len(voters):
                down = ", ".join(sorted(voters - running))
                yield (f"to {action} {name} would lose the quorum: first "
                       + (f"bring back {down}" if down else "add voters"))
            if action == "promote":
                voters.add(name)
            if restarts or (action == "configure" and not self.keeps_data(name)):
                running.add(name)
