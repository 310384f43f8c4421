"""The names of the C++ SDK and of the Python package."""
import ast
import importlib
import inspect
import json
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from .releases import OPTIONAL, ROOT

SCOPES = {"NamespaceDecl", "CXXRecordDecl", "EnumDecl"}
TEMPLATES = {"ClassTemplateDecl", "FunctionTemplateDecl", "TypeAliasTemplateDecl", "VarTemplateDecl"}
MEMBERS = {"CXXMethodDecl", "ConceptDecl", "EnumConstantDecl", "FieldDecl", "FunctionDecl", "TypeAliasDecl",
           "VarDecl"}


def declarations(node: dict[str, Any], scope: str) -> Iterator[str]:
    """The public names under a node of Clang's syntax tree."""
    kind, name = node.get("kind"), node.get("name", "")
    is_forward = kind == "CXXRecordDecl" and not node.get("completeDefinition")
    is_out_of_line = "parentDeclContextId" in node
    if name in ("", "detail") or node.get("isImplicit") or is_forward or is_out_of_line:
        return
    if kind in SCOPES | MEMBERS and not node.get("explicitlyDeleted"):
        yield scope + name
    if kind not in SCOPES | TEMPLATES:
        return
    access = "private" if node.get("tagUsed") == "class" else "public"
    for inner in node.get("inner", []):
        if inner.get("kind") == "AccessSpecDecl":
            access = inner["access"]
        elif access == "public":
            yield from declarations(inner, scope if kind in TEMPLATES else f"{scope}{name}::")


def sdk(build: Path) -> Iterator[str]:
    script = (build / "cmake_install.cmake").read_text("utf-8")
    headers = re.findall(r'/include/vigie/([^"]+)" TYPE FILE FILES "([^"]+)"', script)
    yield from (f"header {folder}/{Path(file).name}" for folder, file in headers)
    source = "".join(f'#include "{file}"\n' for _, file in headers if file.endswith(".hpp"))
    dump = subprocess.check_output(
        ["clang++-22", "-std=c++20", f"-I{ROOT}", "-fsyntax-only", "-Xclang", "-ast-dump=json",
         "-Xclang", "-ast-dump-filter=vigie", "-xc++", "-"], input=source, encoding="utf-8")
    for node in json.loads("[" + dump.replace("\n}\n{", "},{") + "]"):  # an object for each match
        if node.get("name") == "vigie":
            yield from (f"c++ {name}" for name in declarations(node, ""))


def arguments(name: str, function: Callable[..., object]) -> Iterator[str]:
    """A line for each way to pass an argument, so that adding an argument changes no line."""
    parameters = [one for one in inspect.signature(function).parameters.values() if one.name != "self"]
    for position, one in enumerate(parameters, 1):
        if one.kind in (one.POSITIONAL_ONLY, one.POSITIONAL_OR_KEYWORD):
            yield f"{name}({position}: {one.name})"
        if one.kind in (one.KEYWORD_ONLY, one.POSITIONAL_OR_KEYWORD):
            yield f"{name}({one.name}=)" + ("" if one.default is one.empty else OPTIONAL)


def class_members(name: str, exported: type) -> Iterator[str]:
    yield from (f"{name} extends {base.__name__}" for base in exported.__mro__[1:-1]
                if issubclass(base, Exception))
    members: set[str] = set()
    for base in exported.__mro__:
        if base.__module__.startswith("vigie."):
            members.update(vars(base), inspect.get_annotations(base))
            members.update(node.attr for node in ast.walk(ast.parse(inspect.getsource(base)))
                           if isinstance(node, ast.Attribute) and ast.unparse(node.value) == "self")
    if name == "python vigie.Assignment":  # only a Reader can construct one
        members.remove("__init__")
    for member in members:
        value = getattr(exported, member, None)
        if member in ("__enter__", "__exit__", "__iter__") or not member.startswith("_"):
            yield f"{name}.{member}"
        if inspect.isroutine(value) and (member == "__init__" or not member.startswith("_")):
            yield from arguments(f"{name}.{member}".removesuffix(".__init__"), value)


def python() -> Iterator[str]:
    folder = ROOT / "nodes/client/python"
    sys.path.insert(0, str(folder))
    for file in folder.glob("*/__init__.py"):
        package = importlib.import_module(file.parent.name)
        for export in package.__all__:
            name, value = f"python {package.__name__}.{export}", getattr(package, export)
            yield name
            if inspect.isclass(value):
                yield from class_members(name, value)
            elif inspect.isfunction(value):
                yield from arguments(name, value)
