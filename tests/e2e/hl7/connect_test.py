"""vigie connect on three real nodes. Scripts stand in for ssh and systemctl."""
import os
import shlex
import socket
import subprocess
import unittest
from pathlib import Path

import pytest

from federation import wait_until
from federation.ports import free_base
from hospitals import mllp
from installer import connect, connect_feed
from installer.system import Failure
from support.case import EndToEnd
from support.hl7.engines import ENGINE, result
from support.programs import bin_dir

SSH = '#!/bin/sh\nCENTRE=$1 exec sh -c "$2 --port $((PORT + ${#1})) --site $FOLDER/$1/site.toml"\n'
SYSTEMCTL = """#!/bin/sh
touch "$FOLDER/$CENTRE/restart"
while [ -e "$FOLDER/$CENTRE/restart" ]; do sleep 0.02; done
test ! -e "$FOLDER/$CENTRE/failed"
"""


class Connect(EndToEnd):
    def setUp(self):
        self.nodes = nodes = self.federation("lyon", "bordeaux", "marseille")
        nodes.edit("directory.toml",
                   ('name = "commune scanner et IRM"', r'\g<0>\nestablishments = ["ch-gap"]'),
                   (r"\Z", ENGINE))
        nodes.start()
        nodes.listen()
        for name, text in (("ssh", SSH), ("systemctl", SYSTEMCTL)):
            Path(nodes.path(name)).write_text(text)
            Path(nodes.path(name)).chmod(0o700)
        self.restarted = []
        self.port = free_base(1)

    def restart_as_asked(self):
        for asked in Path(self.nodes.folder).glob("*/restart"):
            site = asked.parent.name
            self.restarted.append(site)
            self.nodes.stop(site)
            self.nodes.spawn(site)
            node = self.nodes.running[site]
            wait_until(site, lambda: node.poll() or self.nodes.is_ready(site))
            failed = asked.with_name("failed")
            failed.touch() if node.poll() else failed.unlink(missing_ok=True)
            asked.unlink()

    def connect(self, code, *more, name="ch-essai"):
        """The centres share one address here, so each gets a port of its own."""
        nodes = self.nodes
        variables = {"PATH": f"{nodes.folder}:{bin_dir()}:{os.environ['PATH']}", "FOLDER": nodes.folder,
                     "PORT": str(self.port - 2 * ("--engine" in more))}
        usual = [] if "--engine" in more else [
            "--centres", "marseille", "lyon", "--phone", "04 00",
            "--results", nodes.toml("lyon", "site.toml")["feed"][0]["results"],
            "--signed-by", 'l\'hôpital "Essai"', "la garde"]
        process = subprocess.Popen(
            [nodes.program("vigie"), "-C", nodes.path("client.toml"), "--patience", "20", "connect", name,
             "--vpn", "--ssh", nodes.path("ssh") + " {centre}", *usual, *more],
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env=os.environ | variables)
        wait_until("vigie connect", lambda: self.restart_as_asked() or process.poll() is not None, 120)
        output = process.communicate()[0]
        self.assertEqual(process.returncode, code, output)
        return output

    def state(self):
        return [self.nodes.vigie("directory", "show"), *map(self.nodes.text, self.nodes.sites)]

    @pytest.mark.short
    def test_a_new_hospitals_order_and_report_get_through(self):
        self.assertRegex(self.connect(0, "--centres", "lyon"), "(?s)test order accepted.*delivered")
        self.assertEqual((self.restarted, self.nodes.ask("exams")["exams"]), (["lyon"], []))

    def test_a_hospital_is_connected_once_and_mistakes_change_nothing(self):
        nodes, before = self.nodes, self.state()
        self.assertIn("too wide", self.connect(78, "--from", "0.0.0.0/0"))
        self.assertIn("nice", self.connect(78, "--centres", "nice"))
        self.assertIn("charset", self.connect(78, "--set", "charset=latin"))
        self.assertEqual(self.state(), before)

        output = self.connect(0)
        self.assertEqual((output.count("test order accepted"), output.count("delivered")), (2, 2), output)
        self.assertEqual(nodes.ask("exams")["exams"], [])
        self.assertIn("+ agreement", output)
        after = self.state()
        self.assertLessEqual({line for line in before[0].splitlines() if "version" not in line},
                             set(after[0].splitlines()))
        self.connect(0)
        self.assertIn("each address once", self.connect(78, name="ch-voisin"))
        self.assertEqual((self.state(), self.restarted), (after, ["marseille", "lyon"]))

        taken = nodes.toml("bordeaux", "site.toml")["http_listen"]
        self.assertIn("previous settings", self.connect(78, "--set", f"listen={taken}"))
        nodes.stop("bordeaux")
        wait_until("the loss", lambda: nodes.metric("marseille", "vigie_site_in_service{") == 2)
        self.assertIn("could stop the service", self.connect(75, "--set", "sections=true"))
        self.assertEqual(self.state(), after)

    def test_a_second_run_neither_drops_nor_ignores_an_option(self):
        self.connect(0, "--set", "sections=true")
        before = self.state()
        self.assertIn("add: --set sections=true", self.connect(78, "--centres", "bordeaux", "lyon"))
        self.assertIn("other signatories", self.connect(78, "--signed-by", "un", "autre"))
        self.assertEqual(self.state(), before)
        self.connect(0, "--unset", "sections", "--legal-basis", "article 12")
        self.assertNotIn("sections", self.nodes.toml("lyon", "site.toml")["feed"][-2])
        self.assertIn("article 12", self.state()[0])

    def test_an_engine_gets_every_centre_and_a_dropped_centre_closes_both_listeners(self):
        nodes, before = self.nodes, self.nodes.toml("marseille", "site.toml")
        engine = ("--engine", "triage", "--from", "127.0.0.1",
                  "--set", 'finding=[{code="bleed", finding="haemorrhage", positive=["YES"]}]')
        self.assertIn("needs the hospital", self.connect(78, *engine))
        self.connect(0, "--protocols")
        self.assertEqual(nodes.toml("lyon", "site.toml")["feed"][-2]["protocol_ack"], "client")
        self.connect(0, *engine)
        for site in ("marseille", "lyon"):
            port = nodes.port(site, "ch-essai-triage")
            self.assertIn(b"MSA|AA|", mllp.send_to(port, result("A1", "YES")))

        ports = [nodes.port("marseille", f"ch-essai-{feed}") for feed in ("ris", "triage")]
        self.restarted.clear()
        self.connect(0, "--protocols", "--centres", "lyon")
        self.assertEqual((nodes.toml("marseille", "site.toml"), self.restarted), (before, ["marseille"]))
        for port in ports:
            self.assertRaises(ConnectionRefusedError, socket.create_connection, ("127.0.0.1", port))


class OmittedOptions(unittest.TestCase):
    def rerun(self, first, second):
        """Returns the old feed and the new one."""
        runs = [connect.parser().parse_args(shlex.split(f"ch-gap --results mllps://10.8.4.7:6663 {words}"))
                for words in (first, second)]
        old, new = (connect_feed.feed_tables(one, "10.8.0.1", one.port or 6661)[0] for one in runs)
        connect_feed.refuse_omissions(runs[1], old, new)
        return old, new

    @pytest.mark.short
    def test_the_refusal_prints_options_that_keep_or_remove_the_setting(self):
        for option in ("--from 10.8.4.0/24 10.8.5.1", "--set client_cert=/c.pem --set client_key=/c.key",
                       "--set client_ca=/other.pem", "--set listen=10.9.0.1:6661", "--set trial=true",
                       "--set 'charset=UNICODE UTF-8'", """--set 'identifiers={ch-gap=["GAP"]}'"""):
            with self.subTest(option):
                first = f"--tls /tls {option}"
                with self.assertRaises(Failure) as refusal:
                    self.rerun(first, "--tls /tls")
                keep, remove = (line.partition("add:")[2] for line in str(refusal.exception).splitlines()[1:])
                self.assertEqual(*self.rerun(first, f"--tls /tls {keep}"))
                self.assertNotEqual(*self.rerun(first, f"--tls /tls {remove}"))

    @pytest.mark.short
    def test_tls_is_turned_off_only_on_request(self):
        self.assertRaisesRegex(Failure, "--tls /tls", self.rerun, "--tls /tls", "--vpn")
        self.rerun("--tls /tls", "--vpn --unset client_ca server_cert server_key transport")

    @pytest.mark.short
    def test_a_new_address_for_reports_does_not_block_orders_from_the_old_one(self):
        with self.assertRaisesRegex(Failure, "--from 10.8.4.7/32"):
            self.rerun("--vpn", "--vpn --results mllp://10.8.4.8:6663")

    @pytest.mark.short
    def test_what_an_option_names_may_change(self):
        self.rerun("--vpn --set text=tx", "--tls /tls --set text=ft --from 10.8.5.1 --port 7000")
        self.rerun("--tls /tls", "--tls /renewed")
