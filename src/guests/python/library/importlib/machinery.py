# Our own importlib.machinery, with the interface of CPython's.
#@ -
SOURCE_SUFFIXES, BYTECODE_SUFFIXES, EXTENSION_SUFFIXES = ['.py'], ['.pyc'], ['.cpython-312-x86_64-linux-gnu.so', '.abi3.so', '.so']
def all_suffixes():
    return SOURCE_SUFFIXES + BYTECODE_SUFFIXES + EXTENSION_SUFFIXES
class ModuleSpec:
    def __init__(self, name, loader, *, origin=None, loader_state=None, is_package=None):
        self.name, self.loader, self.origin, self.loader_state = name, loader, origin, loader_state
        self.submodule_search_locations = [] if is_package else None
        self.cached, self.has_location = None, False
    @property
    def parent(self):
        return self.name if self.submodule_search_locations is not None else self.name.rpartition('.')[0]
    def __repr__(self):
        words = ['name=%r' % self.name, 'loader=%r' % self.loader]
        if self.origin is not None:
            words.append('origin=%r' % self.origin)
        if self.submodule_search_locations is not None:
            words.append('submodule_search_locations=%s' % self.submodule_search_locations)
        return 'ModuleSpec(%s)' % ', '.join(words)
class SourceFileLoader:
    def __init__(self, fullname, path):
        self.name, self.path = fullname, path
    def create_module(self, spec):
        return None
    def get_filename(self, name=None):
        return self.path
    def get_data(self, path):
        with open(path, 'rb') as file:
            return file.read()
    def get_source(self, fullname=None):
        from _class import module_source
        own = module_source(self.name)
        return self.get_data(self.path).decode() if own is None else own
    def exec_module(self, module):
        exec(compile(self.get_source(), self.path, 'exec'), module.__dict__)
    def load_module(self, fullname=None):
        import sys
        module = type(sys)(self.name)
        module.__file__ = self.path
        sys.modules[self.name] = module
        self.exec_module(module)
        return module
    def __repr__(self):
        return '<_frozen_importlib_external.SourceFileLoader object at 0x%x>' % id(self)
class BuiltinImporter:
    pass
class NamespaceLoader:
    pass
class PathFinder:
    @classmethod
    def find_spec(cls, fullname, path=None, target=None):
        import os, sys
        from importlib.util import spec_from_file_location
        for folder in sys.path if path is None else path:
            base = os.path.join(folder or '.', fullname.rpartition('.')[2])
            for file in (base + '/__init__.py', base + '.py'):
                if os.path.isfile(file):
                    return spec_from_file_location(fullname, file)
        return None
