"""Which of the SDK's headers and C++ names the user docs show. They show every name of the other kinds."""
import functools
import re
from pathlib import Path

PAGES = ("ops/docs/sdk.md", "ops/docs/reading-clients.md")
#: What the library alone uses, in the headers that those pages name as the reference.
INTERNAL = re.compile(r"(?s)(\n private:|// What the client tells|class (Lane|SessionRouter) \{).*?\n\};")
#: Types and members that the documented ones need, or that the pages name only in prose.
IMPLIED = {"Reason", "Request", "Concern", "Centre", "Endpoint", "address", "text_of", "frames",
           "local_frames", "local_news"}
NAMESPACES = {"vigie", "client", "settings", "link"}


@functools.cache
def shown(root: Path) -> tuple[set[str], set[str]]:
    """The headers, and the words of the pages' code, the examples, those headers and the protocol's types."""
    def read(name: str | Path) -> str:
        return (root / name).read_text("utf-8")

    code = " ".join(span for page in PAGES for span in re.findall(r"(?s)```.*?```|`[^`]+`", read(page)))
    code += "".join(map(read, (root / "ops/packaging/example").rglob("*.cpp")))
    headers = {f"nodes/client/{name}" for name in re.findall(r"\w+\.hpp", code)}
    code += "".join(INTERNAL.sub("", read(header)) for header in headers)
    words = set(re.findall(r"\w+", re.sub(r"//.*", "", code)))
    words.update(re.findall(r"(?m)^(?:struct|enum) (\w+)", read("messages/schema/vigie.capnp")),
                 re.findall(r"(?m)^COMMAND\((\w+)", read("messages/types/protocol/commands.inc")))
    return headers, (words | IMPLIED) - {"Lane", "limits"}  # those are there by chance


def is_documented(line: str, root: Path) -> bool:
    headers, words = shown(root)
    kind, _, name = line.partition(" ")
    if kind != "c++":
        return kind != "header" or name in headers
    if name == "vigie::is_open":  # of an Exam, unlike Assignment::is_open
        return False
    parts = [part for part in name.split("::") if part not in NAMESPACES]
    # A documented type of the protocol comes with all its members.
    return set(parts if name.startswith("vigie::client::") else parts[:1]) <= words
