"""The protocol's commands and structs in OpenAPI, as nodes/board/json/schema_json.cpp converts them.

The sources are messages/schema/vigie.capnp, read through the `capnp` tool, and
messages/types/protocol/commands.inc.
"""
import ast
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Json = dict[str, Any]

ROOT = Path(__file__).resolve().parents[3]
MEANS = 0xe2b7c41d09f5a863  # the annotation's id
MEANINGS = {"exam": "ExamNumber", "moment": "Timestamp", "person": "DirectoryName", "site": "DirectoryName",
            "establishment": "DirectoryName", "file": "PatientPayload"}
BOARD_COMMANDS = ("attach", "detach")  # the board opens and closes sessions itself
REPORT_COMMANDS = ("sign", "preliminary", "revise_report")  # stored locally while there is no leader
LARGE_COMMANDS = ("submit", "apply_directory", "publish_roster", "reopen")
TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|<[^>]*>|[-+.\w]+|[()\[\]]')
COMMAND_ROW = re.compile(r'^COMMAND\(\w+, (\w+), (\w+),\s+\(([^)]*)\),\s+((?:"[^"]*"\s*)+),', re.MULTILINE)


def parse_text(token: str, tokens: Iterator[str]) -> Any:
    """One value in Cap'n Proto's text format. Its JSON converter cannot print a compiled schema."""
    if token == "(":
        return {key: parse_text(next(tokens), tokens) for key in iter(tokens.__next__, ")")}
    if token == "[":
        return [parse_text(item, tokens) for item in iter(tokens.__next__, "]")]
    if token.startswith('"'):
        return ast.literal_eval(token) if "\\" in token else token[1:-1]
    return int(token) if token.isdigit() else token


def compiled_schema() -> Json:
    binary = subprocess.check_output(["capnp", "compile", "-o-", ROOT / "messages/schema/vigie.capnp"])
    text = subprocess.check_output(["capnp", "convert", "--short", "binary:text",
                                    "/usr/include/capnp/schema.capnp", "CodeGeneratorRequest"], input=binary)
    tokens = iter(TOKEN.findall(text.decode()))
    return dict(parse_text(next(tokens), tokens))


def snake_case(name: str) -> str:
    return re.sub(r"(?<=.)([A-Z])", r"_\1", name).lower()


def described(schema: Json, source: Json) -> Json:
    comment = " ".join(source.get("docComment", "").split())
    return {**schema, "description": comment} if comment else schema


def enumerator(enum: str, number: int, name: str) -> str:
    if number == 0 and name in ("none", "unknown"):
        return ""
    if enum == "EventKind":
        return name[0].upper() + name[1:]
    return snake_case(name).upper() if enum in ("ExamState", "Modality") else snake_case(name)


class Protocol:
    """`schemas` collects every struct and enum that reference() has reached."""

    def __init__(self) -> None:
        request = compiled_schema()
        self.nodes = {node["id"]: node for node in request["nodes"]}
        self.sources = {source["id"]: source for source in request["sourceInfo"]}
        self.ids = {node["displayName"].partition(".capnp:")[2]: node["id"] for node in request["nodes"]}
        self.schemas: Json = {}

    def enumerators(self, name: str) -> list[str]:
        items = self.nodes[self.ids[name]]["enum"]["enumerants"]
        return [enumerator(name, number, item["name"]) for number, item in enumerate(items)]

    def reference(self, node_id: int) -> Json:
        node = self.nodes[node_id]
        name = node["displayName"].partition(".capnp:")[2]
        if name.endswith(".epoch"):
            return {"$ref": "Epoch"}
        if name in ("ExamRef", "AckCritical.exam"):
            return {"$ref": "ExamRef"}
        if "." in name:
            return self.struct(node)
        if name not in self.schemas:
            self.schemas[name] = {}  # a struct may contain itself
            body = {"type": "string", "enum": self.enumerators(name)} if "enum" in node else self.struct(node)
            self.schemas[name] = described(body, self.sources.get(node_id, {}))
        return {"$ref": name}

    def struct(self, node: Json) -> Json:
        fields = node["struct"].get("fields", [])
        sources = self.sources.get(node["id"], {}).get("members") or [{}] * len(fields)
        return {"type": "object",
                "properties": {snake_case(field["name"]): self.field(field, source)
                               for field, source in zip(fields, sources)}}

    def field(self, field: Json, source: Json) -> Json:
        if "group" in field:
            return self.reference(field["group"]["typeId"])
        meaning = next((self.enumerators("Meaning")[annotation["value"]["enum"]]
                        for annotation in field.get("annotations", []) if annotation["id"] == MEANS), "")
        if "data" in field["slot"]["type"] and not meaning:
            return {"type": "string", "maxLength": 0,
                    "description": "Binary data, which the API leaves empty."}
        return described(self.value(field["slot"]["type"], meaning), source)

    def value(self, capnp_type: Json, meaning: str) -> Json:
        ((kind, detail),) = capnp_type.items()
        if kind == "list":
            return {"type": "array", "items": self.value(detail["elementType"], meaning)}
        if meaning in MEANINGS:
            return {"$ref": MEANINGS[meaning]}
        if kind in ("struct", "enum"):
            return self.reference(detail["typeId"])
        if kind in ("uint64", "int64"):
            return {"type": "string", "pattern": r"^-?\d+$"}
        return {"type": {"bool": "boolean", "text": "string", "data": "string"}.get(kind, "integer")}

    def command_body(self, field: Json, needs_reason: bool) -> Json:
        struct = field["slot"]["type"].get("struct")
        body = self.reference(struct["typeId"]) if struct else {"$ref": "ExamRef"}
        if body == {"$ref": "ExamRef"}:
            return {"$ref": "ExamCommand"}
        schema = self.schemas[body["$ref"]]
        required = [name for name, one in schema["properties"].items()
                    if name == "exam" or one.get("$ref") in ("Urgency", "ReaderMode")
                    or (name == "reason" and needs_reason)]
        if required:
            schema["required"] = required
        return body

    def command_paths(self) -> Json:
        fields = {snake_case(field["name"]): field
                  for field in self.nodes[self.ids["Command"]]["struct"]["fields"]}
        paths = {}
        table = (ROOT / "messages/types/protocol/commands.inc").read_text("utf-8")
        for name, finds, senders, does in COMMAND_ROW.findall(table):
            roles = [role for role in re.findall(r"\w+", senders) if role != "node"]
            if roles == ["everyone"]:
                roles = [role for role in self.enumerators("Role") if role not in ("", "node")]
            if not roles or name in BOARD_COMMANDS:
                continue
            summary = "".join(re.findall(r'"([^"]*)"', does))
            body = self.command_body(fields[name], finds.endswith("_reason"))
            paths["/commands/" + name] = {"post": {
                "operationId": fields[name]["name"], "tags": ["Commands"], "x-roles": roles,
                "summary": summary[0].upper() + summary[1:], "description": "By: " + ", ".join(roles),
                "parameters": [{"$ref": "role"}], "x-body": body, "x-reply": {"$ref": "CommandReply"},
                "x-body-bytes": (1024 if name in LARGE_COMMANDS else 256) * 1024,
                "x-errors": [202, 404, 409] if name in REPORT_COMMANDS else [404, 409]}}
        return paths

    def fragment(self) -> Json:
        self.reference(self.ids["Event"])
        self.reference(self.ids["OrderKey"])
        self.reference(self.ids["ReaderState"])
        return {"paths": self.command_paths(), "components": {"schemas": self.schemas}}
