"""`vigie install` without machines: inventories, tokens and generated files."""
import base64
import concurrent.futures
import io
import re
import socket
import subprocess
import tarfile
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import pytest
import tomllib

from installer import channel, inventory, machine, monitoring, saved_settings, settings
from installer.system import Failure, with_generated_part
from support.programs import OPS, bin_dir

SAMPLE = re.sub(r"(?m)^(## |#)(?=\w+ = |\[\[)", "",
                Path(OPS, "../config/samples/inventory.toml").read_text("utf-8"))


class Inventory(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.folder / "inventory.toml"

    def install(self, text, encoding="utf-8"):
        """The tokens expire before the first attempt to connect."""
        self.file.write_text(text, encoding)
        return subprocess.run([Path(bin_dir(), "vigie"), "install", self.file, "--ssh=none", "--wait=0"],
                              capture_output=True, text=True, check=False)

    def test_a_wrong_inventory_is_refused_before_anything_is_written(self):
        for right, wrong, message in (
                ('"BDX"', '"LYS"', "centre[2].code"), ('"bordeaux"', '"../Bordeaux"', "centre[2].name"),
                ('"voter"', '"learner"', "an odd number of voters"), ('"wan"', '"fast"', "profile"),
                ("10.8.0.3", "10.8.0.1", "centre[3].address"), (".0.3", ".0.3:7400", "without a port"),
                ("posts = 4", "post = 4", "centre[1].post: unknown"), ("= 90", "= true", "a whole number"),
                ('code = "MRS"', "", "centre[3].code is missing"), ('"garde-sud"', "garde", "line 9"),
                ("https://lyon", "http://lyon", "centre[1].board_url"), ("org:7403", "org/a", "HOST:PORT"),
                ("lyon.garde.example.org", "10.8.0.2", "an address for each board"),
                ('["lyon",', '["nice",', "gateways"), ("[[pacs]]", "[pacs]", "1 to 64 tables"),
                ("smtp =", "#", "needs alerts.smtp"), ("{centre}", "", "alerts.watchdog")):
            with self.subTest(wrong):
                result = self.install(SAMPLE.replace(right, wrong))
                self.assertEqual(result.returncode, 78, result.stderr)
                self.assertIn(message, result.stderr)
                self.assertEqual(list(self.folder.iterdir()), [self.file])

    @pytest.mark.short
    def test_a_file_from_windows_gives_each_centre_its_own_expiring_token(self):
        text = SAMPLE.replace("\n", "\r\n").replace("Claire", r'Éloïse \"Lise\"')
        result = self.install(text.replace("10.8.0.3", "2001:db8::3"), "utf-8-sig")
        self.assertIn("expired without lyon, bordeaux, marseille", result.stdout)
        self.assertEqual(len(set(re.findall(r"vigie join \S+ (\S+)", result.stdout))), 3)

    @pytest.mark.short
    def test_each_board_lists_the_others(self):
        self.file.write_text(SAMPLE.replace("org:7403", "ORG:443/"), "utf-8")
        sample = inventory.load(self.file)
        members = [settings.Member(centre, 1, "") for centre in sample.centre]
        urls = {"lyon": "https://lyon.garde.example.org", "bordeaux": "https://10.8.0.2:7403"}
        for first in range(3):
            text = settings.toml(settings.board(sample, members[first:], members[2]))
            self.assertEqual(tomllib.loads(text)["other_boards"], dict(list(urls.items())[first:]))

    def test_two_centres_with_posts_get_a_monitored_gateway_by_default(self):
        self.enterContext(mock.patch.object(monitoring, "SAMPLES", Path(OPS, "alerts")))
        witness_first = SAMPLE.replace("gateways =", "#").replace("posts = 4", "posts = 0")
        for text, sites in ((SAMPLE, ["lyon", "marseille"]), (witness_first, ["bordeaux", "marseille"]),
                            (SAMPLE.partition("\n[[pacs]]")[0], [])):
            self.file.write_text(text, "utf-8")
            sample = inventory.load(self.file)
            targets = monitoring.prometheus(sample)["scrape_configs"][-1]["static_configs"]
            self.assertEqual([one["labels"] for one in targets],
                             [{"site": site, "job": "vigie-pacs"} for site in sites])
            text = monitoring.files(sample, sample.centre[0])["prometheus"]["/etc/prometheus/prometheus.yml"]
            self.file.write_text(text + "- job_name: vigie-pacs\n", "utf-8")
            subprocess.run(["promtool", "check", "config", "--syntax-only", self.file],
                           stdout=subprocess.DEVNULL, check=True)

    @pytest.mark.short
    def test_only_a_generated_gateway_is_stopped(self):
        file, key = self.folder / "pacs.toml", self.folder / "key"
        for text, stops in (("a = 1\n", False), (with_generated_part("", "a = 1\n"), True)):
            file.write_text(text, "utf-8")
            key.touch()
            with (mock.patch.multiple(machine, GATEWAY=file, GATEWAY_KEY=key, run=mock.Mock()),
                  mock.patch.object(machine.services, "stop") as stop):
                machine.Machine().start_gateway("")
            self.assertEqual((stop.called, key.exists()), (stops, not stops))

    @pytest.mark.short
    def test_a_run_stops_once_a_later_one_has_taken_over(self):
        centre, request = mock.Mock(), {"call": "retire", "arguments": []}
        with mock.patch.object(machine, "LOCK", self.folder / "lock"):
            machine.answer(centre, {"call": "take_over"})
            machine.answer(centre, request)
            with mock.patch("os.getpid", return_value=0):
                machine.answer(centre, {"call": "take_over"})
            self.assertRaisesRegex(Failure, "taken over", machine.answer, centre, request)
        centre.retire.assert_called_once()

    @pytest.mark.short
    def test_saved_settings_have_the_feeds_secrets_but_no_machine_key(self):
        site = 'key_file = "node.key"\n[[feed]]\nserver_key = "gap/tls.key"\nclient_ca = "../other"\n'
        saved = {"etc/vigie/site.toml": site, "etc/vigie/gap/tls.key": "a",
                 "etc/prometheus/smtp-password": "b"}
        old, new, whole = self.folder / "old", self.folder / "new", io.BytesIO()
        for name in (*saved, "etc/vigie/node.key", "etc/vigie/started/vigied", "etc/other"):
            (old / name).parent.mkdir(parents=True, exist_ok=True)
            (old / name).write_text(saved.get(name, "c"), "utf-8")
        with tarfile.open(fileobj=io.BytesIO(base64.b64decode(saved_settings.pack(old)))) as archive:
            self.assertCountEqual(archive.getnames(), saved)
        with tarfile.open(fileobj=whole, mode="w:gz") as archive:
            archive.add(old / "etc", "etc")
        with mock.patch("shutil.chown"):
            saved_settings.Archive(base64.b64encode(whole.getvalue())).unpack(new)
        self.assertEqual({str(path.relative_to(new)): path.read_text("utf-8")
                          for path in new.rglob("*") if path.is_file()}, saved)

    @pytest.mark.short
    def test_a_machine_does_not_restart_a_node_that_the_quorum_needs(self):
        metrics = {"in_service": [1], "site_in_service": [1, 1, 0], "raft_voters": [3]}
        etc = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (etc / "site.toml").write_text('site = "lyon"', "utf-8")
        with (mock.patch.multiple(machine, SITE=etc / "site.toml", start=self.fail,
                                  is_current=lambda *_: False),
              mock.patch("installer.connect_feed.wait_until", return_value=False),
              mock.patch.object(machine.Node, "samples", side_effect=metrics.get),
              self.assertRaisesRegex(Failure, "could stop the service")):
            machine.Machine.start_node(mock.Mock(), "")

    @pytest.mark.short
    def test_the_operators_settings_are_never_replaced(self):
        first = with_generated_part("", "id = 1\n") + "[[feed]]\n"
        self.assertEqual(with_generated_part(first, "id = 1\n"), first)
        self.assertRegex(with_generated_part(first, "id = 2\n"), r"\nid = 2\n#.*\n\[\[feed\]\]\n$")
        for edited in ("id = 1\n", first.replace("id = 1", "id = 3"), "priority = 1\n" + first):
            self.assertIsNone(with_generated_part(edited, "id = 2\n"))


class Tokens(unittest.TestCase):
    def setUp(self):
        self.tokens = channel.Tokens()
        self.token = self.tokens.issue("lyon")

    def join(self, token):
        """What Lyon receives with that token, after an unrelated connection."""
        with channel.listen("127.0.0.1", 0) as listener, concurrent.futures.ThreadPoolExecutor() as pool:
            received = pool.submit(lambda: channel.accept(listener, token).receive())
            socket.create_connection(listener.getsockname()).close()
            if connection := self.tokens.connect("lyon", *listener.getsockname()):
                connection.send(site="lyon")
            return received.result()

    @pytest.mark.short
    def test_only_the_centres_own_token_of_this_run_works_and_only_once(self):
        self.assertRaisesRegex(Failure, "not the token of lyon", self.join, self.tokens.issue("bordeaux"))
        self.assertRaisesRegex(Failure, "printed last", self.join, channel.Tokens().issue("lyon"))
        self.assertEqual(self.join(self.token), {"site": "lyon"})
        self.assertRaises(Failure, self.join, self.token)
