# Our own importlib.resources: files that lie beside a package.
#@ -
import contextlib
import importlib
import pathlib
def files(anchor):
    module = importlib.import_module(anchor) if isinstance(anchor, str) else anchor
    return pathlib.Path(module.__file__).parent
def as_file(path):
    return contextlib.nullcontext(path)
def path(package, resource):
    return as_file(files(package) / resource)
def read_text(package, resource, encoding='utf-8', errors='strict'):
    return (files(package) / resource).read_text(encoding, errors)
def read_binary(package, resource):
    return (files(package) / resource).read_bytes()
