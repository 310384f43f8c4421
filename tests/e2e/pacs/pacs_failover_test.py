"""Images from a real Orthanc, and AI results, keep arriving when a centre's node and gateway are killed.

The gateways' accounts and settings are the installer's, with this test's ports and paths."""
import os
import sys
import time
from pathlib import Path
from unittest import mock

import pytest

from federation import kill
from federation.orthanc import Orthanc
from installer import federation, inventory, settings, system
from support.balancer import SITES, Balancer, open_readiness_port
from support.case import EndToEnd
from support.hl7.engines import ENGINE, ENGINE_FEED, result
from support.pacs.rig import BIRTH_DATE, NAME, Service, events_of, linked, tasks_of, wait
from support.pacs.studies import new_study, write_headers
from support.programs import bin_dir

pytestmark = pytest.mark.waits


class LostMachine(EndToEnd):
    def setUp(self) -> None:
        self.service = service = Service(*SITES)
        self.addCleanup(service.end)
        self.enterContext(mock.patch.dict(os.environ, PATH=f"{bin_dir()}:{os.environ['PATH']}"))
        self.enterContext(mock.patch.dict(federation.ACCOUNTS, {"gateway": federation.ACCOUNTS["gateway"]},
                                          clear=True))
        service.edit("directory.toml", (r"\Z", ENGINE))
        for site in SITES:
            open_readiness_port(service, site)
            port = service.port(site, "client_listen") + 8
            service.write(site, service.text(site) + ENGINE_FEED.format(port=port, engine="triage"))
        self.orthanc = Orthanc(service, service.pacs_port)
        self.orthanc.start()
        service.begin()
        self.administrator = federation.Federation(Path(service.path("client.toml")))
        self.centres = [inventory.Centre(site, "", "127.0.0.1") for site in SITES]
        self.start_gateways()

    def start_gateways(self) -> None:
        service, sites = self.service, self.administrator.sites()
        pacs = {"name": "pacs", "url": self.orthanc.dicomweb, "poll": "500 ms",
                "hospital": [{"name": "ch-gap", "quiet": "3 s"}]}
        plan = inventory.Inventory(service.toml("client.toml")["federation"], "", self.centres, pacs=[pacs])
        members = [settings.Member(centre, 0, sites[centre.name]["node_key"]) for centre in self.centres]
        for member in members:
            if not (table := settings.gateway(plan, members, member)):
                continue
            name = f"pacs-{member.centre.name}"
            file = Path(service.path(f"{name}.toml"))
            table["key_file"] = file.with_suffix(".key")
            del table["http_listen"]
            for centre in table["centre"]:
                centre["address"] = f"127.0.0.1:{service.port(centre['site'], 'client_listen')}"
            file.write_text(settings.toml(table), "utf-8")
            self.administrator.authorise(member.centre, {"gateway": system.public_key(table["key_file"])})
            service.run(name, [service.program("vigie-pacs"), str(file)])
            wait(name, lambda: "pacs_answers" in service.log(name))

    def read_study(self, engine: Balancer, *killed: str) -> None:
        """The processes die while the exam waits for its study to become quiet."""
        service, study = self.service, new_study()
        exam = service.order(study.accession, study.patient_number)
        self.orthanc.store(write_headers(service.path(study.accession), study, 4))
        began = time.monotonic()
        service.wait_for(exam, "its study", linked)
        kill(*map(service.running.pop, killed))
        message = result(study.accession, "YES", "#", BIRTH_DATE).decode()
        message = message.replace("P#", study.patient_number).replace("ROUX^Anais", NAME)
        self.assertIn(f"exam={exam}", engine.send(message.encode()))
        detail = service.wait_ready(exam)
        print(f"\nready {time.monotonic() - began:.1f} s after its images; killed: {killed}", file=sys.stderr)
        self.assertEqual((linked(detail), detail["images"], tasks_of(detail)), ([study.uid], 4, []))
        self.assertEqual((detail["urgency"], len(detail["findings"])), ("p1", 1))
        self.assertEqual(events_of(detail).count("ExamReady"), 1)

    @pytest.mark.short
    def test_images_and_results_arrive_once_before_during_and_after_the_loss(self) -> None:
        engine = Balancer(self, self.service, "triage", SITES, TLS="no-ssl")
        self.read_study(engine)
        self.read_study(engine, "lyon", "pacs-lyon")
        self.administrator.authorise(self.centres[0], {"gateway": ""})
        self.assertEqual([key["person"] for key in self.administrator.directory()["key"]
                          if key.get("revoked")], ["vigie-pacs-lyon"])
        revoked = system.public_key(Path(self.service.path("pacs-lyon.key")))
        with mock.patch("installer.federation.echo") as echo:
            self.administrator.authorise(self.centres[0], {"gateway": revoked})
        self.assertIn("at lyon, the gateway key is revoked", echo.call_args.args[0])
        self.read_study(engine)
        self.assertNotIn("study_refused", self.service.log("pacs-bordeaux"))
