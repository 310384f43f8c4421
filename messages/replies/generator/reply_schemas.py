"""The OpenAPI schemas of the replies, with the abbreviated references of nodes/board/api."""
import json
import shlex
from typing import Any

from reply_headers import PROTOCOL_ENUMS, Declaration, Enum, Member, Replies, Struct, Type

Json = dict[str, Any]

SCALARS: dict[str, Json] = {
    "bool": {"type": "boolean"}, "double": {"type": "number"}, "std::string": {"type": "string"},
    "Blank": {"type": "string"}, "Json": {}, "UtcTime": {"$ref": "Timestamp"},
    **{name: {"$ref": name} for name in ("LogIndex", "Epoch", *PROTOCOL_ENUMS)},
    **{name: {"type": "integer", "format": "int64"}
       for name in ("std::int64_t", "std::uint64_t", "Millis", "FedTime", "Term")}}


def annotated(schema: Json, declaration: Declaration) -> Json:
    marks = declaration.marks
    nullable = {"nullable": True} if schema.get("nullable") else {}
    if "ref" in marks:
        schema = {"$ref": marks["ref"], **nullable}
    elif "values" in marks:
        values = [*shlex.split(marks["values"]), *([None] if nullable else [])]
        schema = {"type": "string", "enum": values, **nullable}
    elif "decimal" in marks:
        schema = {"type": "string"}
    more = json.loads(marks.get("schema", "{}"))
    schema = more if "type" in more else {**schema, **more}
    return {**schema, "description": declaration.description} if declaration.description else schema


def schema_name(declaration: Declaration) -> str:
    """Empty if the schema is written where it is used."""
    is_named = isinstance(declaration, Struct) and "inline" not in declaration.marks
    return declaration.marks.get("name", declaration.name if is_named else "")


class ReplySchemas:
    def __init__(self, replies: Replies) -> None:
        self.replies = replies
        self.declarations: dict[str, Struct | Enum | Member] = {
            **replies.aliases, **replies.enums, **replies.structs}

    def named(self) -> Json:
        return {schema_name(one): self.of(one) for one in self.declarations.values() if schema_name(one)}

    def of(self, declaration: Struct | Enum | Member) -> Json:
        if isinstance(declaration, Enum):
            return annotated({"type": "string", "enum": list(declaration.names.values())}, declaration)
        if isinstance(declaration, Member):
            return annotated(self.of_type(declaration.type), declaration)
        members = [member for member in declaration.members if "no_api" not in member.marks]
        schema: Json = {"type": "object", "properties": {member.key: self.of(member) for member in members}}
        if required := [member.key for member in members if self.is_required(member, declaration)]:
            schema["required"] = required
        return annotated(schema, declaration)

    def is_required(self, member: Member, struct: Struct) -> bool:
        if member.marks.keys() & {"optional", "sparse"}:
            return False
        if "board" in member.marks:
            return True
        is_omitted = "omits_withheld" in struct.marks and "tracked" not in member.marks
        return not is_omitted and self.replies.resolved(member.type).name != "std::optional"

    def of_type(self, of: Type) -> Json:
        if declaration := self.declarations.get(of.name):
            return {"$ref": schema_name(declaration)} if schema_name(declaration) else self.of(declaration)
        if of.name == "std::optional":
            return self.of_type(of.arguments[0])
        if of.name == "Nullable":
            return {**self.of_type(of.arguments[0]), "nullable": True}
        if of.name in ("std::map", "Pairs"):
            return {"type": "object", "additionalProperties": self.of_type(of.arguments[1])}
        if of.name in ("std::vector", "std::array"):
            size = of.arguments[-1].name
            bounds = {"minItems": int(size), "maxItems": int(size)} if size.isdigit() else {}
            return {"type": "array", "items": self.of_type(of.arguments[0]), **bounds}
        return dict(SCALARS.get(of.name, {"type": "integer"}))
