#!/usr/bin/python3
"""What earlier releases kept: today's programs make the same of every entry, and go on with it."""
import json
import os
import re
import shutil
import sys
import tarfile

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402

RELEASED = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "released")
#: Digest and states after the last entry, as the release that wrote them said.
KNOWN = {
    "550e646": ("4f988f7f02bbd365223f3078caa18657", {"VALIDATED": 12, "REFUSED": 1, "REQUESTED": 3}),
    "cd5ae5e": ("0e8a88b542994b8b2c15c584f701dae3",
                {"VALIDATED": 1, "CANCELLED": 3, "REFUSED": 1, "READY": 1, "REQUESTED": 1}),
}


class Released(demo.Case):
    def test_each_is_known(self) -> None:
        files = {name.split(".")[0] for name in os.listdir(RELEASED) if name.endswith(".tar.xz")}
        self.assertEqual(files, set(KNOWN))

    def test_the_same_comes_of_every_entry(self) -> None:
        for name, (digest, states) in KNOWN.items():
            with self.subTest(name):
                nodes = self.unpacked(name)
                replay = self.replay(nodes)
                self.assertEqual((replay["digest"], replay["exams"]), (digest, states))
                self.assertGreater(replay["checkpoints"], 0)
                self.assertEqual(replay["differing"], 0)

    def test_a_node_goes_on_with_it(self) -> None:
        for name, (_, states) in KNOWN.items():
            with self.subTest(name):
                nodes = self.unpacked(name)
                nodes.vigie("key", "new", nodes.path("lyon", "node.key"), config=None)
                self.with_free_ports(nodes)
                nodes.spawn("lyon")
                demo.wait_until("the node to be ready", lambda n=nodes: n.is_ready("lyon"))
                self.assertEqual(nodes.stop("lyon"), 0)
                replay = self.replay(nodes)
                # What is over leaves for the archive in time: the data gets older.
                there = sum(replay["exams"].values()) + replay["archived"]
                self.assertEqual((there, replay["differing"]), (sum(states.values()), 0))

    def unpacked(self, name: str) -> demo.Nodes:
        nodes = self.federation("lyon")
        shutil.rmtree(nodes.folder)
        with tarfile.open(os.path.join(RELEASED, name + ".tar.xz")) as archive:
            archive.extractall(nodes.folder)
        return nodes

    def replay(self, nodes: demo.Nodes) -> dict:
        data = nodes.path("lyon", "data")
        return json.loads(nodes.vigie("journal", "replay", data, "--json", config=None))

    def with_free_ports(self, nodes: demo.Nodes) -> None:
        text = nodes.text("lyon")
        first = min(int(port) for port in re.findall(r'127\.0\.0\.1:(\d+)"', text))
        base = demo.free_base(1)
        nodes.write("lyon", re.sub(r'(127\.0\.0\.1:)(\d+)"',
                                   lambda m: f'{m[1]}{int(m[2]) - first + base}"', text))


if __name__ == "__main__":
    demo.main()
