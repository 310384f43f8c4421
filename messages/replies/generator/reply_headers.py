"""Reads the structs, enums and aliases of messages/replies. ../README.md gives the grammar."""
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

FOLDER = Path(__file__).resolve().parents[1]
INTEGERS = {"int", "std::size_t", *(f"std::{u}int{bits}_t" for u in ("", "u") for bits in (8, 16, 32, 64))}
IDS = {name for header in (FOLDER.parent / "types").rglob("*.hpp")
       for name in re.findall(r"^using (\w+) = Strong<", header.read_text("utf-8"), re.MULTILINE)}
# The reader tries name_of() on every byte. See named_max in conversion.hpp before adding an enum.
PROTOCOL_ENUMS = {"AgeClass", "Concern", "EventKind", "ExamState", "LocalState", "Membership", "Modality",
                  "Purpose", "Region", "ReportKind", "Role", "Side", "StudyState", "TaskKind", "Urgency",
                  "Verdict"}
UNINITIALISED = {"bool", "double", "std::array"} | INTEGERS | PROTOCOL_ENUMS
TEMPLATES = {"std::optional", "Nullable", "Blank", "std::vector", "std::array", "std::map", "Pairs"}
BUILT_IN = {"std::string", "Json", "UtcTime", "FedTime", "Millis", "Epoch"} | UNINITIALISED | IDS | TEMPLATES
MARKS = {"key", "sparse", "decimal", "tracked", "omits_withheld", "board", "no_api", "optional",
         "ref", "values", "schema", "name", "inline", "array"}
DECLARATION = re.compile(r"""(?P<comment>(?:^///.*\n)*)^(?:
      struct\ (?P<struct>\w+)(?:\ :\ (?P<bases>[\w, ]+))?\ \{(?P<members>|\n(?:.*\n)*?)\};
    | enum\ class\ (?P<enum>\w+)\ :\ std::uint8_t\ \{(?P<enumerators>(?s:.*?))\};
    | (?<!>\n)using\ (?!Json\ )(?P<alias>\w+)\ =\s(?P<type>[^;]+);(?P<after>(?:\s*///<.*)*)
    | (?P<other>struct\ .*))""", re.MULTILINE | re.VERBOSE)
MEMBER = re.compile(r"(?P<type>[\w:]+(?:<[^;]*>)?) (?P<name>\w+)(?P<initialiser> = [^,;]+|\{\})?;")


class HeaderError(Exception):
    pass


@dataclass
class Type:
    name: str
    arguments: list["Type"]

    def names(self) -> list[str]:
        """Its own name, and those of the types in it."""
        inner = self.arguments[:1] if self.name == "std::array" else self.arguments
        return [self.name, *(name for argument in inner for name in argument.names())]


@dataclass
class Declaration:
    name: str
    description: str
    marks: dict[str, str]

    @property
    def key(self) -> str:
        return self.marks.get("key", self.name.removesuffix("_")).strip('"')


@dataclass
class Member(Declaration):
    type: Type
    is_initialised: bool = True


@dataclass
class Enum(Declaration):
    header: str
    names: dict[str, str]  # by enumerator, without `unrecognised`


@dataclass
class Struct(Declaration):
    header: str
    bases: list[str]
    members: list[Member] = field(default_factory=list)  # with the inherited ones
    has_extras: bool = False
    is_tracked: bool = False  # it declares a tracked member itself


def parse_comment(comment: str) -> tuple[str, dict[str, str]]:
    description, *parts = re.split(r"(?:^| )@(\w+)", " ".join(re.sub("///<?", " ", comment).split()))
    marks = {mark: value.strip() for mark, value in zip(parts[::2], parts[1::2])}
    if unknown := set(marks) - MARKS:
        raise HeaderError(f"unknown mark @{min(unknown)}")
    return description, marks


def parse_type(text: str) -> Type:
    open_types = [Type("", [])]
    for token in re.findall(r"[\w:]+|[<>]", text):
        if token == "<":
            open_types.append(open_types[-1].arguments[-1])
        elif token == ">":
            open_types.pop()
        else:
            open_types[-1].arguments.append(Type(token, []))
    return open_types[0].arguments[0]


def statements(body: str) -> Iterator[tuple[str, str]]:
    """The code and the documentation of each statement of a struct."""
    code = comment = ""
    for line in re.sub(r"\n *///<", "", body).splitlines():
        more, _, remark = line.partition("//")
        code = f"{code} {more.strip()}".strip()
        comment += " //" + remark if remark.startswith("/") else ""
        if code.endswith((";", "}")) and code.count("{") == code.count("}"):
            yield code, comment
            code = comment = ""


def parse_enum(match: re.Match[str], header: str) -> Enum:
    body = re.sub(r"(///.*)|//.*", r"\1", match["enumerators"])
    items = re.findall(r"((?:///.*\s*)*)(\w+),?((?:\s*///<.*)*)", body)
    if items[0][1] != "unrecognised" or "=" in re.sub("///.*", "", body):
        raise HeaderError("an enum starts with `unrecognised`, and has no numbers")
    keys = {name: Declaration(name, *parse_comment(before + after)).key for before, name, after in items[1:]}
    return Enum(match["enum"], *parse_comment(match["comment"]), header, keys)


class Replies:
    """All declarations of a folder, by name. A type is declared before it is used, as in C++."""

    def __init__(self, folder: Path = FOLDER) -> None:
        self.structs: dict[str, Struct] = {}
        self.enums: dict[str, Enum] = {}
        self.aliases: dict[str, Member] = {}
        self.headers: list[str] = []
        for header in sorted(folder.glob("*.hpp")):
            self.read_header(header)

    def read_header(self, header: Path) -> None:
        if header.stem in self.headers:
            return
        self.headers.append(header.stem)
        text = header.read_text("utf-8")
        for included in re.findall(r'#include "messages/replies/(.*)"', text):
            self.read_header(header.with_name(included))
        for match in DECLARATION.finditer(text):
            name = match["struct"] or match["enum"] or match["alias"] or match["other"]
            try:
                self.declare(name, match, header.stem)
            except HeaderError as error:
                raise HeaderError(f"{header}: {name}: {error}") from None

    def is_known(self, name: str) -> bool:
        return any(name in names for names in (BUILT_IN, self.structs, self.enums, self.aliases))

    def declare(self, name: str, match: re.Match[str], header: str) -> None:
        if self.is_known(name):
            raise HeaderError("another type has this name")
        if match["struct"]:
            self.structs[name] = self.parse_struct(match, header)
        elif match["enum"]:
            self.enums[name] = parse_enum(match, header)
        elif match["alias"]:
            comment = parse_comment(match["comment"] + match["after"])
            self.aliases[name] = Member(name, *comment, parse_type(match["type"]))
        else:
            raise HeaderError("expected `struct Name {` or `struct Name : Base {` on a line of its own")

    def parse_struct(self, match: re.Match[str], header: str) -> Struct:
        bases = re.findall(r"\w+", match["bases"] or "")
        struct = Struct(match["struct"], *parse_comment(match["comment"]), header, bases)
        for base in bases:
            if base not in self.structs:
                raise HeaderError(f"its base {base} is not a reply")
            struct.members += self.structs[base].members
            struct.has_extras |= self.structs[base].has_extras
        for code, comment in statements(match["members"]):
            if re.fullmatch(r"Extras extras( = \{\}|\{\})?;", code):
                struct.has_extras = True
            elif moved := re.fullmatch(r"using \w+::(\w+);", code):
                last = moved[1]
                struct.members.sort(key=lambda member: member.name == last)
            elif found := MEMBER.fullmatch(code):
                struct.members.append(Member(found["name"], *parse_comment(comment),
                                             parse_type(found["type"]), bool(found["initialiser"])))
                struct.is_tracked |= "tracked" in struct.members[-1].marks
            elif not re.match(r"[\w:<>,&* ]*(operator\W+)?\(.*\) const\b", code):
                raise HeaderError(f"expected one member: {code}")
        for member in struct.members:
            if problem := self.problem_of(member, struct):
                raise HeaderError(f"{member.name} {problem}")
        return struct

    def resolved(self, of: Type) -> Type:
        """Without aliases."""
        if of.name in self.aliases:
            return self.resolved(self.aliases[of.name].type)
        return Type(of.name, [self.resolved(argument) for argument in of.arguments])

    def structs_in(self, member: Member) -> list[Struct]:
        return [self.structs[name] for name in self.resolved(member.type).names() if name in self.structs]

    def problem_of(self, member: Member, struct: Struct) -> str:
        names = self.resolved(member.type).names()
        if unknown := [name for name in names if not self.is_known(name)]:
            return f"has the unknown type {unknown[0]}"
        if {"std::optional", "Blank"} & set(names[1:]):
            return "has std::optional or Blank inside another type; use Nullable"
        if not member.is_initialised and (names[0] in UNINITIALISED or names[0] in self.enums):
            return "needs an initialiser"
        if sum(other.key == member.key for other in struct.members) > 1:
            return "has the key of another member"
        if "board" in member.marks and names[0] != "std::optional" and "sparse" not in member.marks:
            return "is set by the board, so it must be std::optional or @sparse"
        for inner in self.structs_in(member):
            if struct.has_extras and not inner.has_extras and "board" not in member.marks:
                return f"would lose unknown keys: {inner.name} needs `Extras extras`"
            if "tracked" in member.marks and not (inner.is_tracked and names[:-1] == ["std::vector"]):
                return "is @tracked, so it must be a vector of structs that have @tracked members"
        return ""
