# Finds the tests: walks folders, imports modules, and looks into them and their classes.
#@ -
import inspect
import os
import sys
import warnings
from fnmatch import fnmatch
from pathlib import Path
from . import xunit
from .failures import describe_collection
from .fixtures import argument_names, find_fixtures, needed_by
from .hooks import with_wanted
from .importing import ConftestFailure, conftest_in, folders_down_to, import_path
from .mark import marks_of
from .nodes import Class, Dir, Function, Module, Package, TestCaseFunction, UnitTestCase, place_of, unwrapped
from .outcomes import Exit, Outcome, UsageError, is_skip
from .parametrize import Metafunc, directly_given
from .recwarn import PytestCollectionWarning
from .reports import TestReport, skip_place

def _fits(name, patterns):
    return any([name.startswith(each) or fnmatch(name, each) for each in patterns])

def _path_fits(path, patterns):
    return any([fnmatch(str(path), '*/' + each) if '/' in each else fnmatch(path.name, each) for each in patterns])

def _is_test_case(thing):
    return 'unittest' in sys.modules and issubclass(thing, sys.modules['unittest'].TestCase)

def _cannot_collect(text, thing):
    warnings.warn_explicit(PytestCollectionWarning(text), PytestCollectionWarning, *place_of(thing))

class Collection:
    def __init__(self, session, skips_file):
        self.session, self.config, self.skips_file = session, session.config, skips_file
        self.folders, self.modules, self.plugins_seen = {}, {}, set()
    def run(self):
        wishes = [self._wish(each) for each in self.config.args]
        items, missing = [], []
        self.only_in_part = {path for path, names in wishes if names} - {path for path, names in wishes if not names}
        for path, names in wishes:
            folder = self.session
            for each in folders_down_to(path if path.is_dir() else path.parent, self.config):
                folder = folder and self._folder(each, folder)
            if folder is None:
                continue
            if path.is_dir():
                found = [item for item in self._walk(folder) if item not in items]
            else:
                found = self._module(path, folder) if path.suffix == '.py' else []
                found = [item for item in found if self._is_named(item, names)]
                if not found and (names or path.suffix != '.py'):
                    node = self.modules[path][0] if path in self.modules else folder
                    where = '::'.join([str(path), *names])
                    is_broken = any([report.nodeid == node.nodeid for report in self.config.terminal.stats.get('error', ())])
                    inner = [each for item in self.modules.get(path, (None, []))[1] for each in item.listchain() if isinstance(each, Class) and [each.name] == names[:1]]
                    missing.append('found no collectors for %s\n' % where if is_broken else 'not found: %s\n(no match in any of [%r])\n' % (where, (inner or [node])[0]))
            items += found
        self.config.terminal.collected = 0 if missing else len(items)
        if missing:
            raise UsageError(*missing)
        return items
    def _wish(self, arg):
        head, bracket, tail = arg.partition('[')
        path, *names = head.split('::') if '::' in head else [arg]
        if names:
            names[-1] += bracket + tail
        path = Path(os.path.abspath(path))
        if not path.exists():
            raise UsageError('file or directory not found: ' + arg)
        if names and path.is_dir():
            raise UsageError('directory argument cannot contain :: selection parts: ' + arg)
        return path, names
    def _is_named(self, item, names):
        own = [node.name for node in item.listchain() if isinstance(node, Class)]
        return names in ((own + [item.name])[:len(names)], own + [item.originalname])
    def _guarded(self, node, collect):
        """What goes wrong becomes the report of that node, and the others go on."""
        error = None
        self.config.capture.resume()
        try:
            return collect()
        except Exit:
            raise
        except (Exception, Outcome) as raised:
            error = raised.args[1] if isinstance(raised, ConftestFailure) else raised
        finally:
            printed = self.config.capture.suspend()
            if error is not None:
                report = TestReport(node, 'collect')
                report.sections = [('Captured ' + name, text) for name, text in printed if text]
                if is_skip(error) and getattr(error, 'allow_module_level', True):
                    report.outcome, report.longrepr = 'skipped', (*skip_place(error), 'Skipped: %s' % error)
                else:
                    report.outcome, report.longrepr = 'failed', describe_collection(node, error)
                self.config.terminal.count(report)
    def _plugin_fixtures(self):
        for name, plugin in list(self.config.pluginmanager.plugins.items()):
            if name not in self.plugins_seen and not name.endswith('/conftest.py') and name != 'terminalreporter':
                self.plugins_seen.add(name)
                find_fixtures(self.session, plugin)
    def _folder(self, path, parent):
        if path not in self.folders:
            node = (Package if (path / '__init__.py').is_file() else Dir)(path.name, parent, path)
            def load():
                node.conftest = conftest_in(path, self.config)
                self._plugin_fixtures()
                if node.conftest:
                    find_fixtures(node, node.conftest)
                return node
            self.folders[path] = self._guarded(node, load)
        return self.folders[path]
    def _is_ignored(self, path, folder):
        option, plugins = self.config.option, self.config.pluginmanager
        said = plugins.call('ignore_collect', path.parent, first=True, collection_path=path, path=path, config=self.config)
        if said is not None:
            return said
        exact, globs = [[os.path.abspath(each) for each in given or ()] for given in (option.ignore, option.ignore_glob)]
        for node in folder.listchain()[1:]:
            exact += [os.path.abspath(node.path / each) for each in getattr(node.conftest, 'collect_ignore', ())]
            globs += [os.path.abspath(node.path / each) for each in getattr(node.conftest, 'collect_ignore_glob', ())]
        if str(path) in exact or any([fnmatch(str(path), each) for each in globs]):
            return True
        if not path.is_dir():
            return False
        is_venv = (path / 'pyvenv.cfg').is_file() and not option.collect_in_virtualenv
        return path.name == '__pycache__' or is_venv or _path_fits(path, self.config.getini('norecursedirs'))
    def _walk(self, folder):
        items = []
        try:
            paths = [folder.path / name for name in os.listdir(folder.path)]
        except OSError:
            return items
        for path in sorted(paths, key=lambda each: (each.name != '__init__.py', each.name)):
            if path.is_dir():
                inner = not self._is_ignored(path, folder) and self._folder(path, folder)
                items += self._walk(inner) if inner else []
            elif path.suffix == '.py' and (self._has_tests(path) or self.config.option.doctest_modules and path.name not in ('setup.py', '__main__.py', 'conftest.py')):
                if not self._is_ignored(path, folder) and not self.skips_file(path):
                    items += self._module(path, folder, self._has_tests(path))
        return items
    def _has_tests(self, path):
        return _path_fits(path, self.config.getini('python_files'))
    def _module(self, path, folder, has_tests=True):
        if path not in self.modules:
            node = Module(path.name, folder, path)
            def load():
                node.obj = import_path(path, self.config)
                node.own_markers += marks_of(node.obj)
                self.config.pluginmanager.load_named_by(node.obj)
                self._plugin_fixtures()
                examples = []
                if self.config.option.doctest_modules:
                    from .doctests import examples_of
                    examples = examples_of(node)
                if not has_tests or not getattr(node.obj, '__test__', True):
                    return examples
                xunit.for_module(node)
                find_fixtures(node, node.obj)
                return examples + self._members(node, [vars(node.obj)])
            self.modules[path] = node, self._guarded(node, load) or []
            for item in self.modules[path][1]:
                self.config.pluginmanager.call('itemcollected', path, item=item)
        return self.modules[path][1]
    def _members(self, node, tables):
        """`tables` are a class's own names, then those of its bases, whose tests come first."""
        items, seen = [], set()
        for table in tables:
            found = []
            for name, thing in list(table.items()):
                if name not in seen and not name.startswith('__'):
                    seen.add(name)
                    found += self._class(node, name, thing) if issubclass(type(thing), type) else self._function(node, name, thing)
            items = found + items
        return items
    def _class(self, parent, name, kind):
        is_wanted = _is_test_case(kind) or _fits(name, self.config.getini('python_classes')) or getattr(kind, '__test__', None) is True
        if not is_wanted or not getattr(kind, '__test__', True) or inspect.isabstract(kind):
            return []
        node = (UnitTestCase if _is_test_case(kind) else Class)(name, parent, marks=marks_of(kind))
        node.obj = kind
        for special in () if _is_test_case(kind) else ('__init__', '__new__'):
            if any([special in vars(each) for each in kind.__mro__[:-1]]):
                if node.path not in self.only_in_part:
                    _cannot_collect('cannot collect test class %r because it has a %s constructor (from: %s)' % (kind.__name__, special, parent.nodeid), kind)
                return []
        xunit.for_class(node)
        find_fixtures(node, kind)
        if not _is_test_case(kind):
            return self._members(node, [vars(each) for each in kind.__mro__[:-1]])
        names = sys.modules['unittest'].TestLoader().getTestCaseNames(kind) or ['runTest'] * hasattr(kind, 'runTest')
        items = [TestCaseFunction(name, node, getattr(kind, name), marks_of(getattr(kind, name))) for name in names if getattr(getattr(kind, name), '__test__', True)]
        for item in items:
            item.fixturenames = needed_by(item, ())
        return items
    def _function(self, parent, name, thing):
        if not _fits(name, self.config.getini('python_functions')):
            return []
        function = thing.__func__ if isinstance(thing, (staticmethod, classmethod)) else thing
        if not callable(function) or hasattr(function, '_pytestfixturefunction') or not getattr(function, '__test__', True):
            return []
        if not inspect.isfunction(unwrapped(getattr(function, 'func', function))):
            _cannot_collect('cannot collect %r because it is not a function.' % name, function)
            return []
        model = Function(name, parent, function, marks_of(function))
        if inspect.isgeneratorfunction(function):
            from .mark import mark
            reason = 'yield tests were removed in pytest 4.0 - %s will be ignored' % name
            model.add_marker(mark.xfail(run=False, reason=reason))
            _cannot_collect(reason, function)
        for _, plugin in self.config.installed:
            if hasattr(plugin, 'prepare'):
                plugin.prepare(model)
        model.argnames = argument_names(function, isinstance(parent, Class) and not isinstance(thing, staticmethod))
        model.fixturenames = needed_by(model, directly_given(model))
        return [self._variant(model, call) for call in self._calls(model)] or [model]
    def _calls(self, model):
        metafunc = Metafunc(model)
        for holder in (model.cls, model.module):
            if hasattr(holder, 'pytest_generate_tests'):
                with_wanted((holder() if holder is model.cls else holder).pytest_generate_tests, {'metafunc': metafunc})
        metafunc.by_fixtures()
        self.config.pluginmanager.call('generate_tests', model.path, metafunc=metafunc)
        for each in model.iter_markers('parametrize'):
            metafunc.parametrize(*each.args, **each.kwargs)
        return metafunc.calls
    def _variant(self, model, call):
        item = Function('%s[%s]' % (model.name, call.id), model.parent, model.function, model.own_markers + call.marks, model.name)
        item.callspec, item.argnames, item.fixturenames = call, model.argnames, model.fixturenames
        return item
