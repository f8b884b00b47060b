# The tree of what is collected: the session, folders, modules, classes and tests.
#@ -
import os
import warnings
from .mark import mark

class StashKey:
    def __class_getitem__(cls, kind):
        return cls
class Stash(dict):
    pass

def unwrapped(function):
    while True:
        inner = getattr(function, '__wrapped__', None) or getattr(function, '__func__', None)
        if inner is None:
            return function
        function = inner

def place_of(thing):
    """The file and first line of a function or class."""
    code = getattr(unwrapped(thing), '__code__', None)
    if code:
        return code.co_filename, code.co_firstlineno
    import inspect
    try:
        return inspect.getfile(thing), inspect.getsourcelines(thing)[1]
    except (OSError, TypeError):
        return '', 0

class Node:
    obj = None
    def __init__(self, name, parent, path=None, marks=()):
        self.name, self.parent, self.own_markers, self.stash = name, parent, list(marks), Stash()
        self.config, self.session, self.path = parent.config, parent.session, path or parent.path
        self.nodeid = os.path.relpath(path, self.config.rootpath) if path else parent.nodeid + '::' + name
        # By name, those that override others last.
        self.fixtures, self.autouse = {}, []
    def __repr__(self):
        return '<%s %s>' % (type(self).__name__, self.name)
    def listchain(self):
        return (self.parent.listchain() if self.parent else []) + [self]
    def getparent(self, kind):
        return self if isinstance(self, kind) else self.parent and self.parent.getparent(kind)
    def iter_markers(self, name=None):
        return iter([each for node in reversed(self.listchain()) for each in node.own_markers if name in (None, each.name)])
    def get_closest_marker(self, name, default=None):
        return next(self.iter_markers(name), default)
    def add_marker(self, marker, append=True):
        marker = getattr(mark, marker) if isinstance(marker, str) else marker
        self.own_markers.insert(len(self.own_markers) if append else 0, marker.mark)
    def addfinalizer(self, function):
        self.session.finalizers[self].append(function)
    def warn(self, warning):
        warnings.warn_explicit(warning, type(warning), *place_of(self.obj))
    @property
    def keywords(self):
        return {**{node.name: True for node in self.listchain()}, **{each.name: each for each in self.iter_markers()}}
    @property
    def fspath(self):
        from .tmpdir import LocalPath
        return LocalPath(self.path)
    @property
    def module(self):
        node = self.getparent(Module)
        return node and node.obj
    @property
    def cls(self):
        node = self.getparent(Class)
        return node and node.obj

class Collector(Node):
    pass
class Session(Collector):
    def __init__(self, config):
        self.config, self.session, self.path, self.nodeid = config, self, config.rootpath, ''
        super().__init__(config.rootpath.name, self)
        self.parent, self.nodeid, self.items = None, '', []
        self.testsfailed = self.testscollected = self.exitstatus = 0
        self.shouldstop = self.shouldfail = False
        # Of the nodes that are set up now, the outermost first.
        self.finalizers = {}
class Dir(Collector):
    pass
class Package(Dir):
    pass
class Module(Collector):
    pass
class Class(Collector):
    pass
class UnitTestCase(Class):
    pass

class Item(Node):
    pass
class Function(Item):
    def __init__(self, name, parent, function, marks, originalname=None):
        super().__init__(name, parent, marks=marks)
        self.obj = self.function = function
        self.originalname, self.instance = originalname or name, None
        self.funcargs, self.user_properties, self.sections = {}, [], []
        self.argnames, self.fixturenames = (), []
    @property
    def title(self):
        return '.'.join([node.name for node in self.listchain() if isinstance(node, (Class, Item))])
    @property
    def location(self):
        file, line = place_of(self.function)
        return os.path.relpath(file or self.path, self.config.rootpath), line - 1, self.title
    def add_report_section(self, when, key, content):
        if content:
            self.sections.append(('Captured %s %s' % (key, when), content))
class TestCaseFunction(Function):
    pass
class DoctestItem(Function):
    @property
    def title(self):
        return '[doctest] ' + self.name
