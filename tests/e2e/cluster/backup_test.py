"""What ops/docs/runbook-backup.md promises, on real nodes: after the loss of all centres a backup goes on,
after the loss of a majority its survivor, and who is lost comes back only with an empty folder."""
import os
import re
import shutil
import subprocess
import time
import uuid
from pathlib import Path

import pytest

from federation import kill, wait_until
from hospitals import messages, mllp
from support.case import EndToEnd
from support.programs import ROOT

pytestmark = [pytest.mark.waits, pytest.mark.represented_by("e2e/erasure")]

RELEASED = ROOT / "tests/released/backup-cd5ae5e"


class Case(EndToEnd):
    def data(self, site):
        return self.nodes.path(site, "data")

    def lose(self, site):
        """Its machine burns."""
        kill(self.nodes.running.pop(site))
        shutil.rmtree(self.data(site))
        os.remove(self.data(site) + ".guard")

    def refuse(self, code, *words):
        """@return What the command prints on standard error; `code` may be 0."""
        ran = subprocess.run([self.nodes.program("vigie"), *words], capture_output=True, text=True,
                             stdin=subprocess.DEVNULL, timeout=60, check=False)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran.stderr


class Backup(Case):
    def setUp(self):
        self.nodes = self.federation("lyon", "bordeaux", "marseille")
        self.nodes.start()
        for number in range(5):
            self.nodes.vigie("submit", "-e", "mesa-xyz", "-o", f"B{number}")
        self.nodes.catch_up()

    def exams(self):
        return sorted(exam["exam"] for exam in self.nodes.ask("exams")["exams"])

    def row(self, site):
        return next(row for row in self.nodes.status()["sites"] if row["site"] == site)

    def public(self, key_file):
        return self.nodes.ask("key", "show", key_file, config=None)["public"]

    def submit(self, order):
        """@return The exam's number."""
        return self.nodes.ask("submit", "-e", "mesa-xyz", "-o", order)["exam"]

    def comes_back(self, site):
        """As runbook-rejoin.md has it, but for the order, which `recover` gave."""
        self.nodes.spawn(site)
        self.nodes.vigie("site", "promote", site, "--wait", "50")
        self.assertEqual(self.row(site)["member"], "voter")

    def test_a_path_of_40_characters_is_not_taken_for_a_key(self):
        nodes = self.nodes
        folder = f"/tmp/vigie-{uuid.uuid4().hex[:16]}/"  # only characters that a key can have
        os.mkdir(folder)
        self.addCleanup(shutil.rmtree, folder)
        key, missing, file = folder.ljust(40, "k"), folder.ljust(40, "m"), nodes.path("made")
        nodes.vigie("key", "new", key, config=None)
        self.refuse(65, "backup", nodes.path("lyon"), file, "--to", missing)
        nodes.vigie("backup", nodes.path("lyon"), file, "--to", key, config=None)
        nodes.vigie("restore", file, nodes.path("restored"), "--key", key, config=None)

    def test_all_centres_are_lost_and_a_backup_goes_on(self):
        nodes, exams = self.nodes, self.exams()
        self.assertEqual(len(exams), 5)
        key, other, file = nodes.path("safe.key"), nodes.path("other.key"), nodes.path("lyon.backup")
        nodes.vigie("key", "new", key, config=None)
        nodes.vigie("key", "new", other, config=None)
        metric = "vigie_storage_last_backup_timestamp_seconds"
        self.assertEqual(nodes.metric("lyon", metric), 0)
        made = nodes.ask("backup", nodes.path("lyon"), file, "--to", key, config=None)
        self.assertAlmostEqual(nodes.metric("lyon", metric), time.time(), delta=60)
        size = shutil.disk_usage(file).total
        wait_until("its disk", lambda: nodes.metric("lyon", "vigie_storage_backup_size_bytes") == size)
        self.assertEqual((made["site"], made["bytes"]), ("lyon", os.path.getsize(file)))
        self.assertEqual(os.stat(file).st_mode & 0o777, 0o600)
        self.refuse(73, "backup", nodes.path("lyon"), file, "--to", key)
        for site in nodes.sites:
            self.lose(site)
        data, whole = self.data("lyon"), Path(file).read_bytes()
        restore = ("restore", file, data, "--for", nodes.settings("lyon"), "--key")
        self.assertIn("another key", self.refuse(77, *restore, other))
        half = len(whole) // 2
        changed = whole[:half] + bytes([whole[half] ^ 1]) + whole[half + 1:]
        for damaged in (whole[:-1], whole[:half], changed, b"", whole + b"!"):
            Path(file).write_bytes(damaged)
            self.refuse(65, *restore, key)
        Path(file).write_bytes(whole)
        text = nodes.text("lyon")
        nodes.write("lyon", text.replace('federation = "', 'federation = "x'))
        self.assertIn("of federation", self.refuse(78, *restore, key))
        nodes.write("lyon", text)
        self.assertEqual({name for name in os.listdir(nodes.path("lyon")) if name.startswith("data")},
                         {"data.audit", "data.backup"})
        restored = nodes.ask(*restore, key, config=None)
        self.assertEqual((restored["index"], restored["signer"], restored["signer_verified"]),
                         (made["index"], self.public(nodes.path("lyon", "node.key")), True))
        self.refuse(73, *restore, key)
        nodes.spawn("lyon")  # a copy is no node
        wait_until("its own word", lambda: "may be a copy or a backup" in nodes.log("lyon"))
        nodes.stop("lyon")
        plan = nodes.ask("recover", data, "--dry-run", config=None)
        self.assertEqual(plan["lost"], ["bordeaux", "marseille"])
        self.assertIn(f"up to index {made['index']},", plan["losses"])
        nodes.vigie("recover", data, "--lost", "bordeaux", "--lost", "marseille", config=None)
        nodes.start("lyon")
        wait_until(f"the exams {exams}", lambda: self.exams() == exams)
        self.assertRegex(nodes.vigie("incidents"), "RESEND ch-gap: .* marseille .* to the recovery")
        nodes.vigie("submit", "-e", "mesa-xyz", "-o", "AFTER")
        self.comes_back("bordeaux")

    def test_an_announced_ultrasound_is_backed_up_and_restored(self):
        nodes, key = self.nodes, self.nodes.path("safe.key")
        status = messages.order("US1", control="SC", orc={5: "IP"},
                                obr={4: "^Echographie", 18: "A1", 24: "US"})
        self.assertIn(b"MSA|AA|", mllp.send_to(nodes.port("lyon", "ch-gap-ris"), status))
        nodes.stop("lyon")
        nodes.vigie("key", "new", key, config=None)
        nodes.vigie("journal", "verify", self.data("lyon"), config=None)
        nodes.vigie("backup", self.data("lyon"), nodes.path("backup"), "--to", key, config=None)
        nodes.vigie("restore", nodes.path("backup"), nodes.path("restored"), "--key", key, config=None)
        original, restored = (nodes.ask("journal", "replay", folder, config=None)
                              for folder in (self.data("lyon"), nodes.path("restored")))
        self.assertEqual((restored["digest"], restored["exams"]["HELD"]), (original["digest"], 1))

    def rotate_lyons_key(self):
        """As runbook-keys.md. @return The file of the old key."""
        nodes = self.nodes
        key, old, new = (nodes.path("lyon", name + ".key") for name in ("node", "old", "new"))
        nodes.vigie("key", "new", new, config=None)
        nodes.vigie("key", "rotate", new, "--of", "lyon")
        nodes.catch_up()
        nodes.stop("lyon")
        os.rename(key, old)
        shutil.copy(new, key)
        was, now = self.public(old), self.public(new)
        for path in Path(nodes.folder).rglob("*.toml"):
            path.write_text(path.read_text("utf-8").replace(was, now), "utf-8")
        nodes.start("lyon")
        nodes.vigie("key", "revoke", old, "--now")
        nodes.catch_up()
        return old

    def test_a_restore_works_across_a_key_rotation_and_repeats_no_exam_number(self):
        nodes, data, key = self.nodes, self.data("lyon"), self.nodes.path("lyon", "node.key")
        safe, before, after = nodes.path("safe.key"), nodes.path("before.backup"), nodes.path("after.backup")
        nodes.vigie("key", "new", safe, config=None)
        nodes.vigie("backup", data, before, "--to", safe, config=None)
        old, new = self.rotate_lyons_key(), nodes.path("lyon", "new.key")
        nodes.vigie("backup", data, after, "--to", safe, config=None)
        issued = {*self.exams(), self.submit("LOST")}
        for site in nodes.sites:
            self.lose(site)
        into_lyon = (data, "--key", safe, "--for", nodes.settings("lyon"))
        recover = ("recover", data, "--lost", "bordeaux", "--lost", "marseille")
        # Settings from before the rotation, and a backup from after it.
        shutil.copy(old, key)
        self.assertIn("unknown key", self.refuse(77, "restore", after, *into_lyon))
        self.refuse(0, "restore", after, *into_lyon, "--signer", new)
        self.assertIn("revoked", self.refuse(78, *recover))
        shutil.copy(new, key)
        self.refuse(0, *recover)
        nodes.start("lyon")
        self.assertNotIn(first := self.submit("FIRST"), issued)
        self.lose("lyon")
        # Settings from after the rotation, and a backup from before it.
        self.refuse(0, "restore", before, *into_lyon, "--signer", old)
        self.assertIn("does not know the key", self.refuse(0, *recover))
        nodes.start("lyon")
        self.assertNotIn(self.submit("SECOND"), {*issued, first})
        self.comes_back("bordeaux")

    def test_a_lone_survivor_goes_on_and_is_joined_by_the_others(self):
        nodes, exams = self.nodes, self.exams()
        kill(nodes.running.pop("bordeaux"))
        old = nodes.path("old")
        shutil.copytree(self.data("bordeaux"), old)
        shutil.copy(self.data("bordeaux") + ".guard", old + ".guard")
        nodes.vigie("submit", "-e", "mesa-xyz", "-o", "LATER")
        nodes.catch_up()
        exams = self.exams()
        shutil.rmtree(self.data("bordeaux"))
        os.remove(self.data("bordeaux") + ".guard")
        self.lose("marseille")
        self.refuse(73, "recover", nodes.path("lyon"), "--lost", "bordeaux", "--lost", "marseille")
        nodes.stop("lyon")
        output = self.refuse(65, "recover", nodes.path("lyon"), "--lost", "bordeaux")
        self.assertIn("6 exams", output)
        self.assertIn("nothing was changed", output)
        nodes.vigie("recover", nodes.path("lyon"), "--lost", "bordeaux", "--lost", "marseille", config=None)
        nodes.start("lyon")
        wait_until(f"the exams {exams}", lambda: self.exams() == exams)
        # The old folder of a lost centre: refused, and it says so itself.
        shutil.move(old, self.data("bordeaux"))
        shutil.move(old + ".guard", self.data("bordeaux") + ".guard")
        nodes.spawn("bordeaux")
        wait_until("its own word", lambda: "peer_of_another_generation" in nodes.log("bordeaux"))
        wait_until("lyon to miss it", lambda: self.row("bordeaux")["mode"] == "UNREACHABLE")
        nodes.stop("bordeaux")
        shutil.rmtree(self.data("bordeaux"))
        os.remove(self.data("bordeaux") + ".guard")
        self.comes_back("bordeaux")
        self.comes_back("marseille")
        # Three voters again: one more may go.
        nodes.stop("lyon")
        wait_until("a leader", lambda: (nodes.status() or {}).get("has_leader"))
        nodes.vigie("submit", "-e", "mesa-xyz", "-o", "LAST")
        nodes.catch_up()
        self.assertEqual(len(self.exams()), len(exams) + 1)


class ReleasedBackup(Case):
    def order(self, number):
        """Over MLLP, since the sample's client keys are not kept. @return The exam's number."""
        message, port = messages.order(number), self.nodes.port("lyon", "ch-gap-ris")

        def acknowledged():
            try:
                return re.search(rb"exam=(LYS-\w+) ", mllp.send_to(port, message, 20))
            except OSError:
                return None
        return wait_until(f"order {number} to be acknowledged", acknowledged)[1].decode()

    def test_it_restores_with_a_warning_and_twice_without_repeating_an_exam_number(self):
        nodes = self.nodes = self.federation("lyon")
        key = shutil.copy(RELEASED / "backup.key", nodes.folder)
        os.chmod(key, 0o600)
        restore = ("restore", RELEASED / "lyon.vigie-backup", self.data("lyon"), "--key", key,
                   "--for", nodes.settings("lyon"))
        self.assertIn("not signed", self.refuse(77, *restore, "--require-signature"))
        numbers = set()
        for order in ("7001", "7002"):
            self.assertIn("warning: the backup is not signed", self.refuse(0, *restore))
            self.assertEqual(nodes.ask("journal", "replay", self.data("lyon"), config=None)["digest"],
                             "0e8a88b542994b8b2c15c584f701dae3")
            self.refuse(0, "recover", self.data("lyon"))
            nodes.spawn("lyon")
            numbers.add(self.order(order))
            self.lose("lyon")
        self.assertEqual(len(numbers), 2)
        self.assertGreater(min(map(len, numbers)), len("LYS-0000"), "past the release's own numbers")
