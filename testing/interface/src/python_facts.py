"""Prints the facts of the Python package in the folder that the argument names. It reads the source, so nothing has to be built."""

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path

Function = ast.FunctionDef | ast.AsyncFunctionDef


def definitions(package: Path) -> dict[str, ast.stmt]:
    """Returns the classes, functions and type aliases of all modules, by their names."""
    found: dict[str, ast.stmt] = {}
    for module in sorted(package.glob("*.py")):
        for statement in ast.parse(module.read_bytes()).body:
            match statement:
                case ast.ClassDef(name=name) | ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name):
                    found[name] = statement
                case ast.Assign(targets=[ast.Name(id=name)]):
                    found[name] = statement
    return found


def is_public(name: str) -> bool:
    return not name.startswith("_") or name.endswith("__")


def text(annotation: ast.expr | None) -> str:
    if annotation is None:
        raise ValueError("something public has no type annotation")
    return ast.unparse(annotation)


def of_definition(name: str, definition: ast.stmt) -> Iterator[str]:
    if isinstance(definition, ast.ClassDef):
        yield from of_class(definition)
    elif isinstance(definition, Function):
        yield from of_function(name, definition)
    elif isinstance(definition, ast.Assign):
        yield f"{name}: {text(definition.value)}"


def of_class(definition: ast.ClassDef) -> Iterator[str]:
    name = definition.name
    yield f"{name}: class"
    bases = [text(base) for base in definition.bases]
    yield from (f"{name}: is {base}" for base in bases)
    yield from (f"{name}: @{text(decorator)}" for decorator in definition.decorator_list)
    fields = [member for member in definition.body if isinstance(member, ast.AnnAssign)]
    yield from (f"{name}.{text(field.target)}: {text(field.annotation)}" for field in fields if is_public(text(field.target)))
    if "NamedTuple" in bases:
        # Programs unpack it, so a further field is a break.
        yield f"{name}: tuple of {', '.join(text(field.target) for field in fields)}"
    for member in definition.body:
        if isinstance(member, Function):
            yield from of_attributes(name, member)
            if is_public(member.name):
                yield from of_function(f"{name}.{member.name}", member)


def of_attributes(owner: str, method: Function) -> Iterator[str]:
    """Lists the attributes that a constructor sets. Each has an annotation, or the type of the parameter from which it is set."""
    parameters = {each.arg: each.annotation for each in method.args.args + method.args.kwonlyargs}
    for statement in method.body if method.name == "__init__" else ():
        match statement:
            case ast.AnnAssign(target=ast.Attribute(attr=name), annotation=annotation) if is_public(name):
                yield f"{owner}.{name}: {text(annotation)}"
            case ast.Assign(targets=[ast.Attribute(attr=name)], value=value) if is_public(name):
                yield f"{owner}.{name}: {text(parameters.get(text(value)))}"


def of_function(name: str, function: Function) -> Iterator[str]:
    # The rule for `requires` looks for the name alone.
    yield name
    kind = "async def" if isinstance(function, ast.AsyncFunctionDef) else "def"
    yield f"{name}: {kind} -> {text(function.returns)}"
    yield from (f"{name}: @{text(decorator)}" for decorator in function.decorator_list)
    given = function.args
    positional = [each for each in given.posonlyargs + given.args if each.arg not in ("self", "cls")]
    yield from (f"{name}({each.arg}): position {at}" for at, each in enumerate(positional, 1))
    defaults = [*[None] * (len(positional) - len(given.defaults)), *given.defaults, *given.kw_defaults]
    for parameter, default in zip(positional + given.kwonlyargs, defaults, strict=True):
        yield f"{name}({parameter.arg}): {text(parameter.annotation)}"
        yield f"{name}({parameter.arg}): default {text(default)}" if default else f"{name}: requires {parameter.arg}"
    for stars, rest in (("*", given.vararg), ("**", given.kwarg)):
        if rest:
            yield f"{name}({stars}): {text(rest.annotation)}"


def facts(package: Path) -> set[str]:
    """Lists everything in `__all__`, and the type aliases that it mentions."""
    defined = definitions(package)
    exported = defined["__all__"]
    assert isinstance(exported, ast.Assign)
    aliases = {name for name, definition in defined.items() if isinstance(definition, ast.Assign)}
    found: set[str] = set()
    waiting = set(ast.literal_eval(exported.value))
    while waiting:
        name = waiting.pop()
        for fact in set(of_definition(name, defined[name])) - found:
            found.add(fact)
            waiting |= aliases.intersection(re.findall(r"\w+", fact.partition(": ")[2]))
    return found


if __name__ == "__main__":
    print(*sorted(facts(Path(sys.argv[1]))), sep="\n")
