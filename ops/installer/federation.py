"""The administrator's commands to the running federation. Each does nothing if it was done before."""
import json
import os
import tempfile
import tomllib
from collections.abc import Callable
from pathlib import Path

from .inventory import Centre
from .settings import CLIENT_PORT, PEER_PORT, toml
from .system import Failure, Table, read_toml, run, echo, wait_until, write

#: Like a node's key, the other keys of a machine last until they are revoked.
MACHINE_KEYS_UNTIL = "2099-01-01"
#: For each of these keys: the prefix of its owner's name in the directory, and that owner's roles.
ACCOUNTS = {"board": ("board", "board"), "oncall": ("astreinte", "observer, support"),
            "gateway": ("vigie-pacs", "gateway")}
CATCH_UP_SECONDS = 600


class Federation:
    def __init__(self, client_file: Path, *options: str) -> None:
        self.client_file, self.options = client_file, options

    def run(self, *words: str | Path) -> str:
        return run("vigie", "-C", self.client_file, *self.options, *words)

    def find_service(self) -> bool:
        """Rotates the client file's centres until one in service answers. Others may be out of date."""
        client = read_toml(self.client_file)
        for _ in range(len(centres := client["centre"])):
            try:
                if json.loads(self.run("--json", "status"))["in_service"]:
                    return True
            except Failure as failure:
                if failure.code not in (os.EX_UNAVAILABLE, os.EX_TEMPFAIL):
                    raise
                echo(str(failure).partition("\n")[2])
            centres.append(centres.pop(0))
            write(self.client_file, toml(client))
        return False

    def level(self) -> int:
        return int(json.loads(self.run("--json", "level"))["level"])

    def directory(self) -> Table:
        return tomllib.loads(self.run("directory", "show"))

    def sites(self) -> dict[str, Table]:
        """The directory's entry of each member, with its row of `vigie status` and its valid keys."""
        directory, status = self.directory(), json.loads(self.run("--json", "status"))
        rows = {row["site"]: row for row in status["sites"]
                if (row["wanted"], row["member"]) != ("removed", "none")}
        rows.get(status["served_by"], {})["local_room"] = status.get("local_room")
        sites = {site["name"]: rows[site["name"]] | site | {"keys": [site["node_key"]]}
                 for site in directory["site"] if site["name"] in rows}
        for key in directory["key"]:
            if key.get("node") in sites and not key.get("revoked"):
                sites[key["node"]]["keys"].append(key["key"])
        return sites

    def wait(self, condition: Callable[[dict[str, Table]], bool], seconds: int, otherwise: str) -> None:
        def holds() -> bool:
            try:
                return condition(self.sites())
            except Failure:  # there is no leader or no directory yet
                return False

        if not wait_until(holds, seconds):
            raise Failure(f"{otherwise}. See `vigie status`, and run this again", os.EX_TEMPFAIL)

    def wait_for_service(self, *names: str) -> None:
        for name in names:
            self.wait(lambda sites: bool(sites.get(name, {}).get("in_service")), 120,
                      f"{name} is not in service. Check that ports {CLIENT_PORT} and {PEER_PORT} are open")

    def add(self, centre: Centre, key: str) -> None:
        directory = self.directory()
        if centre.name not in self.sites():
            earlier = [f"--id={old['id']}" for old in directory["site"] if old["name"] == centre.name]
            self.run("site", "add", f"{centre.name}={centre.endpoint(PEER_PORT)}", f"--key={key}",
                     f"--code={centre.code}", f"--posts={centre.posts}", *earlier, "--wait=60")
        if not any(person["name"] == f"board-{centre.name}" for person in directory["person"]):
            self.add_to_common_group(centre)

    def promote(self, name: str) -> None:
        if self.sites()[name]["wanted"] != "voter":
            self.run("site", "promote", name)
        self.wait(lambda sites: bool(sites[name]["member"] == "voter"), CATCH_UP_SECONDS,
                  f"{name} is not a voter yet")

    def remove(self, name: str) -> None:
        if self.sites().get(name, {}).get("wanted", "removed") != "removed":
            self.run("site", "remove", name)
        self.wait(lambda sites: name not in sites, 60, f"the removal of {name} is still pending")

    def register_key(self, name: str, key: str) -> None:
        if key not in self.sites()[name]["keys"]:
            self.run("key", "rotate", toml({"public": key}).strip(), "--of", name)

    def add_to_common_group(self, centre: Centre) -> None:
        """`vigie connect` makes its agreements with the group "tous"."""
        directory = self.directory()
        for group in directory.get("group", []):
            if group["name"] == "tous" and centre.name not in group.setdefault("sites", []):
                group["sites"].append(centre.name)
                with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
                    print(toml(directory), file=file, flush=True)
                    self.run("directory", "apply", file.name)

    def authorise(self, centre: Centre, keys: Table) -> None:
        """Confirms the machine's keys, and revokes those of a previous machine or a removed gateway."""
        known = self.directory()["key"]
        for kind, (prefix, roles) in ACCOUNTS.items():
            person = f"{prefix}-{centre.name}"
            if listed := next((key for key in known if key["key"] == keys[kind]), None):
                if listed.get("revoked"):
                    echo(f"WARNING: at {centre.name}, the {kind} key is revoked, and another machine's may "
                         "be valid: see 'Rejoin on a new machine' in ops/docs/runbook-rejoin.md")
                continue
            for key in known:
                if key.get("person") == person and not key.get("revoked"):
                    self.run("key", "revoke", str(key["id"]))
            if not keys[kind]:
                continue
            # Unlike `directory apply`, an import cannot undo another administrator's concurrent change.
            with tempfile.TemporaryDirectory() as folder:
                table = Path(folder, "people.csv")
                table.write_text(f"Name;Roles;Centre\n{person};{roles};{centre.name}\n", "utf-8")
                self.run("directory", "import", "--yes", table)
            self.run("key", "confirm", person, toml({"public": keys[kind]}).strip(),
                     "--until", MACHINE_KEYS_UNTIL)
