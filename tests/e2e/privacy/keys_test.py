"""Keys of a live federation: a centre's and a person's are changed for others, and one is revoked."""
import os
import re
import subprocess
import time
from pathlib import Path

import pytest

from federation import wait_until
from support.case import EndToEnd
from support.nodes import Nodes

pytestmark = pytest.mark.waits

SITES = ("lyon", "bordeaux", "marseille")
REVOKED_S_MAX = 10  # checked only with VIGIE_TIMED=1, which ops/check latency sets


class Keys(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.nodes = Nodes(*SITES)
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()

    @classmethod
    def status(cls):
        return cls.nodes.status() or {"sites": [{"level": 0}]}

    def generate_key(self, name):
        """A new key: its file, and its public half."""
        path = self.nodes.path(name)
        return path, self.nodes.rows("key", "new", path, config=None)[0]["public"]

    def output_of(self, *words):
        """What somebody reads who looks at a terminal: both outputs."""
        ran = subprocess.run([self.nodes.program("vigie"), *words], capture_output=True, text=True,
                             stdin=subprocess.DEVNULL, timeout=60, check=True)
        return ran.stdout + ran.stderr

    def test_a_centre_changes_its_key_and_keeps_its_vote(self):
        nodes, client = self.nodes, self.nodes.path("client.toml")
        path, public = self.generate_key("marseille.key")
        desk = self.desk(nodes, "watch")
        before = next(row for row in self.status()["sites"] if row["site"] == "marseille")
        (row,) = nodes.rows("key", "rotate", public, "--of", "marseille")
        old = str(row["id"])
        self.assertEqual((row["next"], row["until"]), (public, ""))
        with self.assertRaisesRegex(RuntimeError, "with 75: .*marseille still runs with key " + old):
            nodes.vigie("key", "revoke", old)
        nodes.stop("marseille")
        nodes.edit("marseille/site.toml", (r'(?m)^key_file = "[^"]*"', f'key_file = "{path}"'))
        nodes.start("marseille")
        # It counts: with it and one other there is a majority.
        nodes.stop("bordeaux")
        nodes.vigie("submit", "-e", "mesa-xyz", "-o", "K1", patience=30)
        nodes.start("bordeaux")
        (row,) = nodes.rows("key", "revoke", old)
        self.assertTrue(row["revoked"])
        nodes.vigie("key", "revoke", public, "--now", code=65)  # the only one
        after = next(row for row in self.status()["sites"] if row["site"] == "marseille")
        for key in ("id", "member", "wanted", "voter"):
            self.assertEqual(after[key], before[key], key)
        wait_until("equal digests", lambda: len({
            (row["applied_index"], row["digest"]) for row in self.status()["sites"]}) == 1)
        self.assertIsNone(desk.process.poll(), "who watches goes on")
        # Who comes with the file of before learns it from another centre, and is told the line.
        output = self.output_of("-C", client, "status")
        self.assertIn(f'marseille has a new key. Update {client}, [[centre]] marseille:\n'
                      f'  key = "{public}"', output)
        # Follow that advice in every client file, so that other tests can connect to Marseille.
        retired = next(one["key"] for one in nodes.toml(client)["centre"] if one["site"] == "marseille")
        for file in (client, *Path(nodes.path("people")).glob("*.toml")):
            Path(file).write_text(Path(file).read_text("utf-8").replace(retired, public), "utf-8")

    def test_a_revoked_user_is_notified_at_every_centre(self):
        nodes = self.nodes
        desks = []
        for number, site in zip((101, 104, 107), SITES):
            desk = self.desk(nodes, "read", "--person", str(number))
            desk.hears("connected", site=site)
            desks.append((number, site, desk))
        shown = nodes.vigie("directory", "show")
        for number, site, desk in desks:
            name = re.search(rf'id = {number}\nname = "(.*)"', shown).group(1)
            key = re.search(rf'id = (\d+)\nkey = ".*"\nperson = "{name}"', shown).group(1)
            nodes.vigie("key", "revoke", key)
            begun = time.monotonic()
            lost = desk.hears("disconnected", site=site)
            took = time.monotonic() - begun
            if os.environ.get("VIGIE_TIMED"):
                print(f"revocation at {site}: {took * 1000:.0f} ms")
                self.assertLess(took, REVOKED_S_MAX)
            self.assertIn("revoked", lost["why"])
            wait_until("its end", lambda d=desk: d.process.poll() is not None)
            self.assertEqual(desk.process.returncode, 77)
            self.assertIn(f"key_turned_away site={site} key={key}", nodes.log(site))
            nodes.catch_up()
            nodes.vigie("-C", nodes.person(number), "--patience", "2", "exams", config=None, code=69)
            wait_until("the refusal in the log", lambda s=site, k=key: re.search(
                rf"key_refused site={s} door=client .* key={k} .* why=revoked", nodes.log(s)))

    @pytest.mark.short
    def test_a_person_changes_their_own_key(self):
        mine = self.nodes.person(105)
        path, public = self.generate_key("mine.key")
        (row,) = self.nodes.rows("-C", mine, "key", "rotate", public, config=None)
        self.assertTrue(row["until"])
        with open(mine, encoding="utf-8") as file:
            text = file.read()
        renewed = mine.replace("105-", "new-")
        with open(renewed, "w", encoding="utf-8") as file:
            file.write(re.sub(r'(?m)^key_file = .*$', f'key_file = "{path}"', text))
        for client in (mine, renewed):
            self.nodes.vigie("-C", client, "exams", config=None)
        another = self.generate_key("another.key")[1]
        self.nodes.vigie("-C", mine, "key", "rotate", another, config=None, code=65)  # one a day
        self.nodes.vigie("-C", mine, "key", "rotate", another, "--of", "lyon", config=None, code=77)
        ends = self.nodes.metric("lyon", 'vigie_key_expiry_timestamp_seconds{site="lyon",role="reader"}')
        self.assertEqual(ends, 0, "who has the next key is not without one")
