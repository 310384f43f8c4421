"""The roles in which a key can act: a concentrator's, and one that is limited to a role."""
import re
from pathlib import Path

import pytest

from support.case import EndToEnd
from support.nodes import Nodes

ADMINISTRATOR, CONCENTRATOR = 403, 601
UNAUTHORISED = 77


class KeyRoles(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.nodes = Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()

    def new_key(self, name):
        path = self.nodes.path(name)
        self.nodes.vigie("key", "new", path, config=None)
        return path

    def client_file(self, name, like, **settings):
        """A copy of a person's client file with other values."""
        text = Path(self.nodes.person(like)).read_text("utf-8")
        for key, value in settings.items():
            text, count = re.subn(rf"(?m)^{key} = .*", f"{key} = {value!r}", text, count=1)
            self.assertEqual(count, 1, key)
        path = Path(self.nodes.path("people", name))
        path.write_text(text, "utf-8")
        return str(path)

    @pytest.mark.short
    def test_a_concentrator_cannot_confirm_a_key_as_the_administrator(self):
        hub = self.client_file("hub.toml", CONCENTRATOR, role="administrator", person=ADMINISTRATOR)
        key = self.new_key("second.key")
        self.nodes.vigie("key", "confirm", "403", key, config=hub, code=UNAUTHORISED)
        self.assertTrue(self.nodes.rows("key", "confirm", "403", key)[0]["applied"])

    @pytest.mark.short
    def test_a_limited_key_has_only_its_role(self):
        key = self.new_key("limited.key")
        self.nodes.vigie("key", "confirm", "403", key, "--role", "reader", code=65)
        (row,) = self.nodes.rows("key", "confirm", "403", key, "--role", "observer")
        self.assertEqual(row["role"], "observer")
        (row,) = self.nodes.rows("key", "confirm", "403", key)
        self.assertEqual(row["role"], "observer")
        self.assertIn('\nrole = "observer"\n', self.nodes.vigie("directory", "show"))
        limited = self.client_file("limited.toml", ADMINISTRATOR, key_file=key)
        self.nodes.vigie("exams", config=limited)
        self.nodes.vigie("key", "confirm", "403", self.new_key("third.key"), config=limited,
                         code=UNAUTHORISED)
