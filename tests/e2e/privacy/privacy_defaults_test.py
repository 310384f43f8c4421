"""A new federation protects patient data from its first entry on. One with a directory of an earlier release
keeps its access and its data, and `vigie doctor` says what to turn on."""
import os
import resource

import pytest

from hospitals import messages
from support.case import EndToEnd
from support.nodes import Nodes

pytestmark = [pytest.mark.waits, pytest.mark.represented_by("e2e/access")]

ADMINISTRATOR, HOSPITAL, READER = "client.toml", 501, 104
PATIENT = "MARQUEUR"
UPGRADE = "ops/docs/runbook-upgrade.md#"
NEED_TO_KNOW, RETENTION = UPGRADE + "turn-on-need-to-know-access", UPGRADE + "set-a-retention-period"
SECOND_FACTOR, BOARD_KEY = UPGRADE + "require-a-second-factor", UPGRADE + "give-each-board-a-key"


class PrivacyDefaults(EndToEnd):
    def warnings(self, nodes: Nodes) -> dict[str, str]:
        """By page. Without a site file the machine is not checked, so the exit code is 0."""
        return {row["page"]: row["what"] for row in nodes.ask("doctor")["warnings"]
                if row["page"] != "ops/docs/runbook-disk-full.md"}  # depends on the test machine

    def submit(self, nodes: Nodes) -> str:
        with open(nodes.path("order.hl7"), "w", encoding="utf-8") as file:
            file.write(messages.order("P1", pid={5: PATIENT + "^Zoé"}))
        return str(nodes.rows("submit", "--hl7", file.name)[0]["exam"])

    def sees_patient(self, nodes: Nodes, exam: str, config: str) -> bool:
        return PATIENT in nodes.vigie("exam", exam, "--json", config=config, code=None)

    def test_a_new_federation_is_protected_although_a_learner_has_never_started(self) -> None:
        nodes = Nodes("lyon", "brest", more=("--learner", "brest", "--second-factor"))
        self.addCleanup(nodes.end)
        nodes.start("lyon")
        levels = nodes.ask("level")
        self.assertEqual(levels["level"], levels["newest"])
        self.assertEqual(nodes.ask("directory", "show")["version"], 1)
        exam = self.submit(nodes)
        self.assertTrue(self.sees_patient(nodes, exam, nodes.person(HOSPITAL)))
        self.assertFalse(self.sees_patient(nodes, exam, ADMINISTRATOR))
        self.assertFalse(self.sees_patient(nodes, exam, nodes.person(READER)))

        def pages() -> set[str]:
            return {row["page"] for row in nodes.ask("doctor", code=None)["warnings"]}
        self.assertFalse(pages() & {NEED_TO_KNOW, RETENTION, SECOND_FACTOR, BOARD_KEY})
        os.remove(nodes.path("lyon", "board-node.key"))
        nodes.vigie("key", "new", nodes.path("lyon", "board-node.key"), config=None)
        self.assertIn(BOARD_KEY, pages())

    def test_an_earlier_directory_keeps_its_access_until_the_setting_is_on(self) -> None:
        nodes = self.federation("lyon")
        nodes.as_earlier_release()
        nodes.start()
        exam = self.submit(nodes)
        for config in (ADMINISTRATOR, nodes.person(READER)):
            self.assertTrue(self.sees_patient(nodes, exam, config))
        self.assertEqual(set(self.warnings(nodes)), {NEED_TO_KNOW, RETENTION, SECOND_FACTOR, BOARD_KEY})

        console = self.desk(nodes, "acquire", "--auto", "--acquire-seconds", "0")
        console.hears("attached")
        nodes.set_rules(need_to_know=True, keep_closed=90, second_factor=True)
        nodes.vigie("directory", "apply", nodes.path("directory.toml"))
        for config in (ADMINISTRATOR, nodes.person(READER)):
            self.assertFalse(self.sees_patient(nodes, exam, config))
        self.assertEqual(set(self.warnings(nodes)), {BOARD_KEY})
        nodes.vigie("regulate", "--auto", "--count", "1", "--think-seconds", "0")
        console.hears("images_complete", exam=exam)  # its subscription outlives the change

    def test_unencrypted_copies_on_the_machine_are_reported_or_prevented(self) -> None:
        nodes = self.federation("lyon")
        nodes.start()
        console = self.desk(nodes, "regulate", "--person", "201")
        console.hears("attached")
        self.assertEqual(resource.prlimit(console.process.pid, resource.RLIMIT_CORE), (0, 0))
        output = nodes.ask("doctor", nodes.settings("lyon"), code=75)  # there is no backup yet
        lines = output["fine"] + [row["what"] for row in output["warnings"]]
        (line,) = (line for line in lines if "an encrypted device" in line)
        self.assertIn(os.path.realpath(nodes.path("lyon", "data")), line)
