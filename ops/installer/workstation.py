"""`vigie install`, on the administrator's side: survey, plan, confirm, apply, check."""
import argparse
import contextlib
import os
import sys
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from . import access, inventory_history, saved_settings, settings
from .federation import ACCOUNTS
from .inventory import Inventory, load
from .planner import ACTIONS, UPGRADE_STEPS, Facts, Goal, Plan, Survey
from .steps import Steps
from .system import Failure, Table, public_key, read_toml, run, echo, version, write


class Installation(Steps):
    def log_in(self, addresses: dict[str, str], packages: Sequence[Path] = ()) -> None:
        for name, address in addresses.items():
            if self.options.ssh != "none" and address not in self.channels:
                if channel := access.Ssh(self.options.ssh, name, address).open(packages):
                    self.channels[address] = channel

    def offer_joins(self, addresses: dict[str, str]) -> None:
        if missing := {name: address for name, address in addresses.items() if address not in self.channels}:
            for name, channel in access.joins(missing, self.options.wait).items():
                self.channels[missing[name]] = channel

    def facts(self, addresses: dict[str, str]) -> Iterator[tuple[str, Facts]]:
        for name, address in addresses.items():
            if channel := self.channels.get(address):
                if not self.options.dry_run:
                    channel.call("take_over")
                yield name, Facts(**channel.call("facts", self.inventory.federation, name))

    def check_releases(self, addresses: dict[str, str]) -> None:
        """Before any machine is changed, and before `vigie` asks a node that it may not understand."""
        machines = {name: Facts(**self.channels[address].call("facts", self.inventory.federation, name))
                    for name, address in addresses.items() if address in self.channels}
        if old := [f"{name} has {facts.version}" for name, facts in machines.items() if facts.is_too_old()]:
            raise Failure(f"{', '.join(old)}. {UPGRADE_STEPS}\nNothing was changed.")

    def connect(self) -> None:
        """Nobody can run `vigie join` for a centre that is down, so it is awaited only if it is named."""
        addresses = {name: centre.address for name, centre in self.centres.items()}
        without_package = {}
        for name, address in addresses.items():
            try:
                self.log_in({name: address})
            except Failure:
                without_package[name] = address
        self.check_releases(addresses)
        self.log_in(without_package, () if self.options.dry_run else self.options.package)
        if len(self.channels) < len(addresses):
            self.survey_centres()
            self.offer_joins({name: address for name, address in addresses.items()
                              if name in self.options.reinstall + self.options.rejoin or self.options.restore
                              or self.survey.sites.get(name, {}).get("in_service", True)})

    def survey_centres(self) -> None:
        machines = dict(self.facts({name: centre.address for name, centre in self.centres.items()}))
        self.survey = Survey(machines=machines, was_founded=self.client_file.exists())
        self.trust({name: facts.key for name, facts in machines.items()
                    if facts.has_data and facts.key and not facts.is_by_hand})
        self.trust(dict.fromkeys(self.options.rejoin, ""))  # its view of the federation may be wrong
        is_founding = not self.survey.was_founded and any(facts.founding for facts in machines.values())
        if not is_founding and self.federation.find_service():
            hospitals = self.federation.directory().get("establishment", [])
            self.survey.hospitals = {one["name"]: one["doors"] for one in hospitals}
            self.survey.hl7_hospitals = [one["name"] for one in hospitals if one.get("recipients")]
            self.survey.sites, self.survey.level = self.federation.sites(), self.federation.level()

    def survey_former_machines(self) -> None:
        """The other centres' settings still list them, because these are updated last."""
        used = {centre.address for centre in self.inventory.centre}
        self.former = {name: address for facts in self.survey.machines.values() if not facts.is_by_hand
                       for name, address in facts.peers.items() if address not in used}
        for name, address in self.former.items():
            with contextlib.suppress(Failure):  # the address may belong to another machine by now
                self.log_in({name: address})
                is_replaced = name in self.survey.machines and self.survey.machines[name].has_data
                if self.survey.sites.get(name, {}).get("in_service") and not is_replaced:
                    self.offer_joins({name: address})
                self.survey.former |= {name: one for _, one in self.facts({name: address}) if one.has_data}

    def find_backup_key(self) -> str:
        if key := read_toml(self.folder / "backup.pub").get("public"):
            return str(key)
        if (self.folder / "backup.key").exists():
            return public_key(self.folder / "backup.key")
        return max((facts.backup_key for facts in self.survey.machines.values()), default="")

    def plan(self) -> Plan:
        self.survey_centres()
        self.backup_key, options = self.find_backup_key(), self.options
        if self.survey.sites:
            self.survey_former_machines()
            members = self.members()
            for name, facts in self.survey.machines.items():
                if name in self.survey.sites:
                    facts.outdated = self.at(name).call("outdated", self.wanted(name, members))
        self.find_settings()
        return Plan(Goal(self.inventory.centre, version(), self.backup_key, bool(options.package),
                         bool(options.restore), options.reinstall, options.rotate_key, options.rejoin),
                    self.survey)

    def inventory_changes(self) -> tuple[Table, dict[str, str]]:
        """The newest record of an applied inventory, and what this run changes in it."""
        records = [one.inventory for one in (*self.survey.machines.values(), *self.survey.former.values())]
        newest = max([*records, inventory_history.load(self.folder)], key=lambda one: int(one["revision"]))
        return newest, inventory_history.changes(newest, self.inventory, self.backup_key)

    def warn_if_outdated(self) -> bool:
        newest, changed = self.inventory_changes()
        if keys := inventory_history.overwritten(newest, inventory_history.load(self.folder), changed):
            path = self.folder / "inventory.applied"
            path.touch(0o600)  # a webhook's URL may be a secret
            path.write_text(newest["text"], "utf-8")
            echo(f"WARNING: your inventory, or a file beside it, may be outdated. It would overwrite newer "
                 f"values of: {', '.join(keys)}. Compare it with the last one applied, {path}")
        return bool(keys)

    def confirm(self, plan: Plan) -> None:
        """--yes confirms nothing that an outdated folder can cause, such as a newer centre's removal."""
        expected = ["overwrite"] if self.warn_if_outdated() else []
        if plan.refusals:
            raise Failure("\n".join([*plan.refusals, "The plan is refused."]))
        for action, name in plan.steps:
            if action == "upgrade":  # a missing package must not stop it halfway
                access.Ssh(self.options.ssh, name, self.centres[name].address).choose(self.options.package)
        if self.options.restore and plan.sites:
            echo("The federation is in service: no backup is restored from here on.")
        lines = [f"  {number}. {name}: {ACTIONS[action]}"
                 for number, (action, name) in enumerate(plan.steps, 1)]
        echo("\n".join(["Plan:", *lines, *plan.copied_settings(), *plan.risks]) if lines
             else "Nothing to change.")
        for name, hospital in (missing := list(plan.missing_feeds())):
            echo(f"WARNING: {name} will have no feed for {hospital}, until you run `vigie connect` again.")
        expected += ["without", *sorted({hospital for _, hospital in missing})] if missing else []
        expected += ["remove", *plan.leaving] if plan.leaving else []
        if not self.options.dry_run and (expected or (plan.risks and not self.options.yes)):
            echo(f"To continue, type {' '.join(expected) or 'yes'}:")
            if sys.stdin.readline().split() != (expected or ["yes"]):
                raise Failure("the plan was not confirmed", os.EX_NOPERM)

    def find_settings(self) -> None:
        machines = self.survey.machines
        self.survey.saved = saved_settings.newest(
            self.folder, self.centres, {name: self.at(name) for name in machines if machines[name].has_data},
            [*map(self.at, machines), *(self.channels[self.former[name]] for name in self.survey.former)])

    def share_settings(self, plan: Plan) -> None:
        record = inventory_history.extended(*self.inventory_changes(), self.inventory_text)
        for name in plan.machines:
            self.at(name).call("keep_inventory", record)
        inventory_history.store(self.folder, record)
        self.find_settings()
        saved_settings.share(self.folder, self.survey.saved, map(self.at, plan.machines))

    def apply(self, plan: Plan) -> None:
        if not self.backup_key:
            self.backup_key = public_key(self.folder / "backup.key")
            write(self.folder / "backup.pub", settings.toml({"public": self.backup_key}))
        self.share_settings(plan)
        for number, (action, name) in enumerate(plan.steps, 1):
            echo(f"[{number}/{len(plan.steps)}] {action} {name}")
            getattr(self, action)(name)

    def check(self, names: list[str]) -> None:
        """The first backups follow the test page, so an installation without any is still untested."""
        echo("Checking the service and the monitoring.")
        self.federation.wait_for_service(*self.survey.machines)
        for name in names:
            self.at(name).call("check", self.wanted(name), list(self.survey.machines))
        for name in self.silenced:
            self.silence(name, "1m")  # until the alerts have seen it
        is_new = not any(facts.has_backup for facts in self.survey.machines.values())
        if names and (is_new or self.must_test_pages):
            report, is_accepted = self.at(names[0]).call("test_page")
            print(report, end="")
            if not is_accepted:
                raise Failure("a test page failed: correct [alerts] and run this again, or repair the "
                              "destination and run `vigie test-page` on a centre", os.EX_UNAVAILABLE)
        for name in names:
            echo("\n  ".join([f"{name} is installed. Its board is {self.centres[name].board_url}",
                             *self.at(name).call("finish")]))

    def warnings(self) -> Iterator[str]:
        directory = self.federation.directory()
        if (days := directory.get("rules", {}).get("keep_closed", 0)) != self.inventory.keep_closed:
            yield f"keep_closed stays {days}; only `vigie directory apply` changes it"
        for name, facts in self.facts({name: centre.address for name, centre in self.centres.items()}):
            if (site := self.survey.sites.get(name)) and site["posts"] != self.centres[name].posts:
                yield f"{name} keeps {site['posts']} posts; change them in the directory"
            if facts.is_by_hand:
                yield f"{name} was installed by hand, and is left alone unless you --reinstall it"
            for one in directory.get("establishment", []):
                if one.get("recipients") and name in one["doors"] and one["name"] not in facts.hospitals:
                    yield f"{name} has no feed for {one['name']}: run `vigie connect`"
        for name in self.former.keys() - self.survey.former.keys():
            yield f"make sure that no former machine of {name} runs at {self.former[name]}"
        for key, effect in (("oncall", "nobody is paged"), ("tickets", "lesser alerts reach nobody"),
                            ("watchdog", "a failure of the monitoring goes unnoticed")):
            if not getattr(self.inventory.alerts, key):
                yield f"the inventory has no alerts.{key}, so {effect}"
        if self.inventory.pacs and len(self.inventory.gateway_centres()) < min(2, len(self.centres)):
            yield "with fewer than two `gateways`, exams wait for their images while one machine is down"
        if (self.folder / "backup.key").exists():
            yield f"move {self.folder / 'backup.key'} to a safe: no backup can be read without it"

    def install(self) -> None:
        self.connect()
        self.confirm(plan := self.plan())
        if self.options.dry_run:
            return
        self.apply(plan)
        if not plan.sites:
            self.confirm(plan := self.plan())
            self.apply(plan)
        self.write_client_file()
        self.share_settings(plan)
        self.check(list(plan.machines))
        for warning in self.warnings():
            echo(f"warning: {warning}")
        if missed := ", ".join(name for name in self.centres if name not in self.survey.machines):
            raise Failure(f"{missed} could not be reached: run this again later", os.EX_TEMPFAIL)
        echo(f"{self.inventory.federation} is installed, at {self.federation.run('level').strip()}.")


def check_options(inventory: Inventory, options: argparse.Namespace) -> None:
    if inventory.administrator.lower().startswith(tuple(f"{name}-" for name, _ in ACCOUNTS.values())):
        raise Failure("administrator: this name is reserved for a machine's account")
    named = {*options.reinstall, *options.rotate_key, *options.rejoin}
    if unknown := named - {centre.name for centre in inventory.centre}:
        raise Failure(f"it has no centre {min(unknown)}", os.EX_USAGE)
    own = read_toml(options.inventory.with_name("client.toml")).get("federation")
    if own not in (None, inventory.federation):
        raise Failure(f"the client.toml beside it belongs to the federation {own}")
    for path in (options.restore, options.inventory.with_name("backup.key")) if options.restore else ():
        if not path.is_file() or not path.stat().st_size:
            raise Failure(f"--restore needs {path}, which is missing or empty", os.EX_NOINPUT)
    for package in options.package:  # after the last hyphen, a version names the Debian release
        given, installed = run("dpkg-deb", "-W", package), run("dpkg-query", "-W", "vigie")
        if given.rpartition("-")[0] != installed.rpartition("-")[0]:
            raise Failure(f"first install the version of {package} on this workstation", os.EX_USAGE)


def install(options: argparse.Namespace) -> None:
    try:
        inventory = load(options.inventory)
        settings.check(inventory)
        check_options(inventory, options)
    except Failure as failure:
        raise Failure(f"{options.inventory}: {failure}\nNothing was changed.", failure.code) from failure
    with tempfile.TemporaryDirectory() as scratch:
        Installation(inventory, options, Path(scratch)).install()
