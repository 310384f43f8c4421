"""The administrator's commands to the running federation. Each does nothing if it was done before."""
import json
import os
import tempfile
import tomllib
from pathlib import Path

from .inventory import Centre
from .settings import CLIENT_PORT, PEER_PORT, toml
from .system import Failure, Table, run, wait_until

#: Like a node's key, the other keys of a machine last until they are revoked.
MACHINE_KEYS_UNTIL = "2099-01-01"
#: For each of these keys: the prefix of its owner's name in the directory, and that owner's roles.
ACCOUNTS = {"board": ("board", "board"), "oncall": ("astreinte", "observer, support"),
            "gateway": ("vigie-pacs", "gateway")}
CATCH_UP_SECONDS = 600


class Federation:
    def __init__(self, client_file: Path) -> None:
        self.command = ("vigie", "-C", str(client_file))

    def directory(self) -> Table:
        return tomllib.loads(run(*self.command, "directory", "show"))

    def sites(self) -> dict[str, Table]:
        """The directory's entry of each member, with its row of `vigie status` and its valid keys."""
        directory = self.directory()
        rows = {row["site"]: row for row in json.loads(run(*self.command, "--json", "status"))["sites"]
                if row["wanted"] != "removed"}
        sites = {site["name"]: rows[site["name"]] | site | {"keys": [site["node_key"]]}
                 for site in directory["site"] if site["name"] in rows}
        for key in directory["key"]:
            if key.get("node") in sites and not key.get("revoked"):
                sites[key["node"]]["keys"].append(key["key"])
        return sites

    def admit(self, centre: Centre, key: str, has_moved: bool) -> None:
        site, address = self.sites().get(centre.name), centre.endpoint(PEER_PORT)
        if not site:
            earlier = [f"--id={old['id']}" for old in self.directory()["site"] if old["name"] == centre.name]
            run(*self.command, "site", "add", f"{centre.name}={address}", f"--key={key}",
                f"--code={centre.code}", f"--posts={centre.posts}", *earlier, "--wait=60")
        elif key not in site["keys"]:
            run(*self.command, "site", "rejoin", centre.name, f"--key={key}", f"--address={address}",
                "--wait=60")
        elif has_moved:
            run(*self.command, "site", "move", f"{centre.name}={address}")

    def wait_for_service(self, centre: Centre) -> None:
        def is_in_service() -> bool:
            try:
                return bool(self.sites().get(centre.name, {}).get("in_service"))
            except Failure:  # there is no leader or no directory yet
                return False

        if not wait_until(is_in_service, 120):
            raise Failure(f"{centre.name} is not in service. Check that ports {CLIENT_PORT} and {PEER_PORT} "
                          "are open, read `journalctl -u vigied` there, and run this again", os.EX_TEMPFAIL)

    def promote(self, centre: Centre) -> None:
        if centre.role == "voter" and self.sites()[centre.name]["member"] != "voter":
            run(*self.command, "site", "promote", centre.name, f"--wait={CATCH_UP_SECONDS}")

    def add_to_common_group(self, centre: Centre) -> None:
        """`vigie connect` makes its agreements with the group "tous"."""
        directory = self.directory()
        for group in directory.get("group", []):
            if group["name"] == "tous" and centre.name not in group.setdefault("sites", []):
                group["sites"].append(centre.name)
                with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
                    print(toml(directory), file=file, flush=True)
                    run(*self.command, "directory", "apply", file.name)

    def authorise(self, centre: Centre, keys: Table) -> None:
        """Confirms the machine's keys, and revokes those of a previous machine or a removed gateway."""
        known = self.directory()["key"]
        for kind, (prefix, roles) in ACCOUNTS.items():
            person = f"{prefix}-{centre.name}"
            if any(key["key"] == keys[kind] for key in known):
                continue
            for key in known:
                if key.get("person") == person and not key.get("revoked"):
                    run(*self.command, "key", "revoke", str(key["id"]))
            if not keys[kind]:
                continue
            # Unlike `directory apply`, an import cannot undo another administrator's concurrent change.
            with tempfile.TemporaryDirectory() as folder:
                table = Path(folder, "people.csv")
                table.write_text(f"Name;Roles;Centre\n{person};{roles};{centre.name}\n", "utf-8")
                run(*self.command, "directory", "import", "--yes", table)
            run(*self.command, "key", "confirm", person, toml({"public": keys[kind]}).strip(),
                "--until", MACHINE_KEYS_UNTIL)
