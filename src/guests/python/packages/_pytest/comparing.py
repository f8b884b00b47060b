# How two values differ, for a failed == and its relatives.
#@ -
import difflib
import pprint
from collections.abc import Sequence
from .approx import Approx
from .explaining import is_on_ci
from .reprs import safe_repr, spread

def _common(left, right):
    return next((at for at, (a, b) in enumerate(zip(left, right)) if a != b), max(min(len(left), len(right)) - 1, 0))

def _texts(left, right, verbosity):
    lines = []
    if verbosity < 1:
        same = _common(left, right)
        if same > 42:
            lines.append('Skipping %d identical leading characters in diff, use -v to show' % (same - 10))
            left, right = left[same - 10:], right[same - 10:]
        same = _common(left[::-1], right[::-1]) + 1 if len(left) == len(right) and left[:1] == right[:1] else 0
        if same > 42:
            lines.append('Skipping %d identical trailing characters in diff, use -v to show' % (same - 10))
            left, right = left[:10 - same], right[:10 - same]
    if left.isspace() or right.isspace():
        lines.append('Strings contain only whitespace, escaping them using repr()')
        left, right = repr(left), repr(right)
    return lines + [each.strip('\n') for each in difflib.ndiff(right.splitlines(True), left.splitlines(True))]

def _found(part, text, verbosity):
    lines = _texts(text, text.replace(part, '', 1), verbosity)
    return ['%s is contained here:' % safe_repr(part, 42)] + ['  ' + each[2:] if each.startswith('+ ') else each for each in lines if not each.startswith(('Skipping', '- '))]

def _sequences(left, right):
    lines, is_bytes = [], isinstance(left, bytes) and isinstance(right, bytes)
    for at, (a, b) in enumerate(zip(left, right)):
        if a != b:
            lines.append('At index %d diff: %r != %r' % ((at, left[at:at + 1], right[at:at + 1]) if is_bytes else (at, a, b)))
            break
    more = abs(len(left) - len(right))
    if more and not is_bytes:
        side, extra = ('Left', left[len(right)]) if len(left) > len(right) else ('Right', right[len(left)])
        lines.append('%s contains %s: %s' % (side, 'one more item' if more == 1 else '%d more items, first extra item' % more, safe_repr(extra)))
    return lines

def _extra(side, one, other):
    return ['Extra items in the %s set:' % side] + [safe_repr(each) for each in one - other] if one - other else []

def _sets(sign, left, right):
    if sign in ('!=', '<', '>') and left == right:
        return ['Both sets are equal']
    return (_extra('left', left, right) if sign in ('==', '<', '<=') else []) + (_extra('right', right, left) if sign in ('==', '>', '>=') else [])

def _dicts(left, right, verbosity):
    same = {key: left[key] for key in left if key in right and left[key] == right[key]}
    lines = [] if not same else ['Omitting %d identical items, use -vv to show' % len(same)] if verbosity < 2 else ['Common items:'] + pprint.pformat(same).splitlines()
    differing = ['%s != %s' % (safe_repr({key: left[key]}), safe_repr({key: right[key]})) for key in left if key in right and key not in same]
    lines += ['Differing items:'] + differing if differing else []
    for side, one, other in (('Left', left, right), ('Right', right, left)):
        extra = {key: one[key] for key in one if key not in other}
        if extra:
            lines += ['%s contains %d more item%s:' % (side, len(extra), '' if len(extra) == 1 else 's')] + pprint.pformat(extra).splitlines()
    return lines

def _fields(value):
    if hasattr(type(value), '__dataclass_fields__'):
        import dataclasses
        return [each.name for each in dataclasses.fields(value) if each.compare]
    return getattr(value, '_fields', None) if isinstance(value, tuple) else None

def _records(left, right, verbosity):
    same = [name for name in _fields(left) if getattr(left, name) == getattr(right, name)]
    differing, lines = [name for name in _fields(left) if name not in same], ['']
    if same:
        lines += ['Omitting %d identical items, use -vv to show' % len(same)] if verbosity < 2 else ['Matching attributes:'] + pprint.pformat(same).splitlines()
    if differing:
        lines += ['Differing attributes:'] + pprint.pformat(differing).splitlines()
    for name in differing:
        a, b = getattr(left, name), getattr(right, name)
        lines += ['', 'Drill down into differing attribute %s:' % name, '  %s: %r != %r' % (name, a, b)] + ['  ' + each for each in _unequal(a, b, verbosity)]
    return lines

def _both(kind, left, right):
    return isinstance(left, kind) and isinstance(right, kind)

def _is_iterable(value):
    try:
        iter(value)
    except Exception:
        return False
    return not isinstance(value, str)

def _unequal(left, right, verbosity):
    if _both(str, left, right):
        return _texts(left, right, verbosity)
    lines = []
    if isinstance(left, Approx) or isinstance(right, Approx):
        lines = left.differences(right) if isinstance(left, Approx) else right.differences(left)
    elif type(left) is type(right) and _fields(left) is not None:
        lines = _records(left, right, verbosity)
    elif _both(Sequence, left, right) and not isinstance(left, str) and not isinstance(right, str):
        lines = _sequences(left, right)
    elif _both((set, frozenset), left, right):
        lines = _sets('==', left, right)
    elif _both(dict, left, right):
        lines = _dicts(left, right, verbosity)
    if not _is_iterable(left) or not _is_iterable(right):
        return lines
    if verbosity < 1 and not is_on_ci():
        return lines + ['Use -v to get more diff']
    return lines + ['', 'Full diff:'] + [each.rstrip() for each in difflib.ndiff(spread(right).splitlines(), spread(left).splitlines())]

def comparison(sign, left, right, verbosity):
    """None where there is no more to say than the two values."""
    try:
        if sign == '==':
            lines = _unequal(left, right, verbosity)
        elif sign == 'not in' and _both(str, left, right):
            lines = _found(left, right, verbosity)
        else:
            lines = _both((set, frozenset), left, right) and _sets(sign, left, right)
    except Exception as error:
        lines = ['(pytest_assertion plugin: representation of details failed: %r.' % error, ' Probably an object has a faulty __repr__.)']
    if not lines:
        return None
    size = None if verbosity > 1 else (63 - len(sign)) // 2
    return ['%s %s %s' % (safe_repr(left, size), sign, safe_repr(right, size))] + [''] * (lines[0] != '') + lines
