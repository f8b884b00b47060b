# Our own importlib.util, with the interface of CPython's.
#@ -
import os
import sys
from importlib.machinery import ModuleSpec, SourceFileLoader, BuiltinImporter, PathFinder
MAGIC_NUMBER = b'\xcb\r\r\n'
def find_spec(name, package=None):
    if name.startswith('.'):
        name = package + name
    if name in sys.modules and getattr(sys.modules[name], '__spec__', None) is not None:
        return sys.modules[name].__spec__
    parent, _, last = name.rpartition('.')
    if parent:
        __import__(parent)
    spec = PathFinder.find_spec(name, getattr(sys.modules[parent], '__path__', []) if parent else None)
    if spec is not None:
        return spec
    from _class import is_module
    if is_module(name):
        if name in sys.builtin_module_names:
            return ModuleSpec(name, BuiltinImporter, origin='built-in')
        return spec_from_file_location(name, '/usr/local/lib/python%d.%d/%s.py' % (*sys.version_info[:2], name.replace('.', '/')))
    return None
def spec_from_file_location(name, location=None, *, loader=None, submodule_search_locations=None):
    spec = ModuleSpec(name, loader or SourceFileLoader(name, os.fspath(location)), origin=os.fspath(location))
    spec.has_location = True
    if submodule_search_locations is None and spec.origin.endswith('/__init__.py'):
        submodule_search_locations = [os.path.dirname(spec.origin)]
    spec.submodule_search_locations = submodule_search_locations
    return spec
def spec_from_loader(name, loader, *, origin=None, is_package=None):
    return ModuleSpec(name, loader, origin=origin, is_package=is_package)
def module_from_spec(spec):
    module = spec.loader.create_module(spec) if hasattr(spec.loader, 'create_module') else None
    module = module or type(sys)(spec.name)
    module.__spec__, module.__loader__, module.__package__ = spec, spec.loader, spec.parent
    if spec.submodule_search_locations is not None:
        module.__path__ = spec.submodule_search_locations
    if spec.has_location:
        module.__file__ = spec.origin
    return module
def resolve_name(name, package):
    return name if not name.startswith('.') else package + name
