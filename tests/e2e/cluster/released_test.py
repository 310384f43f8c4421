"""The current programs open, replay and continue the data of every release (tests/released/README.md)."""
import datetime
import os
import re
import shutil
import struct
import subprocess
import tarfile
import tempfile
from pathlib import Path
from typing import Any

import pytest
import tomllib
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

import vigie
from federation import AUDITOR, Federation, Trouble, wait_until
from federation.board import Board, BoardServer
from federation.ports import free_base
from support.case import EndToEnd
from support.nodes import Nodes
from support.programs import ROOT, bin_dir
from support.reading.kit import Workstations
from support.staff import DUTY_HEAD, NEURO_READER

RELEASED = ROOT / "tests/released"
SAMPLES = tomllib.loads((RELEASED / "samples.toml").read_text("utf-8"))
#: The archives have no key files. Each test key is 32 bytes of one value.
KEYS = {"backup.key": 1, "lyon/node.key": 2, "bordeaux/node.key": 3, "marseille/node.key": 4,
        "lyon/board-node.key": 5, "keys/401-chef-de-garde.key": 6, "keys/408-auditeur.key": 7,
        "keys/403-administrateur.key": 9, "reader-101.key": 10}
TIMEOUT = 60  # seconds; only a hang reaches it
LEVEL_MIN = 12


def z85(data: bytes) -> str:
    digits = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#"
    return "".join(digits[word // 85 ** place % 85]
                   for (word,) in struct.iter_unpack(">I", data) for place in range(4, -1, -1))


def write_key(path: Path, value: int) -> None:
    secret = bytes([value]) * 32
    public = X25519PrivateKey.from_private_bytes(secret).public_key()
    path.parent.mkdir(exist_ok=True)
    path.touch(0o600)
    path.write_text(f'public = "{z85(public.public_bytes(Encoding.Raw, PublicFormat.Raw))}"\n'
                    f'secret = "{z85(secret)}"\n')


class Sample(Nodes):
    """An unpacked archive, with its keys."""

    def __init__(self, name: str):
        folder = Path(tempfile.mkdtemp(prefix="vigie-e2e-"))
        with tarfile.open(RELEASED / f"{name}.tar.xz") as archive:
            archive.extractall(folder)
        for file, value in KEYS.items():
            write_key(folder / file, value)
        sites = [settings.parent.name for settings in folder.glob("*/site.toml")]
        Federation.__init__(self, str(folder), bin_dir(), sites)

    def use_free_ports(self) -> None:
        first = self.port("lyon", "client_listen")
        base = self.first_port = free_base(len(self.sites))
        for file in Path(self.folder).rglob("*.toml"):
            file.write_text(re.sub(r"(?<=127\.0\.0\.1:)\d+", lambda port: str(int(port[0]) - first + base),
                                   file.read_text("utf-8")), "utf-8")

    def serve(self, *only: str) -> None:
        """Starts the nodes that do not run yet, and waits until they serve at the newest level."""
        sites = only or self.sites
        for site in set(sites) - set(self.running):
            self.spawn(site)
        wait_until("the nodes to be ready", lambda: all(map(self.is_ready, sites)), TIMEOUT)
        newest = int(re.findall(r'level_max="(\d+)"', self.http("lyon", "/metrics"))[0])
        wait_until(f"level {newest}", lambda: self.gauge("vigie_state_level") == newest, TIMEOUT)

    def gauge(self, name: str) -> float | None:
        try:
            return self.metric("lyon", name)
        except OSError:
            return None

    def replay(self, journal: str) -> dict[str, Any]:
        return self.ask("journal", "replay", self.path(journal), config=None)

    def verify(self, journal: str) -> None:
        self.vigie("journal", "verify", self.path(journal), config=None)

    def snapshot_format(self, journal: str) -> int | None:
        """From the stored bytes. tests/verify/dump_format.hpp describes the frames."""
        dump = subprocess.check_output([self.program("vigie-journal-dump"), self.path(journal)])
        at = dump.index(b"\n") + 1
        while at < len(dump):
            tag, size = struct.unpack_from("<cI", dump, at)
            if tag == b"c":
                _block_size, _magic, number = struct.unpack_from("<III", dump, at + 5)
                return number
            at += 5 + size
        return None


def exam_count(replay: dict[str, Any]) -> int:
    """Finished exams move to the archive as the data gets older."""
    return sum(replay["exams"].values()) + replay["archived"]


class Catalogue(EndToEnd):
    @pytest.mark.short
    def test_every_archive_is_listed(self) -> None:
        self.assertEqual({file.name.removesuffix(".tar.xz") for file in RELEASED.glob("*.tar.xz")},
                         set(SAMPLES))

    @pytest.mark.short
    def test_every_version_in_the_changelog_has_its_data_and_its_level_s_hashes(self) -> None:
        source = (ROOT / "tests/actors/core/room/rules/frozen_levels_test.cpp").read_text("utf-8")
        one_exam, whole = ({int(level) for level in re.findall(r"\{\{(\d+)\},\s+\d+u", table)}
                           for table in re.findall(r"recorded\[\] =([^;]*);", source))
        sections = re.findall(r"(?ms)^## \W*v?(\d+(?:\.\d+)+)(.*?)(?=^## |\Z)",
                              (ROOT / "CHANGELOG.md").read_text("utf-8"))
        self.assertEqual({version for version, _ in sections}, {one["version"] for one in SAMPLES.values()},
                         "each version needs node data: see tests/released/README.md")
        for version, text in sections:
            with self.subTest(version):
                levels = {one["level"] for one in SAMPLES.values() if one["version"] == version}
                if version != "0.1.0":  # three releases with different levels had that number
                    stated = re.search(r"Feature level (\d+)", text)
                    self.assertTrue(stated, 'its section must say "Feature level N"')
                    self.assertEqual(levels, {int(stated[1])}, "its data must be at that level")
                for level in levels:
                    self.assertIn(level, one_exam & whole if level >= 11 else one_exam,
                                  "frozen_levels_test.cpp lacks this level's hashes")

    @pytest.mark.short
    def test_every_released_snapshot_format_has_a_sample(self) -> None:
        formats = {journal.get("snapshot") for one in SAMPLES.values() for journal in one["journal"]} - {None}
        self.assertEqual(formats, set(range(7, max(12, *formats) + 1)))


class Released(EndToEnd):
    def unpack(self, name: str) -> Sample:
        nodes = Sample(name)
        self.addCleanup(nodes.end)
        return nodes

    def test_every_journal_verifies_and_replays_to_its_recorded_digest(self) -> None:
        for name, sample in SAMPLES.items():
            nodes = self.unpack(name)
            for journal in sample["journal"]:
                path = journal["path"]
                with self.subTest(name, path=path):
                    self.assertEqual(nodes.snapshot_format(path), journal.get("snapshot"))
                    nodes.verify(path)
                    replay = nodes.replay(path)
                    for key in ("digest", "exams", "archived", "checkpoints"):
                        self.assertEqual(replay[key], journal[key], key)
                    self.assertEqual(replay["differing"], 0)

    def test_nodes_continue_with_the_data(self) -> None:
        for name, sample in SAMPLES.items():
            with self.subTest(name):
                nodes, alone = self.unpack(name), sample.get("alone")
                if not nodes.sites:  # a journal without settings
                    continue
                nodes.use_free_ports()
                if alone:
                    self.return_from_working_alone(nodes, alone, sample["level"])
                nodes.serve()
                for site in nodes.sites:
                    self.assertEqual(nodes.stop(site), 0)
                expected = exam_count(sample["journal"][0]) + (alone["added"] if alone else 0)
                for site in nodes.sites:
                    nodes.verify(f"{site}/data")
                    self.assertEqual(exam_count(nodes.replay(f"{site}/data")), expected)

    def return_from_working_alone(self, nodes: Sample, alone: dict[str, Any], level: int) -> None:
        def waiting() -> list[float | None]:
            return [nodes.gauge("vigie_local_room_" + name) for name in ("exams", "stored_messages")]
        nodes.spawn("lyon")
        wait_until("the local room and the stored messages to load",
                   lambda: waiting() == [alone["exams"], alone["stored_messages"]], TIMEOUT)
        wait_until("the release's level", lambda: nodes.gauge("vigie_state_level") == level, TIMEOUT)
        if level < LEVEL_MIN:
            risen = f"level_raised site=lyon from={level} to={LEVEL_MIN} room=local"
            wait_until("the local room to rise alone", lambda: risen in nodes.log("lyon"), TIMEOUT)
            self.assertEqual(nodes.gauge("vigie_state_level"), level, "the shared room needs a quorum")
        nodes.spawn("bordeaux")
        wait_until("a quorum to serve", lambda: nodes.is_ready("lyon"), TIMEOUT)
        self.assertEqual(nodes.gauge("vigie_state_level"), LEVEL_MIN, "Marseille holds back only the newest")
        nodes.serve()
        wait_until("the shared room to take them", lambda: waiting() == [0, 0], TIMEOUT)
        self.assertEqual(nodes.gauge("vigie_local_room_failed_replays_total"), 0)
        nodes.catch_up()

    def test_a_centre_with_old_data_is_recovered_alone_and_reaches_the_newest_level(self) -> None:
        nodes = self.unpack("f750e0e0")
        nodes.use_free_ports()
        nodes.vigie("recover", nodes.path("lyon/data"), "--lost", "bordeaux", "--lost", "marseille",
                    config=None)
        nodes.serve("lyon")

    @pytest.mark.short
    def test_every_backup_restores_to_its_recorded_digest(self) -> None:
        for name, sample in SAMPLES.items():
            for journal in (one for one in sample["journal"] if "backup" in one):
                with self.subTest(name):
                    nodes, data = self.unpack(name), journal["path"]
                    shutil.rmtree(nodes.path(data))
                    signer = ["--require-signature", "--for", nodes.settings(os.path.dirname(data))]
                    nodes.vigie("restore", nodes.path(journal["backup"]), nodes.path(data),
                                "--key", nodes.path("backup.key"), *(signer if nodes.sites else []),
                                config=None)
                    nodes.verify(data)
                    self.assertEqual(nodes.replay(data)["digest"], journal["digest"])

    def open_board(self, nodes: Sample, drafted_exam: str) -> BoardServer:
        server = nodes.start_board("lyon")
        board = Board(server.address)
        board.ask("login", {"name": "lecteur os Lyon", "password": "made-up words for a test"})
        self.assertEqual(board.ask("drafts/" + drafted_exam)["content"]["text"],
                         "Genou droit : pas de lésion")
        self.assertEqual(board.ask("phrases")["phrases"][0]["text"], "Pas de fracture décelée.")
        self.assertEqual(board.ask("phrases")["templates"][0]["name"], "Genou")
        return server

    @pytest.mark.short
    def test_a_board_and_a_reader_continue_with_their_folders_of_0_3_0(self) -> None:
        nodes = self.unpack("f750e0e0")
        nodes.use_free_ports()
        nodes.serve()
        board = self.open_board(nodes, "LYS-00HR")

        last_day = str(datetime.date.today() + datetime.timedelta(30))
        token = nodes.ask("token", "create", "103", "--role", "reader", "--until", last_day, patience=50)
        folder = Path(nodes.path("workstation"))
        vigie.Reader(board.address, token["token"], mode="away", state_folder=folder).close()
        self.assertEqual([file.name for file in folder.glob("*/*")], ["format"])
        self.assertIn("Ajout resté sur le poste.",
                      nodes.vigie("exam", "LYS-01E4", "--json", config=nodes.person(DUTY_HEAD)))

    def test_a_board_both_readers_search_and_audit_continue_with_their_folders_of_0_4_0(self) -> None:
        nodes = self.unpack("level-12")
        nodes.use_free_ports()
        nodes.serve()
        head, auditor = nodes.person(DUTY_HEAD), nodes.person(AUDITOR)
        with Workstations(nodes, self.open_board(nodes, "LYS-01VP").port) as workstations:
            for language, unanswered in (("cpp", 1), ("python", 0)):
                probe = workstations.start(language, NEURO_READER)
                probe.answers("event TextRefused")
                self.assertIn("Ajout tardif.", probe.call("said"))
                wait_until("its addendum", lambda: len(workstations.files("signed")) == unanswered, TIMEOUT)
                probe.kill()
        nodes.catch_up()
        for exam in ("LYS-01WG", "LYS-01X0"):
            self.assertIn("Ajout en attente.", nodes.vigie("exam", exam, "--json", config=head))

        wait_until("the search index, which a later release may rebuild", lambda: "LYS-003C" in nodes.vigie(
            "search", "--order", "R0", "--json", config=head, code=None), TIMEOUT)
        with self.assertRaisesRegex(Trouble, "erased"):
            nodes.vigie("exam", "E1", config=head)
        nodes.vigie("audit", "verify", config=auditor, patience=50)
