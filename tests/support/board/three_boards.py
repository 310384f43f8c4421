"""Three centres with a board each, and people who log in to them by link."""
import re
import time

from federation.board import Board
from support.case import EndToEnd
from support.nodes import Nodes

PASSWORD = "une phrase assez longue"
FORM = {"establishment": "ch-gap", "modality": "CT", "region": "head", "urgency": "p1",
        "patient": {"name": "D'ALMEIDA", "given": "Éléonore", "birth_date": "1959-04-03", "sex": "F",
                    "number": "123456"},
        "question": "Chute & <b>perte de connaissance</b>\nGlasgow 13", "phone": "04 92 00 00 00"}


class Web(EndToEnd):
    linked = ()  # the people who get a login link; by default all

    @classmethod
    def setUpClass(cls):
        cls.nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()
        cls.login_links = {site: cls.serve(site) for site in cls.nodes.sites}
        cls.served = time.monotonic()

    @classmethod
    def serve(cls, site):
        """Starts the site's board. @return Its links by person."""
        board = cls.nodes.start_board(site, cls.linked or cls.nodes.people())
        return {str(person): board.link(person) for person in board.people}

    def address(self, site):
        return "http://" + self.nodes.toml(site, "board.toml")["listen"]

    def at(self, site, person):
        return Board(self.address(site)).enter(self.login_links[site][person])

    def ready(self, **more):
        """An exam that waits for a reader."""
        exam = self.at("marseille", "501").ask("requests", {**FORM, "id": str(time.time()), **more})["exam"]
        regulator = self.at("lyon", "201")
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p1")
        self.at("marseille", "301").do("acquisition_complete", exam=exam, images=12)
        return exam

    def sit_down(self, site, person):
        reader = self.at(site, person)
        event_stream = reader.listen("reader")
        self.addCleanup(event_stream.close)
        reader.do("set_reader", mode="free")
        return reader, event_stream

    def resident_mb(self, site):
        with open(f"/proc/{self.nodes.running['board-' + site].pid}/status", encoding="utf-8") as file:
            return int(re.search(r"VmRSS:\s*(\d+)", file.read())[1]) / 1024
