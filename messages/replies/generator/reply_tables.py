#!/usr/bin/python3
"""Rewrites each table of ops/docs/json-keys.md whose first heading is `Key <!-- STRUCT -->`."""
import re
import shlex
import sys

sys.dont_write_bytecode = True
from reply_headers import FOLDER, IDS, INTEGERS, Declaration, Member, Replies, Struct, Type  # noqa: E402

PAGE = FOLDER.parents[1] / "ops/docs/json-keys.md"
TABLE = re.compile(r"^\| Key <!-- (\w+) -->.*\n(?:\|.*\n)*", re.MULTILINE)
WITHHELD = "\\*"


def either(names: list[str]) -> str:
    *others, last = [f"`{name}`" if name else "empty" for name in names]
    return f"{', '.join(others)} or {last}" if others else last


def protocol_names(enum: str) -> list[str]:
    """The names of an enum of messages/types, if it is one that the page lists."""
    if enum not in ("AgeClass", "ExamState", "LocalState", "Membership", "Purpose", "ReportKind", "Side",
                    "TaskKind", "Urgency"):
        return []
    code = "".join(header.read_text("utf-8") for header in (FOLDER.parent / "types").glob("*.hpp"))
    (body,) = re.findall(rf"enum class {enum} : \S+ \{{([^}}]*)", re.sub("//.*", "", code))
    names = [name.rstrip("_") for name in re.findall(r"\w+", body) if name not in ("none", "unknown")]
    return [name.upper() for name in names] if enum == "ExamState" else names


class Tables:
    """Describes each type once: in its own table if it has one, else where it is first used."""

    def __init__(self, page: str) -> None:
        self.replies = Replies()
        self.places = {"Fact": ""}  # the key at which each type is described; only the board reads facts
        self.section = ""
        self.own_tables = {name: re.findall(r"(?m)^## (.*)", page[:page.index(f"<!-- {name} ")])[-1]
                           for name in TABLE.findall(page)}
        # An inherited member is the same object in each struct.
        self.described = {id(one) for name in self.own_tables for one in self.replies.structs[name].members}

    def own_members(self, struct: Struct) -> list[Member]:
        """Without those in the table of a base."""
        inherited = [member for base in struct.bases if base in self.own_tables
                     for member in self.replies.structs[base].members]
        return [member for member in struct.members
                if member not in inherited and "board" not in member.marks and member.key != "as_of"]

    def key(self, member: Member, struct: Struct) -> str:
        is_withheld = (struct.is_tracked and not member.marks.keys() & {"tracked", "no_api"}
                       and member.key not in ("withheld", "archived"))  # set afterwards
        return f"`{member.key}`" + (WITHHELD if is_withheld else "")

    def struct_text(self, struct: Struct, key: str) -> str:
        if section := self.own_tables.get(struct.name):
            return "the keys below" if section == self.section else f"the keys in {section}"
        if struct.name in self.places:
            return f"the keys of `{self.places[struct.name]}`"
        self.places[struct.name] = key
        parts = []
        for member in self.own_members(struct):
            meaning = "" if id(member) in self.described else self.meaning(member, is_brief=True)
            self.described.add(id(member))
            meaning = re.sub(r"^[A-Z](?=[a-z]*\b)(?!nix)", lambda first: first[0].lower(), meaning)
            parts.append(self.key(member, struct) + (f" ({meaning.rstrip('.')})" if meaning else ""))
        return ", ".join(parts) + self.remark(struct)

    def remark(self, declaration: Declaration | None) -> str:
        return f". {declaration.description.rstrip('.')}" if declaration and declaration.description else ""

    def type_text(self, of: Type, key: str) -> str:
        """Empty where the page's introduction gives the type."""
        if of.name in self.replies.structs:
            return self.struct_text(self.replies.structs[of.name], key)
        if alias := self.replies.aliases.get(of.name):
            is_new = self.places.setdefault(of.name, key) == key and alias.description
            return alias.description.rstrip(".") if is_new else self.type_text(alias.type, key)
        if of.name in ("std::optional", "Blank"):
            return self.type_text(of.arguments[0], key)
        if of.name == "Nullable":
            return (self.type_text(of.arguments[0], key) or "a value") + " or null"
        if of.name in ("std::vector", "std::array"):
            item = self.type_text(of.arguments[0], key)
            return f"list of {item}" if item else "list"
        if of.name in ("std::map", "Pairs"):
            by, item = of.arguments[0].name, self.type_text(of.arguments[1], key)
            return f"map of {item}" if "`" in item else "by urgency" if by == "Urgency" else "map"
        if of.name in INTEGERS | IDS | {"double"}:
            return "number"
        enum = self.replies.enums.get(of.name)
        names = list(enum.names.values()) if enum else protocol_names(of.name)
        if names and of.name not in self.places:
            self.places[of.name] = key
            return either(names) + self.remark(enum)
        return {"bool": "boolean", "Epoch": "the numbers `origin` and `index`"}.get(of.name, "")

    def meaning(self, member: Member, is_brief: bool = False) -> str:
        if "values" in member.marks:
            kind = either(shlex.split(member.marks["values"]))
        elif "decimal" in member.marks:
            kind = "decimal string"
        else:
            kind = self.type_text(member.type, member.key)
        if kind == "boolean" and "sparse" in member.marks:
            kind = "only if true"
        is_count = kind == "number" and not member.key.endswith("_at")  # see the page's introduction
        if is_count and (member.description or is_brief) or kind in member.description.lower():
            kind = ""
        if is_brief and member.description and kind in ("boolean", "map"):
            kind = ""
        return f"{member.description} {kind[:1].upper()}{kind[1:]}{'.' if kind else ''}".strip()

    def table(self, marker: re.Match[str]) -> str:
        """Keys with the same meaning share a row."""
        struct = self.replies.structs[marker[1]]
        self.section = self.own_tables[struct.name]
        rows: dict[str, list[str]] = {}
        for member in self.own_members(struct):
            rows.setdefault(self.meaning(member) or "String.", []).append(self.key(member, struct))
        return (f"| Key <!-- {struct.name} --> | Meaning |\n|---|---|\n"
                + "".join(f"| {', '.join(keys)} | {meaning} |\n" for meaning, keys in rows.items()))


def with_current_tables(page: str) -> str:
    return TABLE.sub(Tables(page).table, page)


if __name__ == "__main__":
    PAGE.write_text(with_current_tables(PAGE.read_text("utf-8")), "utf-8")
