"""The keys of a reply as a nested Markdown list, for ops/reference.py."""
import re
import shlex

from reply_headers import FOLDER, IDS, INTEGERS, Member, Replies, Struct, Type


def quoted(names: list[str]) -> str:
    return ", ".join(f"`{name}`" if name else "empty" for name in names)


def either(names: list[str]) -> str:
    return " or ".join(quoted(names).rsplit(", ", 1)) + "."


def protocol_names(enum: str) -> list[str]:
    """The names of an enum of messages/types, if it is one that the page lists."""
    if enum == "TaskKind":
        return re.findall(r"(?m)^TASK\((\w+)", (FOLDER.parent / "types/tasks.inc").read_text("utf-8"))[1:]
    if enum not in ("AgeClass", "ExamState", "LocalState", "Membership", "Purpose", "ReportKind", "Side",
                    "Urgency"):
        return []
    code = "".join(header.read_text("utf-8") for header in (FOLDER.parent / "types").rglob("*.hpp"))
    (body,) = re.findall(rf"enum class {enum} : \S+ \{{([^}}]*)", re.sub("//.*", "", code))
    names = [name.rstrip("_") for name in re.findall(r"\w+", body) if name not in ("none", "unknown")]
    return [name.upper() for name in names] if enum == "ExamState" else names


class ReplyLists:
    """Describes each type once: in its own section if it has one, else where it is first used."""

    def __init__(self, replies: Replies, sections: dict[str, str]) -> None:
        """@param sections The heading under which each struct is listed."""
        self.replies = replies
        self.sections = sections
        self.places = dict(sections)  # where each type is described
        self.described: set[int] = set()  # an inherited member is the same object in each struct

    def own_members(self, struct: Struct) -> list[Member]:
        """Without those in the section of a base."""
        inherited = [member for base in struct.bases if base in self.sections
                     for member in self.replies.structs[base].members]
        return [member for member in struct.members
                if member not in inherited and "board" not in member.marks and member.key != "as_of"]

    def key(self, member: Member, struct: Struct) -> str:
        is_list = {"std::vector", "std::array"} & set(self.replies.resolved(member.type).names())
        is_map = self.replies.resolved(member.type).name in ("std::map", "Pairs")
        is_withheld = (struct.is_tracked and not member.marks.keys() & {"tracked", "no_api"}
                       and member.key not in ("withheld", "archived"))  # set afterwards
        suffix = ("{}" if is_map else "") + ("[]" if is_list else "")
        return f"`{member.key}{suffix}`" + ("\\*" if is_withheld else "")

    def type_text(self, of: Type, path: str) -> str:
        """Empty where the page's introduction gives the type."""
        if of.name in self.replies.structs:
            place = self.places.setdefault(of.name, path)
            return self.replies.structs[of.name].description if place == path else f"See `{place}`."
        if alias := self.replies.aliases.get(of.name):
            is_new = alias.description and self.places.setdefault(of.name, path) == path
            return alias.description if is_new else self.type_text(alias.type, path)
        if of.name in ("std::map", "Pairs"):
            key, value = of.arguments
            return ("By urgency. " if key.name == "Urgency" else "") + self.type_text(value, path)
        if of.arguments:
            return self.type_text(of.arguments[0], path) + (" May be null." if of.name == "Nullable" else "")
        enum = self.replies.enums.get(of.name)
        names = list(enum.names.values()) if enum else protocol_names(of.name)
        if names and self.places.setdefault(of.name, path) == path:
            return f"{either(names)} {enum.description if enum else ''}"
        return {"bool": "Boolean.", "Epoch": "`origin` and `index`."}.get(of.name, "")

    def meaning(self, member: Member, path: str) -> str:
        description = "" if id(member) in self.described else member.description
        self.described.add(id(member))
        if "values" in member.marks:
            kind = either(shlex.split(member.marks["values"]))
        elif "decimal" in member.marks:
            kind = "Decimal string."
        elif member.type.name in INTEGERS | IDS and member.key.endswith("_at"):
            kind = "Number."
        else:
            kind = self.type_text(member.type, path)
        if kind == "Boolean." and "sparse" in member.marks:
            kind = "Only if true."
        if kind.strip(". ").lower() in description.lower():
            kind = ""
        return " ".join(f"{description} {kind}".split())

    def lines(self, struct: Struct, path: str) -> list[str]:
        """Keys with the same meaning share a line. Those that need no explanation come first."""
        keys: dict[str, list[str]] = {"": []}
        for member in self.own_members(struct):
            inner_path = f"{path}.{member.key}"
            meaning = self.meaning(member, inner_path)
            text = f": {meaning}" if meaning else ""
            for inner in self.replies.structs_in(member):
                if self.places.setdefault(inner.name, inner_path) == inner_path:
                    text += "".join(f"\n  {line}" for line in self.lines(inner, inner_path))
            keys.setdefault(text, []).append(self.key(member, struct))
        return "\n".join(f"- {', '.join(names)}{text}" for text, names in keys.items() if names).splitlines()
