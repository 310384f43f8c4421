#!/usr/bin/python3
"""Builds the board's OpenAPI document from the fragments in this folder.

A fragment is a part of an OpenAPI 3.0.3 document. README.md lists the abbreviations that it may use.
"""
import argparse
import json
import re
import sys
from pathlib import Path
from typing import Any

import yaml  # type: ignore[import]

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parents[3] / "messages/replies/generator"))
from protocol_schemas import Json, Protocol  # noqa: E402
from reply_headers import HeaderError, Replies  # noqa: E402
from reply_schemas import ReplySchemas  # noqa: E402

FOLDER = Path(__file__).resolve().parent
PREFIX = "/api/v1"
ERRORS = {202: "Kept", 400: "BadRequest", 401: "NotLoggedIn", 403: "Forbidden", 404: "NotFound",
          409: "Conflict", 413: "TooLarge", 423: "Locked", 431: "TooLarge", 500: "Failure",
          503: "Unavailable"}
COMMON_ERRORS = [400, 401, 403, 413, 423, 431, 500, 503]
BODY_BYTES = 16 * 1024
BASE_SCHEMAS = ["Study"]  # clients use them, although only other schemas extend them


class FragmentError(Exception):
    pass


def plain(node: yaml.Node) -> Any:
    """Reads YAML as JSON would: `on`, `no` and dates are strings, and so are all keys."""
    if isinstance(node, yaml.MappingNode):
        return {key.value: plain(value) for key, value in node.value}
    if isinstance(node, yaml.SequenceNode):
        return [plain(item) for item in node.value]
    if not node.style and not node.value:
        raise FragmentError(f"line {node.start_mark.line + 1}: no value; quote a text that has commas")
    is_literal = not node.style and re.fullmatch(r"true|false|null|-?(0|[1-9]\d*)(\.\d+)?", node.value)
    return json.loads(node.value) if is_literal else node.value


def merge(document: Json, fragment: Json, depth: int = 3) -> None:
    """Operations and components, three levels down, must be defined once."""
    for key, value in fragment.items():
        if key not in document:
            document[key] = value
        elif isinstance(value, list):
            document[key] += value
        elif isinstance(value, dict) and depth > 1:
            merge(document[key], value, depth - 1)
        else:
            raise FragmentError(f"{key} is defined twice")


def complete_objects(node: Any) -> None:
    """Gives each schema with properties its type, and turns each x-optional into `required`."""
    if isinstance(node, dict) and "properties" in node:
        node.setdefault("type", "object")
    if isinstance(node, dict) and "x-optional" in node:
        optional = node.pop("x-optional")
        if unknown := set(optional) - set(node["properties"]):
            raise FragmentError(f"x-optional names no property: {sorted(unknown)}")
        if required := [name for name in node["properties"] if name not in optional]:
            node["required"] = required
    for child in node.values() if isinstance(node, dict) else node if isinstance(node, list) else ():
        complete_objects(child)


def extended(base: Json, more: Json) -> Json:
    out = {**base, **more}
    if "properties" in out:
        out["properties"] = {**base.get("properties", {}), **more.get("properties", {})}
    for key in ("required", "enum"):
        if key in out:
            out[key] = list(dict.fromkeys(base.get(key, []) + more.get(key, [])))
    return out


def target(components: Json, reference: str, kind: str = "schemas") -> tuple[str, Json]:
    """The full reference, and what it refers to."""
    if reference.startswith("#"):
        kind, reference = reference.split("/")[-2:]
    if reference not in components[kind]:
        raise FragmentError(f"$ref {reference}: no fragment defines it in components.{kind}")
    return f"#/components/{kind}/{reference}", components[kind][reference]


def flattened(components: Json, schema: Json) -> Json:
    """Joins the parts of an allOf, so that the board and validators see all fields in one place."""
    if len(schema.get("allOf", [])) < 2:
        return schema
    out: Json = {}
    for part in schema["allOf"]:
        body = target(components, part["$ref"])[1] if "$ref" in part else part
        out = extended(out, flattened(components, body))
    return extended(out, {key: value for key, value in schema.items() if key != "allOf"})


def expanded(components: Json, node: Any, kind: str = "schemas") -> Any:
    """With full references, which OpenAPI 3.0 allows no siblings."""
    if isinstance(node, list):
        return [expanded(components, item, kind) for item in node]
    if not isinstance(node, dict):
        return node
    out = {key: expanded(components, value, "parameters" if key == "parameters" else "schemas")
           for key, value in flattened(components, node).items()}
    if "$ref" not in out:
        return {"in": "query", **out} if "name" in out and "schema" in out else out
    reference, referred = target(components, out.pop("$ref"), kind)
    if out.get("nullable"):  # it has no effect on a schema that is only referred to
        more = {**out, "enum": [None]} if "enum" in referred else out
        return expanded(components, extended(referred, more))
    return {"allOf": [{"$ref": reference}], **out} if out else {"$ref": reference}


def operations(document: Json) -> list[Json]:
    return [operation for item in document.get("paths", {}).values() for operation in item.values()]


def complete(operation: Json) -> None:
    """Adds what all operations share."""
    for key in ("operationId", "summary", "tags"):
        if not operation.get(key):
            raise FragmentError(f"an operation lacks {key}: {operation.get('operationId', operation)}")
    operation.setdefault("x-body-bytes", BODY_BYTES)
    parameters = operation.setdefault("parameters", [])
    if operation.get("security") != []:
        parameters += [{"$ref": "as"}, {"$ref": "person"}]
    parameters.append({"$ref": "language"})
    if body := operation.pop("x-body", None):
        operation["requestBody"] = {"required": True, "content": {"application/json": {"schema": body}}}
    responses = operation.pop("responses", {})
    if reply := operation.pop("x-reply", None):
        responses["200"] = {"description": "Success.", "content": {"application/json": {"schema": reply}}}
    for status in COMMON_ERRORS + operation.pop("x-errors", []):
        responses.setdefault(str(status), {"$ref": "#/components/responses/" + ERRORS[status]})
    operation["responses"] = dict(sorted(responses.items()))


def allow_warnings(components: Json, responses: Json) -> None:
    for response in responses.values():
        schema = response.get("content", {}).get("application/json", {}).get("schema", {})
        if "$ref" in schema:
            schema = target(components, schema["$ref"])[1]
        if "properties" in schema:
            schema["properties"]["request_warnings"] = {"$ref": "#/components/schemas/RequestWarnings"}


def read_fragments() -> tuple[Json, list[tuple[str, Json]]]:
    """The merged fragments, and their additions to schemas."""
    document: Json = {}
    additions: list[tuple[str, Json]] = []
    for file in sorted(FOLDER.glob("*.yaml"), key=lambda path: (path.stem != "common", path)):
        try:
            fragment = plain(yaml.compose(file.read_text("utf-8"), yaml.CSafeLoader))
            complete_objects(fragment)
            tags = fragment.pop("x-tags", [])
            for operation in operations(fragment):
                operation.setdefault("tags", tags)
            additions += fragment.pop("x-additions", {}).items()
            merge(document, fragment)
        except (FragmentError, yaml.YAMLError) as error:
            raise FragmentError(f"{file.name}: {error}") from None
    merge(document, Protocol().fragment())
    return document, additions


def add_replies(schemas: Json, replies: Json, node: Any) -> None:
    """Moves the schemas that `node` refers to, directly or not, from `replies` to `schemas`."""
    for name in re.findall(r'"\$ref": "(\w+)"', json.dumps(node)):
        if name in replies:
            merge(schemas, {name: replies.pop(name)}, depth=1)
            add_replies(schemas, replies, schemas[name])


def build() -> Json:
    document, additions = read_fragments()
    add_replies(document["components"]["schemas"], ReplySchemas(Replies()).named(),
                [document, additions, [{"$ref": name} for name in BASE_SCHEMAS]])
    for name, more in additions:
        document["components"]["schemas"][name] = extended(target(document["components"], name)[1], more)
    document["paths"] = {PREFIX + path.removeprefix(PREFIX): item for path, item in document["paths"].items()}
    for operation in operations(document):
        complete(operation)
    for response in document["components"]["responses"].values():
        response.setdefault("content", {"application/json": {"schema": {"$ref": "Refusal"}}})
    document = expanded(document["components"], document)
    for operation in operations(document):
        allow_warnings(document["components"], operation["responses"])
    allow_warnings(document["components"], document["components"]["responses"])
    return document


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--openapi", type=Path, metavar="FILE", help="write the OpenAPI document, as JSON")
    arguments = parser.parse_args()
    try:
        document = build()
    except (FragmentError, HeaderError) as error:
        sys.exit(f"nodes/board/api: {error}")
    if arguments.openapi:
        arguments.openapi.write_text(json.dumps(document, ensure_ascii=False, separators=(",", ":")), "utf-8")


if __name__ == "__main__":
    main()
