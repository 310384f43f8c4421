"""The audit trail on real nodes: every showing of a marked patient has a line, also on a centre that is cut
off and after kill -9; no line has the name; an edited or rewritten file is named."""
import csv
import hashlib
import io
import json
import os
import re
import shutil
import socket
import subprocess
import uuid
from pathlib import Path

import pytest

from federation import ASSISTANT, AUDITOR, kill, wait_until
from federation.board import Board, Refused
from support.hl7.reports import TIMEOUT, Guard, order

pytestmark = pytest.mark.waits

NAME = "ZQXMARK^Anaïs"
STRANGER = 102  # a reader who is offered nothing
OTHER_HOSPITAL, AGENCY = 502, 407


def chained(lines):
    """The same lines with new hashes, computed as ops/docs/audit.md describes."""
    previous = bytes(32)
    for line in lines:
        text = line[:line.rindex("|") + 1]
        previous = hashlib.blake2b(previous + text.encode(), digest_size=32).digest()
        yield text + previous.hex()


class Audited(Guard):
    def audit(self, *words, code=0, config=None):
        ran = subprocess.run([self.nodes.program("vigie"), "-C", config or self.nodes.person(AUDITOR),
                              "audit", *words], capture_output=True, text=True, timeout=TIMEOUT, check=False)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran

    def records(self, *words, code=0):
        return json.loads(self.audit("list", "--json", *words, code=code).stdout)["records"]

    def at(self, site, person):
        """The person's client file with this centre alone, and so without their post elsewhere."""
        path = Path(self.nodes.only(site, self.nodes.person(person)))
        head, mark, centre = path.read_text("utf-8").partition("[[centre]]")
        path.write_text(re.sub(r"(?m)^(site|post) = .*\n", "", head) + mark + centre, "utf-8")
        return str(path)

    def files(self, site):
        return sorted(Path(self.nodes.path(site, "data.audit")).glob("*.log"))

    def lines(self, site):
        return [line for file in self.files(site) for line in file.read_text("utf-8").splitlines()]

    def kill(self, *sites):
        kill(*(self.nodes.running.pop(site) for site in sites))


class ThreeCentres(Audited):
    sites = ("lyon", "bordeaux", "marseille")

    @pytest.mark.short
    def test_each_access_is_recorded_and_tampering_is_named(self):
        self.nodes.start()
        exam = self.send(order("A1", name=NAME))
        self.follows_the_exam(exam)
        self.exports(exam)
        self.records_when_cut_off_and_killed(exam)
        self.names_tampering()
        for site in self.sites:
            self.assertNotRegex("\n".join(self.lines(site)), "(?i)zqxmark|ana[iï]s|1971-?03-?05|05/03")

    def follows_the_exam(self, exam):
        reader = self.reading(exam)
        reader.type("signer Normal")
        self.hospital.about("A1")
        stranger = self.at("bordeaux", STRANGER)
        self.nodes.catch_up()
        self.assertNotIn("ZQXMARK", self.nodes.vigie("exam", "--json", exam, config=stranger, code=None))
        for _ in range(2):
            shown = self.nodes.vigie("exam", "--json", exam, "--reason",
                                     '=1+1 "avis" Anais zqxmark 05/03/1971', config=stranger)
            self.assertIn("ZQXMARK", shown)
        self.assertIn("ZQXMARK", self.nodes.vigie("search", "--name", "zqxmark",
                                                  config=self.at("marseille", ASSISTANT)))
        wait_until("the delivery's outcome", lambda: any(
            "|delivery|report|ok|" in line for site in self.sites for line in self.lines(site)), TIMEOUT)
        reader.end()

        records = self.records("--exam", exam)
        seen = {(r["kind"], r["what"], r["role"], r["outcome"]) for r in records}
        self.assertLessEqual({
            ("command", "submit", "node", "ok"), ("read", "card", "regulator", "ok"),
            ("command", "accept", "regulator", "ok"), ("read", "card", "reader", "ok"),
            ("command", "acquisition_complete", "technologist", "ok"), ("command", "sign", "reader", "ok"),
            ("delivery", "report", "node", "queued"), ("delivery", "report", "node", "ok"),
            ("read", "search", "assistant", "ok"), ("audit", "list", "auditor", "ok")}, seen)
        self.assertEqual([r["time"] for r in records], sorted(r["time"] for r in records))
        self.assertEqual([(r["centre"], r["exam"], r["outcome"], r["reason"])
                          for r in self.records("--person", str(STRANGER))],
                         [("bordeaux", exam, "reason_required", ""),
                          ("bordeaux", exam, "ok", '=1+1 "avis" *** *** ***')])
        signer = next(r for r in records if r["what"] == "sign")
        self.assertIn("attach", [r["kind"] for r in self.records("--person", signer["name"])])
        self.assertEqual(self.records("--order", "a1", "--limit", "3", "--page", "2"), records[3:6])
        for outsider in (OTHER_HOSPITAL, AGENCY):
            self.nodes.vigie("exam", exam, config=self.at("lyon", outsider), code=None)
            self.assertIn(("exam", exam), [(r["what"], r["exam"]) for r in
                                           self.records("--person", str(outsider)) if r["outcome"] != "ok"])

    def exports(self, exam):
        theirs = ("list", "--person", str(STRANGER), "--format")
        rows = list(csv.DictReader(io.StringIO(self.audit(*theirs, "csv").stdout)))
        self.assertEqual((rows[1]["exam"], rows[1]["reason"]), (exam, '\'=1+1 "avis" *** *** ***'))
        bundle = json.loads(self.audit(*theirs, "fhir").stdout)
        refused, shown = (entry["resource"] for entry in bundle["entry"])
        self.assertEqual((refused["outcome"], shown["outcome"], shown["action"]), ("4", "0", "R"))
        self.assertEqual(shown["agent"][0]["who"]["identifier"]["value"], str(STRANGER))
        self.assertEqual(shown["entity"][0]["what"]["identifier"]["value"], exam)
        self.assertEqual(shown["entity"][1]["what"]["type"], "Patient")
        self.assertEqual(bundle["entry"][1]["fullUrl"], uuid.UUID(shown["id"]).urn)
        self.assertNotRegex(self.audit("list", "--format", "fhir").stdout, r':(""|null|\[\]|\{\})')

    def records_when_cut_off_and_killed(self, exam):
        def commands():
            return [(r["centre"], r["sequence"]) for r in self.records()
                    if r["kind"] in ("command", "attach")]
        before = commands()
        self.kill("lyon", "marseille")
        wait_until("bordeaux to be cut off", lambda: not self.nodes.is_ready("bordeaux"), TIMEOUT)
        alone = self.audit("list", "--exam", exam, code=75)
        self.assertRegex(alone.stderr, "(?s)records of lyon are missing.*records of marseille are missing")
        self.assertIn("ZQXMARK", self.nodes.vigie("exam", "--json", exam, "--reason", "isolé",
                                                  config=self.at("bordeaux", STRANGER)))
        self.kill("bordeaux")
        self.nodes.start()
        self.assertEqual(self.records("--person", str(STRANGER))[-1]["reason"], "isolé")
        self.assertEqual(commands(), before, "the replayed log was recorded again")

    def names_tampering(self):
        last = len(self.lines("bordeaux"))
        checkpoint = max(n for n, line in enumerate(self.lines("bordeaux"), 1) if "|checkpoint|" in line)
        wait_until("bordeaux's checkpoint to be witnessed", lambda: any(
            f" sequence={checkpoint} " in line and "|site=2 " in line for line in self.lines("lyon")),
            TIMEOUT)
        verdicts = json.loads(self.audit("verify", "--json").stdout)["centres"]
        self.assertGreaterEqual(verdicts[1]["witnessed_through"], checkpoint)
        self.assertGreaterEqual(verdicts[1]["last"], last)

        self.nodes.stop("bordeaux")
        lines = self.lines("bordeaux")
        self.assertEqual(list(chained(lines)), lines)
        number = next(n for n, line in enumerate(lines, 1) if "isolé" in line)
        lines[number - 1] = lines[number - 1].replace(f"|{STRANGER}|", "|101|")
        self.write("bordeaux", lines)
        copy = "bordeaux=" + self.nodes.path("bordeaux", "data.audit")
        self.assertIn(f"line {number} does not match", self.audit("verify", "--files", copy, code=65).stdout)

        self.write("bordeaux", chained(lines))
        self.nodes.start("bordeaux")
        self.assertRegex(self.audit("verify", code=65).stdout,
                         r"lyon: intact.*\nbordeaux: NOT INTACT.*\n  the trail was rewritten between line")

    def write(self, site, lines):
        lines = iter(lines)
        for file in self.files(site):
            file.write_text("".join(next(lines) + "\n" for _ in file.read_bytes().splitlines()), "utf-8")


class OneCentre(Audited):
    def test_care_goes_on_while_the_trail_and_syslog_fail_and_both_catch_up(self):
        nodes = self.nodes
        nodes.write("lyon", nodes.text("lyon") + '\n[audit]\nsyslog = "log.socket"\nsyslog_rfc5424 = true\n')
        obstacle = Path(nodes.path("lyon", "data.audit"))
        obstacle.touch()
        nodes.start()
        exam = self.send(order("A1", name=NAME))
        self.assertIn("ZQXMARK", nodes.vigie("exam", "--json", exam))
        self.assertEqual(nodes.metric("lyon", "vigie_audit_failing"), 1)
        self.assertIn("records of lyon are missing", self.audit("list", code=75).stderr)
        obstacle.unlink()
        wait_until("the trail, and syslog's failure", lambda: (
            not nodes.metric("lyon", "vigie_audit_failing")
            and nodes.metric("lyon", "vigie_audit_syslog_failing")), TIMEOUT)
        self.assertEqual([r["what"] for r in self.records("--exam", exam)], ["submit", "exam", "list"])
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as daemon:
            daemon.bind(nodes.path("lyon", "log.socket"))
            daemon.settimeout(TIMEOUT)
            for line in self.lines("lyon"):
                _, time, kind, *_ = line.split("|")
                header = rf"^<110>1 {time} \S+ vigie-audit \d+ {kind} - \ufefflyon "
                self.assertRegex(daemon.recv(4096).decode(), header + re.escape(line) + "$")

        self.records_a_failed_login()
        self.refuses_bad_requests()
        self.goes_on_with_a_new_data_directory()

    def records_a_failed_login(self):
        nodes = self.nodes
        board = Board(nodes.start_board().address)

        def is_refused():
            try:
                board.ask("login", {"name": "zqxmark", "password": "not the password"})
            except Refused as refused:
                return refused.code == "wrong_password"
            return False
        wait_until("the board to refuse a login", is_refused, TIMEOUT)
        line = wait_until("its line", lambda: next(
            (line for line in self.lines("lyon") if "|login|login|" in line), None), TIMEOUT)
        self.assertIn("address=127.0.0.1", line)
        self.assertNotRegex(line, r"\|ok\||zqxmark")
        nodes.stop("board-lyon")

    def refuses_bad_requests(self):
        for subcommand in ("list", "verify"):
            self.assertEqual(self.audit(subcommand, code=77, config=self.nodes.path("client.toml")).stdout,
                             "")
        for words in (("--from", "2026-02-30"), ("--until", "hier"), ("--exam", "A1"), ("--person", "nobody"),
                      ("--from", "2026-02-02", "--until", "2026-02-01")):
            self.assertIn(words[1 if len(words) == 2 else 2], self.audit("list", *words, code=64).stderr)
        self.assertEqual(self.records("--until", "2020-01-01T12:00"), [])

    def goes_on_with_a_new_data_directory(self):
        """The new log's indexes are below those that the trail has seen."""
        self.nodes.stop("lyon")
        shutil.rmtree(self.nodes.path("lyon", "data"))
        os.remove(self.nodes.path("lyon", "data.guard"))
        self.nodes.start()
        self.send(order("A2", name=NAME))
        self.assertEqual([r["order"] for r in self.records() if r["what"] == "submit"], ["A1", "A2"])
        self.audit("verify")
