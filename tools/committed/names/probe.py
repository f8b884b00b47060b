"""Prints the names that the running Python has, by owner, as JSON. The arguments are the modules to look into."""
import asyncio, dis, importlib, json, os, pkgutil, re, subprocess, sys, types, warnings

warnings.simplefilter("ignore")
owners = {}
UNLISTED = re.compile(r"(^|\.)(_|(tests?|idlelib|turtledemo|lib2to3|encodings|pydoc_data)\.|test$)")


def modules_in(folder, prefix=""):
    for _, name, is_package in pkgutil.iter_modules([folder], prefix):
        if not UNLISTED.search(name):
            yield name
            if is_package:
                yield from modules_in(os.path.join(folder, name.split(".")[-1]), name + ".")


def public(value):
    names = dir(value) + (list(vars(value)) if isinstance(value, types.ModuleType) else [])
    return [name for name in names if re.match(r"[A-Za-z]\w*$", name)]


def members(cls):
    """Includes the attributes that a constructor sets on `self`."""
    names = public(cls)
    for base in cls.__mro__:
        init = vars(base).get("__init__")
        steps = list(dis.get_instructions(init)) if isinstance(init, types.FunctionType) else []
        for before, step in zip(steps, steps[1:]):
            if step.opname == "STORE_ATTR" and "self" in str(before.argval) and step.argval[0] != "_":
                names.append(step.argval)
    return names


library = os.path.dirname(os.__file__)
owners["modules"] = [name for name in sys.builtin_module_names if name[0] != "_" and name[:2] != "xx"]
owners["modules"] += [name for name in modules_in(library + "/lib-dynload") if name[:2] != "xx"]
owners["modules"] += [*modules_in(library), "collections.abc", "os.path"]
for name in sys.argv[1:]:
    if name not in owners["modules"]:
        continue
    module = importlib.import_module(name)
    owners[name] = public(module)
    if hasattr(module, "__path__"):
        # Other imports here have added submodules that a program wouldn't see.
        code = "import {0}; print(*dir({0}), *vars({0}))".format(name)
        alone = subprocess.check_output([sys.executable, "-I", "-c", code]).decode().split()
        owners[name] = [key for key in owners[name] if key in alone]
    for key in owners[name]:
        value = getattr(module, key, None)
        if isinstance(value, type):
            owners[name + "." + key] = members(value)
        elif type(value).__module__ not in ("builtins", "typing") and not isinstance(value, (int, str)):
            owners[name + "." + key] = members(type(value))

# Objects whose classes have no public name, or another one in Drydock.
for value in [{}.keys(), {}.values(), {}.items(), (x for x in ()), sys._getframe(), members.__code__]:
    owners["builtins." + type(value).__name__] = members(type(value))
owners["asyncio._Loop"] = members(type(asyncio.new_event_loop()))
for name in ["Lock", "RLock"]:
    owners["threading." + name] = members(type(getattr(sys.modules["threading"], name)()))
json.dump(owners, sys.stdout)
