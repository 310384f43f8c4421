"""The board's routes, and the JSON keys of its API, of the nodes' replies and of `vigie --json`."""
import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import reference  # it puts the replies' generator on the path
from reply_headers import Replies, Struct

from .releases import ALWAYS, OPTIONAL, ROOT, released

Json = dict[str, Any]


class OpenApi:
    def __init__(self, document: Json) -> None:
        self.components = document["components"]

    def resolved(self, node: Json) -> Json:
        if "$ref" not in node:
            return node
        *_, kind, name = node["$ref"].split("/")
        return self.resolved(self.components[kind][name])

    def keys(self, node: Json, path: str, is_request: bool) -> Iterator[str]:
        """The keys and values under `path`. The values of a named schema are listed once, by api()."""
        yield from (f"{path}={value}" for value in node.get("enum", []) if value)
        schema = self.resolved(node)
        for key, inner in schema.get("properties", {}).items():
            if key in schema.get("required", []):
                yield f"{path}.{key}" + ("" if is_request else ALWAYS)
            else:
                yield f"{path}.{key}" + (OPTIONAL if is_request else "")
            if key != "request_warnings" or path == "BadRequest":  # the same in every reply
                yield from self.keys(inner, f"{path}.{key}", is_request)
        for keyword, step in (("items", "[]"), ("additionalProperties", ".*")):
            if isinstance(schema.get(keyword), dict):
                yield from self.keys(schema[keyword], path + step, is_request)
        for part in schema.get("allOf", []) + schema.get("oneOf", []) + schema.get("anyOf", []):
            ops = self.resolved(part).get("properties", {}).get("op", {}).get("enum", [])
            for step in [f"<{op}>" for op in ops] or [""]:  # the messages of a WebSocket
                yield from self.keys(part, path + step, is_request)

    def body(self, message: Json, path: str) -> Iterator[str]:
        for content in message.get("content", {}).values():
            yield from self.keys(content.get("schema", {}), path, path == "request")

    def operation(self, operation: Json) -> Iterator[str]:
        for parameter in map(self.resolved, operation["parameters"]):
            name = f"{parameter['in']}.{parameter['name']}"
            yield name + ("" if parameter.get("required") else OPTIONAL)
            yield from self.keys(parameter["schema"], name, True)
        yield from self.body(operation.get("requestBody", {}), "request")
        yield from self.keys(operation.get("x-client-messages", {}), "request", True)
        for status, response in operation["responses"].items():
            yield from self.body(response, status)  # a shared response is a reference, without content


def api(build: Path) -> Iterator[str]:
    """From the document that the board embeds, and checks each request against."""
    document = json.loads((build / "openapi.json").read_text("utf-8"))
    description = OpenApi(document)
    for path, operations in document["paths"].items():
        for method, operation in operations.items():
            route = f"{method.upper()} {path}"
            yield f"route {route}"
            yield from (f"api {route} {key}" for key in description.operation(operation))
    for name, response in description.components["responses"].items():
        yield from (f"api {key}" for key in description.body(response, name))
    for name, schema in description.components["schemas"].items():
        yield from (f"api {name}={value}" for value in schema.get("enum", []) if value)


def struct_keys(declared: Replies, struct: Struct, path: str) -> Iterator[str]:
    for member in struct.members:
        if "board" in member.marks:
            continue
        key = f"{path}.{member.key}"
        yield key
        for name in declared.enums.keys() & declared.resolved(member.type).names():
            yield from (f"{key}={value}" for value in declared.enums[name].names.values())
        for inner in declared.structs_in(member):
            yield from struct_keys(declared, inner, key)


def replies() -> Iterator[str]:
    """A reply is a struct that no other one contains or extends, or that the last release lists as one."""
    declared = Replies()
    parts: set[str] = set()
    for struct in declared.structs.values():
        parts.update(struct.bases, (one.name for key in struct.members for one in declared.structs_in(key)))
    parts -= {key.partition(".")[0] for key in released("reply")}
    for name in declared.structs.keys() - parts:
        yield from struct_keys(declared, declared.structs[name], f"reply {name}")


def printed() -> Iterator[str]:
    """JSON without a struct. The keys come from the code; the manual only names their subcommand."""
    written = reference.written_keys()
    heading = ""
    for line in (ROOT / "ops/docs/json-keys.md").read_text("utf-8").splitlines():
        if line.startswith("## "):
            heading = line.strip("# `")
        item = re.match(r"- ((?:`[^`]+`(?:, )?)+)", line)
        subjects = re.findall(r"`([^`]+)`", item[1]) if item else ["*" if heading == "Consoles" else heading]
        kind = "console" if heading == "Consoles" else "output"
        for file, functions in re.findall(r"<!--code:(\w+):(\S+?)-->", line):
            keys = [key for function in functions.split(",") for key in written.get((file, function), [])]
            yield from (f"{kind} {subject} .{key}" for subject in subjects for key in keys)
    for (file, _), keys in written.items():
        if "audit" in file:  # it has a page of its own, without markers
            yield from (f"output audit .{key}" for key in keys)
    for op, keys in reference.emitted_keys().items():
        yield f"console {op}"
        yield from (f"console {op} .{key}" for key in keys)
