"""A federation under test, with its administrator and its paging service."""
import concurrent.futures
import contextlib
import http.server
import os
import pathlib
import re
import subprocess
import time

from hospitals import messages

from .machines import Machine, Refused, wait_until
from .manual import FOUNDERS, Block, blocks_of, unattended

#: The administrator's.
WORKSTATION = "desk"
#: The hospital's listener for reports, as in install.md.
HOSPITAL = ("10.8.4.7", 6663)
#: The paging service of its inventory.
PAGER = ("10.8.9.1", 9095)
DESTINATIONS = ["/duty-head", "/oncall", "/tickets"]
#: The owner and the role of each client file in the runbooks' examples.
USERS = {"hospital": ("paul", "requester"), "reader": ("anne", "reader"), "auditor": ("dpo", "auditor")}
#: The last part of each machine's address.
NUMBERS = {"lyon": 1, "bordeaux": 2, "marseille": 3, "strasbourg": 4, "spare": 11, WORKSTATION: 100}
PROCESSES = "systemctl show -P MainPID vigied vigie-board"
MONITORING = ("prometheus", "prometheus-alertmanager")


def order_message(number: str, patient: str) -> str:
    return messages.order(number, msh={4: "ch-gap", 10: number}, obr={4: "ACQK001^TDM CRANE^CCAM"},
                          pid={3: f"{patient}^^^IPP^PI", 5: "ESSAI^Test", 7: "", 8: ""})


class Pager(http.server.BaseHTTPRequestHandler):
    #: The path and the body of each call.
    calls: list[tuple[str, bytes]] = []

    def do_POST(self) -> None:
        self.calls.append((self.path, self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response_only(200)
        self.end_headers()

    @classmethod
    def pages(cls) -> list[bytes]:
        return [body for path, body in cls.calls if path in ("/oncall", "/duty-head")]


class Federation:
    """Machines, and what their people know of each other."""

    def __init__(self, root: pathlib.Path, work: pathlib.Path, package: pathlib.Path) -> None:
        self.root, self.work, self.package = root, work, package
        self.machines: dict[str, Machine] = {}
        self.keys: dict[str, str] = {}
        self.begun = time.monotonic()
        #: The commands and files of the manual so far, and what the last block printed.
        self.typed: list[str] = []
        self.output = ""
        self.is_verbose = False

    def log_step(self, what: str) -> None:
        print(f"{time.monotonic() - self.begun:5.0f} s  {what}", flush=True)

    def boot(self, *names: str, saved: pathlib.Path | None = None) -> None:
        """As from a provider: the administrator can log in as root, and knows the host keys."""
        def one(name: str) -> None:
            self.machines[name] = Machine(name, NUMBERS[name], self.root, self.work, saved and saved / name)

        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(one, names))
        for name in names:
            self.machines[name].plug_in()
        key = self.machines[WORKSTATION].type(
            "[ -f .ssh/id_ed25519 ] || ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519\n"
            'echo "10.8.0.* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >.ssh/known_hosts\n'  # one image
            "cat .ssh/id_ed25519.pub")
        for name in names:
            self.machines[name].type(f"mkdir -p .ssh; echo '{key}' >.ssh/authorized_keys")

    def add(self, package: pathlib.Path, *names: str) -> None:
        """Machines that have the package, and nothing else of Vigie."""
        def one(name: str) -> None:
            self.machines[name].give(package)
            self.follow_at("install.md", "Prepare the machines", name)
            self.machines[name].drop_package_lists()

        self.boot(*names)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(one, names))

    def switch_off(self, save_in: pathlib.Path | None = None) -> None:
        """All at once, so that no centre sees another fail."""
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda one: one.lose(save_in and save_in / one.name), self.machines.values()))
        self.machines.clear()
        Pager.calls.clear()

    def edit_inventory(self, pattern: str, text: str) -> None:
        self.typed.append("editor inventory.toml")
        path = self.machines[WORKSTATION].disk / "root/inventory.toml"
        path.write_text(re.sub(pattern, text, path.read_text("utf-8")), "utf-8")

    def follow(self, page: str, heading: str, *names: str) -> None:
        """Each of the chapter's blocks, at those of these machines that its paragraph means."""
        for block in blocks_of(page, heading):
            for name in names:
                if block.is_for_the_workstation() == (name == WORKSTATION):
                    self.do(block, name)
        self.go_home()

    def follow_at(self, page: str, heading: str, name: str) -> None:
        """All of the chapter's blocks on one machine."""
        for block in blocks_of(page, heading):
            self.do(block, name)
        self.go_home()

    def go_home(self) -> None:
        """A `cd` lasts until the end of its chapter, as in a terminal."""
        for machine in self.machines.values():
            machine.directory = "/root"

    def do(self, block: Block, name: str) -> None:
        machine = self.machines[name]
        if block.kind == "toml":
            return self.write(block, machine)
        self.typed += block.text.replace("\\\n", "").splitlines()
        if "vigie install" in block.text:
            return self.install(block.text)
        text = unattended(self.with_keys(block.text), name)
        own_file = "export VIGIE_CONFIG=~root/client.toml\n" if name == WORKSTATION else ""
        output = self.output = machine.type(f"{own_file}cd {machine.directory}\n{text}")
        machine.directory = [machine.directory, *re.findall(r"(?m)^cd (/\S*)$", text)][-1]
        files = [os.path.basename(file) for file in re.findall(r"\bvigie key (?:new|show) (\S+)", text)]
        for file, key in zip(files, re.findall(r'^public = "(.{40})"$', output, re.M)):
            self.keys[file] = key

    def install(self, text: str, interrupt_at: str = "", answer: str = "", failure: str = "") -> None:
        """Runs `vigie install` on the workstation, and each join command that it prints on its centre."""
        workstation, joins, self.output = self.machines[WORKSTATION], [], ""
        command = workstation.launch(
            text.replace("vigie install", "echo $$ >/run/install.pid; exec vigie install"))
        for line in command.stdout or ():
            self.output += line
            if self.is_verbose:
                self.log_step(f"  | {line.rstrip()}")
            if line.startswith("  vigie join ") and "--wait 0" not in text:
                self.typed.append(line)
                joins.append(self.machines[line.split()[-1]].launch(line))
            elif asked := re.match("To continue, type (.*):", line):
                print(answer or asked[1], file=command.stdin, flush=True)
            elif interrupt_at and interrupt_at in line:
                workstation.type("kill -KILL $(cat /run/install.pid)")
        outputs = [process.communicate(timeout=300)[0] for process in joins]
        ending = interrupt_at or failure
        if bool(command.wait()) != bool(ending) or ending not in self.output:
            raise Refused("\n".join([text, self.output, *outputs]))

    def write(self, block: Block, machine: Machine) -> None:
        self.typed.append(f"editor {block.file()}")
        path = machine.disk / "root" / block.file()
        with path.open("a" if "Append" in block.before else "w", encoding="utf-8") as out:
            out.write(block.text)

    def with_keys(self, text: str) -> str:
        for place, key in self.keys.items():
            text = text.replace(f"KEY OF {place}", key)
        return text

    def copy_client_files(self) -> None:
        for name, (_, role) in USERS.items():
            self.machines[WORKSTATION].type(
                f"sed 's/admin.key/{name}.key/; s/administrator/{role}/' client.toml "
                f">{name}.toml")

    def on_founders(self, text: str) -> list[str]:
        return [self.machines[name].type(text) for name in FOUNDERS]

    def wait_until_healthy(self) -> None:
        self.do(Block("sh", "vigie status --check\n", ""), WORKSTATION)

    def query(self, expression: str) -> list[str]:
        """The result at each founder's Prometheus."""
        command = f"promtool query instant http://127.0.0.1:9090 '{expression}' 2>&1 || true"
        return [text.strip() for text in self.on_founders(command)]

    def wait_for_monitoring(self, count: int) -> None:
        query, earlier = 'up{job="vigie"} == 1 and on (site) vigie_board_ready == 1', len(Pager.calls)
        wait_until(f"each Prometheus to see {count} nodes",
                   lambda: all(text.count("site=") == count for text in self.query(query)), 240)
        watchdogs = {f"/watchdog/{name}" for name in FOUNDERS}
        wait_until("each centre's watchdog", lambda: watchdogs <= dict(Pager.calls[earlier:]).keys(), 240)
        self.on_founders("systemctl is-active vigie-watch-prometheus")

    def check_nobody_is_paged(self) -> None:
        """A pending or silenced alert would page later."""
        query = 'ALERTS{severity=~"page|detail"}'
        with contextlib.suppress(Refused):
            wait_until("the alerts to end", lambda: Pager.pages() or not any(self.query(query)), 240)
        if found := Pager.pages() or "".join(self.query(query)):
            raise Refused(f"unexpected page: {found}")

    def take_test_pages(self) -> None:
        tests = [call for call in Pager.calls if b"VigieTestPage" in call[1]]
        if sorted(path for path, _ in tests if "watchdog" not in path) != DESTINATIONS:
            raise Refused(f"expected one test page for each destination: {tests}")
        for call in tests:
            Pager.calls.remove(call)

    def logs(self) -> str:
        """What the nodes said last."""
        output = ""
        for name, machine in self.machines.items():
            if machine.process.returncode is not None:
                continue
            ran = subprocess.run(machine.command("journalctl --no-pager -o cat -n 12 -u vigied"),
                                 stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                 text=True, check=False)
            output += f"--- {name}\n{ran.stdout}"
        return output
