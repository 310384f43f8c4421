"""Validates the board's replies against its OpenAPI document. An undocumented key is a fault."""
import json
import re
import urllib.parse

import jsonschema


class Description:
    def __init__(self, document):
        self.document, self.faults, self.strict_schemas = document, set(), {}
        self.valid_items = set()
        self.validator = jsonschema.validators.extend(jsonschema.Draft4Validator, {"items": self.check_items})
        #: By method and path, with their parameters resolved.
        self.operations = {
            (method.upper(), path.removeprefix("/api/v1/")):
            {**operation, "parameters": [self.resolved(one) for one in operation["parameters"]]}
            for path, item in document["paths"].items() for method, operation in item.items()}
        self.patterns = {path: re.compile(path.replace("{name}", "[^/]+")) for _, path in self.operations}

    def resolved(self, node):
        if "$ref" not in node:
            return node
        _, _, kind, name = node["$ref"].split("/")
        return self.document["components"][kind][name]

    def pattern_of(self, target):
        """The document's path for a request's; the request's own if there is none."""
        path = target.partition("?")[0]
        return next((name for name, pattern in self.patterns.items() if pattern.fullmatch(path)), path)

    def strict(self, schema):
        """An OpenAPI 3.0.3 schema as JSON Schema, without references, and closed to further keys."""
        if "$ref" in schema:
            return self.strict(self.resolved(schema))
        if id(schema) in self.strict_schemas:
            return self.strict_schemas[id(schema)]
        out = self.strict_schemas[id(schema)] = dict(schema)
        if "properties" in schema:
            out["properties"] = {name: self.strict(one) for name, one in schema["properties"].items()}
            out.setdefault("additionalProperties", False)
        for key in ("items", "additionalProperties"):
            if isinstance(schema.get(key), dict):
                out[key] = self.strict(schema[key])
        for key in schema.keys() & {"allOf", "anyOf", "oneOf"}:
            out[key] = [self.strict(one) for one in schema[key]]
        if schema.get("nullable"):  # it widens only `type`: `enum` and `allOf` still apply
            out["type"] = [schema["type"], "null"]
        return out

    def check_items(self, validator, schema, items, _):
        """Lists repeat their rows from one reply to the next, so each is validated once."""
        for index, item in enumerate(items if isinstance(items, list) else ()):
            key = id(schema), repr(item)
            errors = [] if key in self.valid_items else list(validator.descend(item, schema, path=index))
            if not errors:
                self.valid_items.add(key)
            yield from errors

    def check(self, name, schema, value):
        for error in self.validator(self.strict(schema)).iter_errors(value):
            self.faults.add(f"{name}: {re.sub(r'[0-9]+', '*', error.json_path)}: {error.message[:200]}")

    def check_reply(self, method, target, status, content_type, body):
        """A request that no operation describes must be refused."""
        path = self.pattern_of(target)
        name, operation = f"{method} {path} {status}", self.operations.get((method, path))
        if operation:
            content = self.resolved(operation["responses"].get(str(status), {})).get("content", {})
        else:
            content = self.document["components"]["responses"]["NotFound"]["content"] if status >= 400 else {}
        if content_type not in content:
            self.faults.add(f"{name}: {content_type} is not described")
        elif status == 101:
            self.check_message(json.loads(body))
        elif content_type == "application/json":
            self.check(name, content[content_type]["schema"], json.loads(body))

    def take_faults(self):
        faults, self.faults = self.faults, set()
        return sorted(faults)

    def check_message(self, message):
        kinds = self.document["components"]["schemas"]["EventMessage"]["oneOf"]
        by_op = {op: kind for kind in kinds for op in self.resolved(kind)["properties"]["op"]["enum"]}
        self.check(message["op"], by_op[message["op"]], message)

    def example_queries(self, method, path):
        """A query with the required parameters, and one more for each other parameter that has an example."""
        examples, required = {}, {}
        for parameter in self.operations[method, path]["parameters"]:
            schema = {"default": None, **self.resolved(parameter["schema"]), **parameter}
            value = schema.get("example", schema["default"])
            value = next(filter(None, schema.get("enum", ())), None) if value is None else value
            if parameter["in"] == "query" and value is not None:
                text = str(value).lower() if isinstance(value, bool) else value
                (required if parameter.get("required") else examples)[parameter["name"]] = text
        queries = [required, *({**required, name: value} for name, value in examples.items())]
        return [urllib.parse.urlencode(query) for query in queries]
