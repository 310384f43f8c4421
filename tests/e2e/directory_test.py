#!/usr/bin/python3
"""The directory of a live federation of real nodes: shown, compared, changed by an administrator."""
import datetime
import os
import re
import shutil
import socket
import subprocess
import sys
import threading
from pathlib import Path

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from hospitals import messages, mllp  # noqa: E402

pytestmark = pytest.mark.waits

SAMPLES = Path(__file__).resolve().parents[2] / "config" / "samples"
AGREEMENT = """
[[agreement]]
name = "irm de nuit"
establishments = ["mesa-xyz"]
modalities = ["MR"]
group = "sud-est"
regulation = "none"
bands = ["evening", "deep_night"]
from = 2026-01-01
requester = { by = "directeur du CH", on = 2025-12-01 }
provider = { by = "garde", on = 2025-12-02, document = "sha256:12" }
"""


class Directory(demo.Case):
    @classmethod
    def setUpClass(cls):
        cls.nodes = demo.Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()
        cls.founded = cls.nodes.rows("directory", "show")  # tests restore the content, not the version

    def file(self, name, text):
        path = self.nodes.path(name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def shown(self):
        return self.nodes.vigie("directory", "show")

    def version(self):
        return self.nodes.rows("directory", "show")[0]["version"]

    def slower(self, text):
        """Another file: one rule differs from the one in `text`."""
        self.assertIn('bundle = "30 min"', text)
        return text.replace('bundle = "30 min"', 'bundle = "25 min"')

    def test_1_what_is_shown_is_the_file_it_began_with(self):
        path = self.file("shown.toml", self.shown())
        (row,) = self.founded
        self.assertEqual((row["version"], row["federation"], row["sites"]), (1, "garde-sud", 3))
        for file in (path, self.nodes.path("directory.toml")):
            self.nodes.vigie("directory", "check", file)
            self.assertEqual(self.nodes.vigie("directory", "diff", file), "no difference\n")

    @pytest.mark.short
    def test_1_no_secret_is_shown(self):
        shown = self.shown()
        folder = self.nodes.path("keys")
        for name in os.listdir(folder):
            with open(os.path.join(folder, name), encoding="utf-8") as file:
                said = dict(re.findall(r'(?m)^(\w+) = "(.*)"$', file.read()))
            self.assertIn(said["public"], shown, name)
            self.assertNotIn(said["secret"], shown, name)

    @pytest.mark.short
    # domain F14
    def test_2_a_rule_and_an_agreement_are_changed(self):
        before, version = self.shown(), self.version()
        head, rest = self.slower(before).split("[[agreement]]", 1)
        rest = rest.replace('after = ["sud-est', 'after = ["irm de nuit", "sud-est', 1)
        path = self.file("new.toml", head + AGREEMENT.lstrip() + "\n[[agreement]]" + rest)
        said = self.nodes.vigie("directory", "diff", path)
        self.assertIn("+ agreement irm de nuit\n", said)
        self.assertIn("~ agreement: order ", said)
        self.assertIn("~ rules: bundle 30 min -> 25 min\n", said)
        self.assertEqual(self.nodes.vigie("directory", "apply", path, "--dry-run"),
                         said + f"nothing sent; the version stays {version}\n")
        self.assertEqual(self.shown(), before)
        applied = self.nodes.vigie("directory", "apply", path)
        self.assertRegex(applied[len(said):], rf"^directory version {version + 1} applied at index \d+\n$")
        self.assertEqual(applied[:len(said)], said)
        self.assertIn(AGREEMENT.strip(), self.shown())
        self.assertIn('bundle = "25 min"', self.shown())
        self.assertEqual(self.nodes.vigie("directory", "apply", path), "no difference\n")
        self.assertEqual(self.version(), version + 1)
        (row,) = self.nodes.rows("directory", "apply", self.file("old.toml", before))
        self.assertEqual((row["applied"], row["version"], row["added"]), (True, version + 2, []))
        self.assertEqual(row["removed"], [{"kind": "agreement", "name": "irm de nuit"}])

    def test_every_centre_has_it(self):
        """Each node answers from its own state."""
        before = self.shown()
        for text in (self.slower(before), before):
            self.nodes.vigie("directory", "apply", self.file("everywhere.toml", text))
        version = self.version()
        for centre in self.nodes.sites:
            client = self.nodes.only(centre)
            demo.wait_until("its version", lambda c=client: self.nodes.ask(
                "directory", "show", config=c)["version"] == version)

    # domain N10
    def test_a_bad_file_changes_nothing(self):
        before = self.shown()
        unread = before.replace('modalities = ["CR", "DX"]', 'modalities = ["CR", "PT"]', 1)
        self.assertNotEqual(unread, before)
        said = self.nodes.vigie("directory", "apply", self.file("bad.toml", unread), code=78)
        self.assertIn("bad.toml:", said)
        self.assertIn("got PT, which no reader of its group reads", said)
        other = self.file("other.toml", before.replace('"garde-sud"', '"garde-nord"'))
        self.nodes.vigie("directory", "apply", other, code=65)
        gone = before.replace('name = "marseille"', 'name = "nice"').replace(
            '"marseille"', '"nice"').replace("id = 3\nname = \"nice\"", "id = 4\nname = \"nice\"")
        self.nodes.vigie("directory", "apply", self.file("gone.toml", gone), code=65)
        keyless = re.sub(r'(?m)^\[\[key\]\]\n(\w+ = .*\n)*', "", before)
        with self.assertRaisesRegex(RuntimeError, "with 65: .*no administrator has a key"):
            self.nodes.vigie("directory", "apply", self.file("keyless.toml", keyless))
        self.assertEqual(self.shown(), before)

    def test_a_directory_over_the_limit_changes_nothing(self):
        before = self.shown()
        path = self.file("large.toml", before + "[[establishment]]\n" * 4096)
        said = self.nodes.vigie("directory", "apply", path, code=78)
        self.assertIn("allowed: up to 4096 tables [[establishment]]", said)
        self.assertEqual(self.shown(), before)

    def test_of_several_at_once_each_knows_whether_his_was_done(self):
        before, version, said = self.shown(), self.version(), {}

        def apply(minutes):
            path = self.file(f"at-once-{minutes}.toml",
                             before.replace('bundle = "30 min"', f'bundle = "{minutes} min"'))
            try:
                said[minutes] = self.nodes.vigie("directory", "apply", path)
            except RuntimeError as refused:
                said[minutes] = str(refused)
        together = [threading.Thread(target=apply, args=(minutes,)) for minutes in range(1, 7)]
        for one in together:
            one.start()
        for one in together:
            one.join()
        done = {minutes: re.search(r"directory version (\d+) applied", text)
                for minutes, text in said.items()}
        versions = sorted(int(found.group(1)) for found in done.values() if found)
        self.assertEqual(versions, list(range(version + 1, self.version() + 1)))
        for minutes, found in done.items():
            if not found:
                self.assertIn("ended with 75: ", said[minutes])
                self.assertIn("the directory changed to version", said[minutes])
        self.nodes.vigie("directory", "apply", self.file("before.toml", before))

    def test_only_an_administrator_applies(self):
        before = self.shown()
        path = self.file("mine.toml", self.slower(before))
        reader = next(name for name in os.listdir(self.nodes.path("people"))
                      if name.startswith("101-") and name.endswith(".toml"))
        reader = ["-C", self.nodes.path("people", reader)]
        self.nodes.vigie(*reader, "directory", "show", config=None)
        self.nodes.vigie(*reader, "directory", "apply", path, config=None, code=77)
        self.assertEqual(self.shown(), before)


class Keys(demo.Case):
    VIEWER = 'viewer = "https://pacs.example/view?study={study}"'
    READER = "lecteur neuro Lyon"

    def setUp(self):
        self.nodes = self.federation("lyon")
        path = self.nodes.path("directory.toml")
        with open(path, encoding="utf-8") as file:
            text = file.read()
        with open(path, "w", encoding="utf-8") as file:
            file.write(text.replace('"ch-gap"\ndisplay', f'"ch-gap"\n{self.VIEWER}\ndisplay', 1))
        self.nodes.start()
        demo.wait_until("the directory",
                        lambda: self.VIEWER in self.nodes.vigie("directory", "show", code=None))

    def day(self, days):
        return (datetime.date.today() + datetime.timedelta(days)).isoformat()

    def drawn(self):
        """A reader's client file with a key that nobody has confirmed, and the line of its public half."""
        folder = self.nodes.path("people")
        (name,) = [name for name in os.listdir(folder) if name.startswith("101-") and name.endswith(".toml")]
        with open(os.path.join(folder, name), encoding="utf-8") as file:
            text = file.read()
        key, client = self.nodes.path("drawn.key"), os.path.join(folder, "drawn.toml")
        line = self.nodes.vigie("key", "new", key, config=None).splitlines()[0]
        with open(client, "w", encoding="utf-8") as file:
            file.write(re.sub(r'(?m)^key_file = .*$', f'key_file = "{key}"', text))
        return client, line

    def test_a_key_is_confirmed_for_a_time_and_taken_back(self):
        client, line = self.drawn()
        confirm = ("key", "confirm", self.READER, line, "--from", self.day(-9), "--until")

        def asks(code):
            return self.nodes.vigie("-C", client, "--patience", "2", "exams", config=None, code=code)
        asks(69)
        (row,) = self.nodes.rows(*confirm, self.day(9))
        self.assertEqual((row["person"], row["until"], row["applied"]), (self.READER, self.day(9), True))
        asks(0)
        self.assertIn("nothing changes", self.nodes.vigie(*confirm, self.day(9)))
        said = self.nodes.vigie(*confirm, self.day(-1))
        changed = f"~ key {row['id']} {self.READER}: until {self.day(9)} -> {self.day(-1)}\n"
        self.assertIn(changed, said)
        with self.assertRaisesRegex(RuntimeError, "with 69: (.|\n)*this key was revoked or has expired"):
            asks(0)
        self.nodes.vigie("key", "confirm", "101", line)
        asks(0)
        self.nodes.vigie("key", "revoke", str(row["id"]))
        asks(69)
        self.assertIn("nothing changes", self.nodes.vigie("key", "revoke", line))
        self.nodes.vigie(*confirm, self.day(9), code=65)

    def test_the_last_administrator_stays(self):
        shown = self.nodes.vigie("directory", "show")
        admin = re.search(r'name = "([^"]+)"\n(?:rpps.*\n)?roles = \[.*"administrator"', shown).group(1)
        keys = re.findall(rf'id = (\d+)\nkey = "(.*)"\nperson = "{admin}"', shown)
        self.assertEqual(len(keys), 1)
        self.nodes.vigie("key", "revoke", keys[0][0], code=65)
        self.nodes.vigie("key", "confirm", admin, f'public = "{keys[0][1]}"', code=65)
        self.assertEqual(self.nodes.vigie("directory", "show"), shown)

    def test_who_confirms_at_once_with_others_is_not_lost(self):
        lines = []
        for i in range(4):
            said = self.nodes.vigie("key", "new", self.nodes.path(f"{i}.key"), config=None)
            lines.append(said.splitlines()[0])
        together = [threading.Thread(target=self.nodes.vigie, args=("key", "confirm", "101", line))
                    for line in lines]
        for one in together:
            one.start()
        for one in together:
            one.join()
        shown = self.nodes.vigie("directory", "show")
        for line in lines:
            self.assertIn(line.removeprefix("public = "), shown)


class NationalDirectory(demo.Case):
    def national(self):
        """1,000 hospitals, and 10,000 people with keys."""
        rows = []
        for i in range(1000):
            rows.append(f'[[establishment]]\nid = {500 + i}\nname = "ch-{i}"\nlegal_entity = "ch-gap"\n'
                        'doors = ["lyon"]\n')
        for i in range(10000):
            rows.append(f'[[person]]\nid = {9000 + i}\nname = "urgentiste {i:04}"\nroles = ["requester"]\n'
                        f'establishment = "ch-{i % 1000}"\n'
                        f'[[key]]\nid = {9000 + i}\nkey = "{os.urandom(32).hex()}"\n'
                        f'person = "urgentiste {i:04}"\n')
        return "\n" + "".join(rows)

    def feeds(self, count, port):
        """One port for all, each on a loopback address of its own."""
        return "".join(f'\n[[feed]]\nname = "ch-{i}-ris"\nestablishments = ["ch-{i}"]\n'
                       f'listen = "127.1.{i // 250}.{1 + i % 250}:{port}"\n' for i in range(count))

    # domain N2
    def test_the_promised_sizes_work_on_real_nodes(self):
        nodes = self.federation("lyon", "bordeaux", "marseille")
        port = nodes.port("lyon", "ch-gap-ris")
        nodes.write("lyon", nodes.text("lyon") + self.feeds(1000, port))
        nodes.start()
        path = Path(nodes.path("national.toml"))
        path.write_text(Path(nodes.path("directory.toml")).read_text("utf-8") + self.national(), "utf-8")
        (done,) = nodes.rows("directory", "apply", str(path), patience=240)
        self.assertEqual((done["applied"], len(done["added"])), (True, 21000))
        nodes.catch_up()
        with socket.create_connection(("127.1.3.250", port), 30) as hospital:
            self.assertIn(b"MSA|AA|", mllp.exchange(hospital, messages.order("N1", msh={4: "CH"})))

        line = nodes.vigie("key", "new", nodes.path("new.key"), config=None).splitlines()[0]
        (key,) = nodes.rows("key", "confirm", "18999", line)
        self.assertEqual((key["id"], key["person"]), (19000, "urgentiste 9999"))
        nodes.catch_up()
        self.assertIn("command=change_key", nodes.log("marseille"))

        nodes.stop("marseille")
        nodes.start("marseille")
        nodes.catch_up()
        shown = nodes.ask("directory", "show", config=nodes.only("marseille"))
        self.assertEqual(shown["version"], key["version"])
        self.assertGreater(shown["keys"], 10000)
        backup = nodes.ask("backup", nodes.path("marseille"), nodes.path("backup"),
                           "--to", nodes.path("new.key"), config=None)
        self.assertGreater(backup["bytes"], shown["bytes"])


class Centres(demo.Case):
    def test_a_centre_moves_to_an_ipv6_address_and_a_founding_learner_is_promoted(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("this machine has no IPv6 loopback")
        nodes = demo.Nodes("lyon", "brest", more=("--learner", "brest"))
        self.addCleanup(nodes.end)
        nodes.start()
        peers, clients = (nodes.port("brest", key) for key in ("peer_listen", "client_listen"))
        nodes.vigie("site", "move", f"brest=[::1]:{peers}")
        nodes.stop("brest")
        nodes.edit("brest/site.toml", (r'(peer|client)_listen = "127.0.0.1', r'\1_listen = "[::1]'))
        nodes.edit("client.toml", (f"127.0.0.1:{clients}", f"[::1]:{clients}"))
        nodes.start("brest")
        (promoted,) = nodes.rows("site", "promote", "brest", "--wait", "40")
        self.assertEqual(promoted["member"], "voter")
        client = shutil.copy(nodes.only("brest"), nodes.folder)  # submit reads directory.toml beside it
        nodes.vigie("submit", "-e", "ch-gap", "-o", "V6", config=client)

    def test_the_site_files_of_nine_centres_pass_the_check(self):
        sites = "lyon bordeaux marseille rennes dijon clermont etienne brest reunion".split()
        nodes = demo.Nodes(*sites, more=("--learner", "brest", "--overseas", "reunion"))
        self.addCleanup(nodes.end)
        roles = [nodes.toml(site, "site.toml")["role"] for site in sites]
        self.assertEqual(roles, ["voter"] * 7 + ["learner"] * 2)
        self.assertEqual(nodes.toml("reunion", "site.toml")["profile"], "wan")
        overseas = [one["name"] for one in nodes.toml("directory.toml")["establishment"]
                    if one["calendar"] == "reunion"]
        self.assertEqual(overseas, ["hopital-run"])
        self.assertNotIn("warning", nodes.vigie("directory", "check", nodes.path("directory.toml")))
        sample = Path(shutil.copytree(SAMPLES / "federation-9", nodes.path("sample")))
        nodes.vigie("key", "new", str(sample / "reunion.key"), config=None)
        for settings in (nodes.settings("reunion"), str(sample / "reunion.toml")):
            checked = subprocess.run([nodes.program("vigied"), "--check", settings], capture_output=True,
                                     text=True, timeout=30, check=False)
            self.assertEqual((checked.returncode, checked.stderr), (0, ""))


if __name__ == "__main__":
    demo.main()
