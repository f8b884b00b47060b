# Imports test modules with asserts that remember their parts. `assert f(x) == 1` becomes
#     notes = Notes(the assert as it was written)
#     if not notes(3, notes(1, f(notes(0, x))) == notes(2, 1)): raise AssertionError(notes.explain(locals()))
#@ -
import ast
import builtins
import importlib.util
import os
import warnings
from fnmatch import fnmatch
from importlib.machinery import PathFinder
from .explaining import Notes, written
from .recwarn import PytestAssertRewriteWarning

wanted_names, wanted_paths = set(), set()

def register_assert_rewrite(*names):
    wanted_names.update(names)

class _Assert:
    """The names that it uses begin with @, which no program can write."""
    def __init__(self, statement):
        self.statement, self.count = statement, 0
    def make(self, kind, *fields):
        node = kind(*fields)
        for name in ('lineno', 'col_offset', 'end_lineno', 'end_col_offset'):
            setattr(node, name, getattr(self.statement, name, None))
        return node
    def name(self, name, context=ast.Load):
        return self.make(ast.Name, name, context())
    def call(self, function, *args):
        return self.make(ast.Call, function, list(args), [])
    def noted(self, node):
        """The same expression, with its value and those of its parts noted under their numbers."""
        make, noted = self.make, self.noted
        if isinstance(node, ast.Starred):
            return make(ast.Starred, noted(node.value), ast.Load())
        if isinstance(node, ast.BoolOp):
            same = make(ast.BoolOp, node.op, [noted(each) for each in node.values])
        elif isinstance(node, ast.UnaryOp):
            same = make(ast.UnaryOp, node.op, noted(node.operand))
        elif isinstance(node, ast.BinOp):
            same = make(ast.BinOp, noted(node.left), node.op, noted(node.right))
        elif isinstance(node, ast.Compare):
            same = make(ast.Compare, noted(node.left), node.ops, [noted(each) for each in node.comparators])
        elif isinstance(node, ast.Attribute):
            same = make(ast.Attribute, noted(node.value), node.attr, ast.Load())
        elif isinstance(node, ast.Call) and getattr(node.func, 'id', None) != 'super':
            same = make(ast.Call, noted(node.func), [noted(each) for each in node.args], [make(ast.keyword, each.arg, noted(each.value)) for each in node.keywords])
        else:
            same, node.is_whole = node, True
        node.number = self.count = self.count + 1
        return self.call(self.name('@notes'), make(ast.Constant, node.number, None), same)
    def statements(self):
        make, name, statement = self.make, self.name, self.statement
        written.append(statement.test)
        begin = make(ast.Assign, [name('@notes', ast.Store)], self.call(name('@Notes'), make(ast.Constant, len(written) - 1, None)), None)
        scope = self.call(make(ast.Attribute, name('@builtins'), 'locals', ast.Load()))
        text = self.call(make(ast.Attribute, name('@notes'), 'explain', ast.Load()), scope, *([statement.msg] if statement.msg else []))
        failing = make(ast.Raise, self.call(name('AssertionError'), text), None)
        check = make(ast.If, make(ast.UnaryOp, ast.Not(), self.noted(statement.test)), [failing], [])
        return [begin, check, make(ast.Assign, [name('@notes', ast.Store)], make(ast.Constant, None, None), None)]

def _rewrite(node, path):
    for field in ('body', 'orelse', 'finalbody', 'handlers', 'cases'):
        before, after = getattr(node, field, None), []
        if not isinstance(before, list):
            continue
        for each in before:
            if isinstance(each, ast.Assert):
                if isinstance(each.test, ast.Tuple) and each.test.elts:
                    warnings.warn_explicit(PytestAssertRewriteWarning('assertion is always true, perhaps remove parentheses?'), PytestAssertRewriteWarning, path, each.lineno)
                after += _Assert(each).statements()
            else:
                _rewrite(each, path)
                after.append(each)
        setattr(node, field, after)

class Loader:
    def __init__(self, path):
        self.path = path
    def create_module(self, spec):
        return None
    def exec_module(self, module):
        with open(self.path, encoding='utf-8-sig') as file:
            source = file.read()
        if 'assert ' in source or 'assert(' in source:
            source = ast.parse(source, self.path)
            _rewrite(source, self.path)
            vars(module).update({'@Notes': Notes, '@builtins': builtins})
        exec(compile(source, self.path, 'exec', dont_inherit=True), vars(module))

class Finder:
    def __init__(self, patterns):
        self.patterns = [os.path.basename(each) for each in patterns] + ['conftest.py']
    def find_spec(self, name, path=None, target=None):
        file = name.rpartition('.')[2] + '.py'
        is_named = any([(name + '.').startswith(each + '.') for each in wanted_names])
        if not is_named and not any([fnmatch(file, each) for each in self.patterns]) and not any([each.endswith('/' + file) for each in wanted_paths]):
            return None
        spec = PathFinder.find_spec(name, path)
        if spec is None or not (spec.origin or '').endswith('.py') or not os.path.isfile(spec.origin):
            return None
        return importlib.util.spec_from_file_location(name, spec.origin, loader=Loader(spec.origin), submodule_search_locations=spec.submodule_search_locations)
