"""Validates the board's replies against its OpenAPI document. An undocumented key is a fault."""
import re
import urllib.parse

import jsonschema

#: Of a longer list only both ends are validated: its rows are alike, and validation is slow.
ITEMS_MAX = 40


def sampled(value):
    if isinstance(value, dict):
        return {key: sampled(member) for key, member in value.items()}
    if isinstance(value, list):
        return [sampled(item) for item in (value if len(value) <= ITEMS_MAX else value[:3] + value[-3:])]
    return value


class Description:
    def __init__(self, document):
        self.document, self.faults, self.strict_schemas = document, set(), {}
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
        """As JSON Schema, without references, and closed to further keys."""
        if "$ref" in schema:
            if schema["$ref"] not in self.strict_schemas:
                self.strict_schemas[schema["$ref"]] = self.strict(self.resolved(schema))
            return self.strict_schemas[schema["$ref"]]
        out = dict(self.strict(schema["allOf"][0]) if "allOf" in schema else schema)
        if "properties" in schema:
            out["properties"] = {name: self.strict(one) for name, one in schema["properties"].items()}
            out.setdefault("additionalProperties", False)
        for key in ("items", "additionalProperties"):
            if isinstance(schema.get(key), dict):
                out[key] = self.strict(schema[key])
        if "oneOf" in schema:
            out["oneOf"] = [self.strict(one) for one in schema["oneOf"]]
        return {"anyOf": [out, {"type": "null"}]} if schema.get("nullable") else out

    def faults_of(self, name, schema, value):
        errors = jsonschema.Draft4Validator(self.strict(schema)).iter_errors(sampled(value))
        causes = (max(one.context, key=lambda part: len(part.absolute_path), default=one) for one in errors)
        return {f"{name}: {re.sub(r'[0-9]+', '*', one.json_path)}: {one.message[:200]}" for one in causes}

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
        elif content_type == "application/json":
            self.faults |= self.faults_of(name, content[content_type]["schema"], body)

    def take_faults(self):
        faults, self.faults = self.faults, set()
        return sorted(faults)

    def message_faults(self, messages):
        kinds = self.document["components"]["schemas"]["EventMessage"]["oneOf"]
        by_op = {op: kind for kind in kinds for op in self.resolved(kind)["properties"]["op"]["enum"]}
        return sorted({fault for one in list(messages)
                       for fault in self.faults_of(one["op"], by_op[one["op"]], one)})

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
