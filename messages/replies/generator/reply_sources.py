#!/usr/bin/python3
"""reply_sources.py FOLDER: writes the JSON writers and readers of each header NAME.hpp to NAME_json.cpp."""
import json
import sys
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True
from reply_headers import Enum, HeaderError, Member, Replies, Struct  # noqa: E402


def call(replies: Replies, member: Member) -> str:
    """The member's call of an ObjectWriter or ObjectReader."""
    outer = replies.resolved(member.type).name
    by_type = {"std::optional": "optional", "Blank": "blank"}.get(outer, "always")
    function = next((mark for mark in ("decimal", "sparse") if mark in member.marks), by_type)
    return f'{function}("{member.key}", reply.{member.name});'


def enum_lines(enum: Enum) -> Iterator[str]:
    """A switch, so that the compiler checks the list against the enum."""
    yield f"std::string_view name_of({enum.name} value) {{"
    yield "  switch (value) {"
    yield f"    case {enum.name}::unrecognised: break;"
    yield from (f'    case {enum.name}::{value}: return "{name}";' for value, name in enum.names.items())
    yield "  }"
    yield '  return "?";'
    yield "}\n"


def array_lines(struct: Struct) -> Iterator[str]:
    values = [f"reply.{member.name}" for member in struct.members]
    yield f"Json json_of(const {struct.name}& reply) {{"
    yield f"  return Json::array({{{', '.join(f'json_of({value})' for value in values)}}});"
    yield "}"
    yield f"bool read_into(const Json& json, {struct.name}& reply) {{"
    yield f"  return json.is_array() && json.size() >= {len(struct.members)}"
    yield from (f"      && read_into(json[{at}], {value})" for at, value in enumerate(values))
    yield ";}\n"


def conversion_lines(replies: Replies, struct: Struct) -> Iterator[str]:
    yield f"Json json_of(const {struct.name}& reply) {{"
    yield f"  ObjectWriter out({len(struct.members)});"
    yield from (f"  out.{call(replies, member)}" for member in struct.members)
    yield f"  return out.finish({'reply' if struct.has_extras else ''});"
    yield "}"
    yield f"template Json to_json(const {struct.name}&);\n"
    yield f"bool read_into(const Json& json, {struct.name}& reply) {{"
    yield "  if (!json.is_object()) return false;"
    yield "  ObjectReader in(json);"
    yield from (f"  in.{call(replies, member)}" for member in struct.members)
    if struct.has_extras:
        yield "  in.finish(reply.extras);"
    yield "  return true;"
    yield "}"
    yield f"template {struct.name} read(const Json&);\n"


def withholding_lines(replies: Replies, struct: Struct) -> Iterator[str]:
    tracked = [member for member in struct.members if "tracked" in member.marks]
    yield f"void keep_tracked({struct.name}& reply, [[maybe_unused]] WithheldKeys keys) {{"
    yield f"  {struct.name} shown;"
    for member in tracked:
        yield f"  shown.{member.name} = reply.{member.name};"
        if replies.structs_in(member):
            yield f"  for (auto& item : shown.{member.name}) keep_tracked(item, keys);"
    if "omits_withheld" in struct.marks:
        keys = json.dumps([member.key for member in tracked])[1:-1]
        yield f"  if (keys == WithheldKeys::omitted) shown.extras = only_keys({{{keys}}});"
    yield "  reply = std::move(shown);"
    yield "}"
    yield f"template void withhold({struct.name}&, WithheldKeys);\n"


def source_lines(replies: Replies, header: str) -> Iterator[str]:
    structs = [struct for struct in replies.structs.values() if struct.header == header]
    yield f"// Generated from messages/replies/{header}.hpp. Do not edit."
    yield f'#include "messages/replies/{header}.hpp"'
    yield '#include "messages/replies/reply_definitions.hpp"\n'
    yield "namespace vigie::replies {\n"
    for name in sorted({inner.name for struct in structs for member in struct.members
                        for inner in replies.structs_in(member) if inner.header != header}):
        yield f"Json json_of(const {name}&);"
        yield f"bool read_into(const Json&, {name}&);"
        yield f"void keep_tracked({name}&, WithheldKeys);\n"
    for enum in replies.enums.values():
        if enum.header == header:
            yield from enum_lines(enum)
    for struct in structs:
        yield from array_lines(struct) if "array" in struct.marks else conversion_lines(replies, struct)
        if struct.is_tracked:
            yield from withholding_lines(replies, struct)
    yield "}  // namespace vigie::replies\n"


def write_sources(replies: Replies, folder: Path) -> None:
    """Leaves an unchanged source alone, so that it is not compiled again."""
    folder.mkdir(parents=True, exist_ok=True)
    for header in replies.headers:
        source = folder / f"{header}_json.cpp"
        text = "\n".join(source_lines(replies, header))
        if not source.exists() or source.read_text("utf-8") != text:
            source.write_text(text, "utf-8")


if __name__ == "__main__":
    try:
        write_sources(Replies(), Path(sys.argv[1]))
    except HeaderError as error:
        sys.exit(str(error))
