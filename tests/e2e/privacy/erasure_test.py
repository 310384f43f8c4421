"""What ops/docs/runbook-erasure.md promises, on real nodes: after `vigie patient forget` no file of any
centre and no new backup holds the patient's name, and every other exam is still there."""
import json
import os
import shutil
import subprocess
import time
from pathlib import Path

import pytest

from federation import ASSISTANT, AUDITOR, kill, wait_until
from hospitals import messages
from support.case import EndToEnd
from support.hl7 import reports as guard
from support.nodes import Nodes
from support.stored_bytes import files_with

pytestmark = pytest.mark.waits

HOSPITAL, REASON = "ch-gap", ("--reason", "DPO-2026-014")
FIRST, ERASED, KEPT, FINDING = "QZPREMIER", "QZEFFACE", "QZGARDE", "QZNODULE"


class Case(guard.Guard):
    more = ()

    def federation(self, *sites):
        made = Nodes(*sites, more=self.more)
        self.addCleanup(made.end)
        made.set_rules(close_after="1 s")
        return made

    def order(self, number, patient, name, control="NW", born="19710305"):
        return self.send(messages.order(
            number, "OBX|1|NM|C^Creatinine^L||70|umol/L", control=control, procedure="TDM abdomen",
            pid={3: f"{patient}^^^CHGAP^PI", 5: f"{name}^Zoe^^^^^L", 7: born}))

    def cancelled(self, number, patient, name, **more):
        exam = self.order(number, patient, name, **more)
        self.order(number, patient, name, "CA", **more)
        return exam

    def signed(self, number, patient, name):
        exam = self.order(number, patient, name)
        reader = self.reading(exam)
        reader.type("signer " + FINDING)
        reader.hears("signed", guard.TIMEOUT, exam=exam)
        return exam

    def all_close(self):
        wait_until("every exam to close", lambda: "open" not in self.find("--all").values(), every=0.5)

    def patient(self, *words, code=0, typed="", config=None):
        """@return Standard output and standard error."""
        ran = subprocess.run([self.nodes.program("vigie"), "-C", config or self.nodes.person(AUDITOR),
                              "patient", *words], input=typed, capture_output=True, text=True, timeout=150,
                             check=False)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran.stdout + ran.stderr

    def find(self, *words):
        rows = json.loads(self.patient("find", HOSPITAL, *words, *REASON, "--json"))["exams"]
        return {row["exam"]: row["status"] for row in rows}

    def holders(self, site, *texts):
        """Its data, its audit trail and its log."""
        return files_with(self.nodes.path(site), *texts)

    def restored(self, name):
        """A new backup of lyon, restored into a folder of that name."""
        nodes, key = self.nodes, self.nodes.path(name + ".key")
        nodes.vigie("key", "new", key, config=None)
        nodes.vigie("backup", nodes.path("lyon"), nodes.path(name + ".backup"), "--to", key, config=None)
        nodes.vigie("restore", nodes.path(name + ".backup"), nodes.path(name), "--key", key, "--for",
                    nodes.settings("lyon"), config=None)
        return nodes.path(name)


class Federation(Case):
    sites = ("lyon", "bordeaux", "marseille", "brest")
    more = ("--learner", "brest")

    def test_no_file_keeps_the_name_on_a_learner_a_centre_that_was_away_or_after_kill_9(self):
        nodes = self.nodes
        nodes.edit("directory.toml", (r'roles = \["auditor"\]', rf'\g<0>\nestablishment = "{HOSPITAL}"'))
        nodes.start()
        self.cancelled("E1", "1001", FIRST)
        exams = [self.signed("E2", "1002", ERASED)]
        kept = self.cancelled("E3", "1003", KEPT)
        self.all_close()
        # This erasure also moves the other exams into compressed table files, in each index that exists.
        wait_until("an index on every node", lambda: all(
            os.path.isdir(nodes.path(site, "data", "search")) for site in self.sites))
        self.patient("forget", HOSPITAL, "1001", *REASON, "--yes")
        exams.append(self.cancelled("E4", "1002", ERASED))
        self.all_close()
        nodes.catch_up()
        for site in self.sites:
            self.assertEqual(self.holders(site, FIRST), [], site)
            before = " ".join(self.holders(site, ERASED))
            for place in (r"data/\d+\.sst", r"data/log-", r"data/search/"):
                self.assertRegex(before, place, site)
            self.assertTrue(self.holders(site, FINDING), site)
        self.assertTrue(files_with(self.restored("before"), ERASED))

        kill(nodes.running.pop("marseille"))
        wait_until("a leader", lambda: nodes.vigie("submit", "-e", "mesa-xyz", "-o", "L1", code=None))
        exams.append(self.cancelled("E5", "1002", ERASED))
        wait_until("three closed exams", lambda: self.find("1002") == dict.fromkeys(exams, "closed"),
                   every=0.5)
        output = self.patient("forget", HOSPITAL, "1002", *REASON, "--wait", "0", typed="3\n", code=75)
        self.assertIn("3 exams erased", output)
        kill(*(nodes.running.pop(site) for site in ("lyon", "bordeaux", "brest")))
        nodes.start("lyon", "bordeaux", "brest")

        def pending():
            output = nodes.vigie("patient", "status", "--json", code=None)
            return output and [row["site"] for row in json.loads(output)["sites"] if not row["complete"]]
        wait_until("all but marseille", lambda: pending() == ["marseille"], 60, every=0.5)
        self.assertRegex(self.patient("status", code=75), "marseille: pending")
        self.assertTrue(self.holders("marseille", ERASED))
        nodes.spawn("marseille")
        self.patient("status", "--wait", "60")

        self.assertEqual(self.find("--all"), {**dict.fromkeys(self.find("--all"), "erased"), kept: "closed"})
        self.assertNotIn(ERASED, nodes.vigie("exam", exams[0], "--json", code=65))
        self.assertIn(KEPT, nodes.vigie("exam", kept, "--json"))
        after = self.restored("after")
        self.assertEqual(files_with(after, ERASED, FINDING), [])
        self.assertTrue(files_with(after, KEPT))
        wait_until("equal digests", lambda: len({row["digest"] for row in nodes.status()["sites"]}) == 1)
        kill(*(nodes.running.pop(site) for site in self.sites))
        for site in self.sites:
            self.assertEqual(self.holders(site, ERASED, FINDING), [], site)
            self.assertTrue(self.holders(site, KEPT), site)
            verified = nodes.ask("journal", "verify", nodes.path(site), config=None)
            self.assertEqual((verified["archived"], verified["erased"], verified["differing"]), (5, 4, 0))
        subprocess.run([nodes.program("vigie-journal-dump"), nodes.path("marseille", "data")], check=True,
                       stdout=subprocess.DEVNULL)


class Commands(Case):
    def test_a_hospitals_auditor_is_told_to_repeat_an_erasure_after_a_restart(self):
        nodes, words = self.nodes, ("forget", HOSPITAL, "3001", *REASON)
        nodes.edit("directory.toml", (r'roles = \["auditor"\]', rf'\g<0>\nestablishment = "{HOSPITAL}"'))
        nodes.start()
        self.cancelled("R1", "3001", ERASED)
        self.all_close()
        with subprocess.Popen([nodes.program("vigie"), "-C", nodes.person(AUDITOR), "patient", *words],
                              stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as asking:
            self.assertTrue(any("cannot be undone" in line for line in asking.stderr))
            kill(nodes.running.pop("lyon"))
            nodes.start()
            _, refusal = asking.communicate("1\n", guard.TIMEOUT)
        self.assertIn("1 exam erased", self.patient(*words, typed="1\n"))
        self.assertIn("Run this again", refusal)

    @pytest.mark.short
    def test_find_export_the_refusals_a_leaving_hospital_and_a_restore(self):
        nodes, file = self.nodes, self.nodes.path("export")
        nodes.start()
        read = self.signed("C1", "2001", ERASED)
        one, other = self.cancelled("C2", "2002", KEPT), self.cancelled("C3", "2002", FIRST, born="20150101")
        self.all_close()
        still_open = self.order("C4", "2001", ERASED)
        self.assertEqual(self.find("2001"), {read: "closed", still_open: "open"})
        for config in (nodes.person(ASSISTANT), nodes.path("client.toml")):
            self.assertIn("only an auditor",
                          self.patient("find", HOSPITAL, "2001", *REASON, code=77, config=config))
        for selection in (("2001",), ("--all",)):
            self.assertIn(f"{still_open} is still open",
                          self.patient("forget", HOSPITAL, *selection, *REASON, "--yes", code=65))
        self.assertIn("different people", self.patient("forget", HOSPITAL, "2002", *REASON, "--yes", code=65))
        self.assertIn("different people", self.patient("export", HOSPITAL, "2002", *REASON, "--to", file,
                                                       code=65))
        self.assertIn("--all", self.patient("forget", HOSPITAL, "", *REASON, "--yes", code=65))
        self.patient("forget", HOSPITAL, "9999", *REASON, "--yes", code=66)
        for typed in ("", "yes\n"):
            self.assertRegex(self.patient("forget", HOSPITAL, "--exam", one, *REASON, typed=typed, code=65),
                             rf"(?s){one}.*{KEPT}.*not confirmed")
        self.assertIn("Nothing has been erased", self.patient("status"))

        self.patient("export", HOSPITAL, "2001", *REASON, "--to", file + ".txt", "--text")
        self.assertRegex(Path(file + ".txt").read_text("utf-8"),
                         f"(?s){ERASED} Zoe.*patient : 2001.*{FINDING}")
        self.order("C4", "2001", ERASED, "CA")
        self.all_close()
        self.patient("export", HOSPITAL, "--all", *REASON, "--to", file)
        self.patient("export", HOSPITAL, "--all", *REASON, "--to", file, code=73)
        self.assertEqual(os.stat(file).st_mode & 0o777, 0o600)
        rows = {row["exam"]: row for row in map(json.loads, Path(file).read_text("utf-8").splitlines())}
        self.assertEqual(set(rows), {read, one, other, still_open})
        self.assertIn(FINDING, rows[read]["reports"][0]["text"])
        trail = "".join(path.read_text("utf-8") for path in Path(nodes.path("lyon", "data.audit")).iterdir())
        for what in ("patient_find", "patient_export"):
            self.assertRegex(trail, f"{what}.*DPO-2026-014")

        earlier = self.restored("earlier")
        self.patient("forget", HOSPITAL, "--all", *REASON, typed="4\n")
        self.assertEqual(self.holders("lyon", ERASED, KEPT, FIRST, FINDING), [])

        kill(nodes.running.pop("lyon"))
        data = nodes.path("lyon", "data")
        shutil.rmtree(data)
        os.remove(data + ".guard")
        os.rename(earlier, data)
        nodes.vigie("recover", data, config=None)
        nodes.start()
        self.assertEqual(self.find("--exam", read), {read: "closed"})
        self.patient("forget", HOSPITAL, "--exam", read, "--exam", still_open, *REASON, "--yes")
        self.assertEqual(self.holders("lyon", ERASED, FINDING), [])
        self.assertTrue(self.holders("lyon", KEPT))


class Drafts(EndToEnd):
    def test_any_subcommand_removes_the_terminal_drafts_that_are_a_week_old(self):
        nodes = self.federation("lyon")
        folder, old = Path(nodes.path("state", "vigie")), int(time.time()) - 8 * 86400
        folder.mkdir(parents=True)
        (folder / "a.texts.json").write_text(json.dumps(
            {"A": {"text": ERASED, "at": old}, "B": {"text": KEPT, "at": old + 2 * 86400}}), "utf-8")
        for name in ("b.texts.json", "b.texts.json.x1y2z3"):
            (folder / name).write_text(json.dumps({"C": {"text": ERASED}}), "utf-8")
            os.utime(folder / name, (old, old))
        subprocess.run([nodes.program("vigie"), "--version"], check=True, stdout=subprocess.DEVNULL,
                       env={**os.environ, "XDG_STATE_HOME": str(folder.parent)})
        self.assertEqual((files_with(folder, ERASED), files_with(folder, KEPT)), ([], ["a.texts.json"]))
