# The words for an assert that failed, from the values that its parts had.
#@ -
import ast
import os
from types import MethodType, SimpleNamespace
from .reprs import safe_repr

# The tests of all asserts that were rewritten, and the test that runs now.
written, current = [], SimpleNamespace(item=None, config=None)
SIGNS = dict([each.split(':') for each in ('Not:not ,Invert:~,USub:-,UAdd:+,BitOr:|,BitXor:^,BitAnd:&,LShift:<<,RShift:>>,Add:+,Sub:-,Mult:*,Div:/,FloorDiv://,Mod:%,Pow:**,'
    'MatMult:@,Eq:==,NotEq:!=,Lt:<,LtE:<=,Gt:>,GtE:>=,Is:is,IsNot:is not,In:in,NotIn:not in,And:and,Or:or').split(',')])

def is_on_ci():
    return 'CI' in os.environ or 'BUILD_NUMBER' in os.environ

def _verbosity():
    return current.config.option.verbose if current.config else 0

def _shown(value):
    if isinstance(value, MethodType):
        # The interpreter has one type for the methods of classes and those that are built in.
        owner = getattr(value, '__self__', None)
        is_built_in = type(owner) in (str, bytes, list, tuple, dict, set, frozenset, int, float)
        return '<built-in method %s of %s object at 0x%x>' % (value.__name__, type(owner).__name__, id(owner)) if is_built_in else value.__name__
    return safe_repr(value, None if _verbosity() > 1 else 2400 if _verbosity() == 1 else 240).replace('\n', '\\n')

def _shortened(lines):
    """To about eight lines of 80 characters."""
    if _verbosity() > 1 or is_on_ci() or len(lines) <= 10 and len(''.join(lines)) <= 710:
        return lines
    kept, hidden = lines[:8], max(len(lines) - 8, 0)
    if len(''.join(kept)) > 710:
        room, kept = 640, []
        while len(lines[len(kept)]) <= room:
            room -= len(lines[len(kept)])
            kept.append(lines[len(kept)])
        hidden = len(lines) - len(kept)
        kept.append(lines[len(kept)][:room])
    return kept[:-1] + [kept[-1] + '...', '', "...Full output truncated (%d line%s hidden), use '-vv' to show" % (hidden, '' if hidden == 1 else 's')]

def _compared(sign, left, right):
    from .comparing import comparison
    config, item = current.config, current.item
    told = config and config.pluginmanager.call('assertrepr_compare', item and item.path, first=True, config=config, op=sign, left=left, right=right)
    lines = told or comparison(sign, left, right, _verbosity())
    return lines and '\n  '.join([each.replace('\n', '\\n') for each in _shortened(lines)])

def _origins(origins, depth):
    lines = []
    for at, (text, inner) in enumerate(origins):
        lines += [' +%s%s%s' % ('  ' * depth, 'and   ' if at else 'where ', text)] + _origins(inner, depth + 1)
    return lines

class Notes:
    def __init__(self, number):
        self.test, self.values = written[number], {}
    def __call__(self, number, value):
        self.values[number] = value
        return value
    def explain(self, scope, *message):
        self.scope, origins = scope, []
        text = 'assert ' + self._text(self.test, origins)
        said = [(each if isinstance(each, str) else _shown(each).replace('\\n', '\n')).replace('\n', '\n  ') for each in message]
        return '\n'.join(said + [text] + _origins(origins, 1))
    def _text(self, node, origins):
        """How the part is written in the line; where its value came from is added to `origins`."""
        if isinstance(node, ast.Starred):
            return '*' + self._text(node.value, origins)
        value = self.values[node.number]
        if isinstance(node, ast.Name):
            is_plain = node.id in self.scope or not callable(value) and not hasattr(value, '__name__')
            return _shown(value) if is_plain else node.id
        if hasattr(node, 'is_whole'):
            return _shown(value)
        if isinstance(node, ast.Compare):
            return self._comparison(node, origins)
        if isinstance(node, (ast.Call, ast.Attribute)):
            inner = []
            source = self._call(node, inner) if isinstance(node, ast.Call) else '%s.%s' % (self._text(node.value, inner), node.attr)
            origins.append(('%s = %s' % (_shown(value), source), inner))
            return _shown(value)
        sign = SIGNS[type(node.op).__name__]
        if isinstance(node, ast.UnaryOp):
            return sign + self._text(node.operand, origins)
        parts = [node.left, node.right] if isinstance(node, ast.BinOp) else [each for each in node.values if each.number in self.values]
        return '(%s)' % (' %s ' % sign).join([self._text(each, origins) for each in parts])
    def _call(self, node, origins):
        function = self._text(node.func, origins)
        args = [self._text(each, origins) for each in node.args]
        return '%s(%s)' % (function, ', '.join(args + [(each.arg + '=' if each.arg else '**') + self._text(each.value, origins) for each in node.keywords]))
    def _comparison(self, node, origins):
        # Of a chain, the last link that was looked at decided.
        reached = [each for each in [node.left] + node.comparators if each.number in self.values]
        sign, sides = SIGNS[type(node.ops[len(reached) - 2]).__name__], reached[-2:]
        detailed = _compared(sign, *[self.values[each.number] for each in sides])
        return detailed or (' %s ' % sign).join([('(%s)' if isinstance(each, (ast.Compare, ast.BoolOp)) else '%s') % self._text(each, origins) for each in sides])
