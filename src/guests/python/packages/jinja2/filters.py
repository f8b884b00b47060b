# Filters and tests of templates.
#@ -
import json
import math
import re
from markupsafe import escape, Markup
from .exceptions import TemplateSyntaxError, UndefinedError

class Undefined:
    def __init__(self, name=''):
        self._name = name
    def _wrong(self, *args):
        raise UndefinedError(self._name if ' ' in self._name else '%r is undefined' % self._name)
    def __str__(self):
        return ''
    __repr__ = lambda self: 'Undefined'
    def __bool__(self):
        return False
    def __len__(self):
        return 0
    def __iter__(self):
        return iter([])
    def __eq__(self, other):
        return isinstance(other, Undefined)
    def __getattr__(self, name):
        if name.startswith('__'):
            raise AttributeError(name)
        self._wrong()
    __call__ = __getitem__ = __add__ = __radd__ = __sub__ = _wrong
    __mul__ = __truediv__ = __lt__ = __gt__ = _wrong

class StrictUndefined(Undefined):
    __str__ = __bool__ = __len__ = __iter__ = __eq__ = Undefined._wrong

def attribute(value, name):
    if isinstance(value, Undefined):
        value._wrong()
    if isinstance(value, dict) and name not in ('items', 'keys', 'values', 'get'):
        return value[name] if name in value else missing(value, name)
    return getattr(value, name) if hasattr(value, name) else missing(value, name)

def missing(value, name):
    return Undefined("'%s object' has no attribute %r" % (type(value).__module__ + '.' + type(value).__name__ if type(value).__module__ != 'builtins' else type(value).__name__, name))

def item(value, key):
    try:
        return value[key]
    except (KeyError, IndexError, TypeError):
        return attribute(value, key) if isinstance(key, str) else Undefined('%r object has no element %r' % (type(value).__name__, key))

def _by(name):
    def get(value):
        for part in str(name).split('.'):
            value = item(value, int(part) if part.isdigit() else part)
        return value
    return get

def _map(value, name=None, *args, attribute=None, default=None):
    if attribute is not None:
        return [_by(attribute)(each) for each in value]
    return [FILTERS[name](each, *args) for each in value]

def _chosen(keep, by):
    def pick(value, *args):
        get = _by(args[0]) if by else (lambda each: each)
        args = args[1:] if by else args
        if not args:
            return [each for each in value if bool(get(each)) == keep]
        return [each for each in value if bool(TESTS[args[0]](get(each), *args[1:])) == keep]
    return pick

def _sort(value, reverse=False, case_sensitive=False, attribute=None):
    get = _by(attribute) if attribute else (lambda each: each)
    def fold(each):
        key = get(each)
        return key.lower() if isinstance(key, str) and not case_sensitive else key
    return sorted(value, key=fold, reverse=reverse)

def _tojson(value, indent=None):
    text = json.dumps(value, indent=indent, sort_keys=True)
    for plain, code in (('<', '\\u003c'), ('>', '\\u003e'), ('&', '\\u0026'), ("'", '\\u0027')):
        text = text.replace(plain, code)
    return Markup(text)

def _default(value, other='', boolean=False):
    return other if isinstance(value, Undefined) or (boolean and not value) else value

def _truncate(value, length=255, killwords=False, end='...', leeway=5):
    if len(value) <= length + leeway:
        return value
    cut = value[:length - len(end)]
    return (cut if killwords else cut.rsplit(' ', 1)[0]) + end

def _groupby(value, attribute):
    groups = {}
    for each in _sort(value, attribute=attribute):
        groups.setdefault(_by(attribute)(each), []).append(each)
    return list(groups.items())

def _sum(value, attribute=None, start=0):
    return sum([_by(attribute)(each) for each in value] if attribute else value, start)

def _round(value, precision=0, method='common'):
    if method == 'common':
        return round(value, precision)
    whole, scale = {'ceil': math.ceil, 'floor': math.floor}[method], 10 ** precision
    return whole(value * scale) / scale

def _int(value, default=0, base=10):
    try:
        return int(float(value)) if isinstance(value, str) and base == 10 else int(value)
    except (TypeError, ValueError):
        return default

FILTERS = {
    'safe': lambda v: Markup(str(v)), 'e': escape, 'escape': escape, 'string': str, 'upper': lambda v: str(v).upper(),
    'lower': lambda v: str(v).lower(), 'title': lambda v: ''.join([part[:1].upper() + part[1:].lower() for part in re.split(r'([-\s({\[<]+)', str(v))]), 'capitalize': lambda v: str(v).capitalize(),
    'length': len, 'count': len, 'trim': lambda v, chars=None: str(v).strip(chars), 'list': list, 'abs': abs,
    'join': lambda v, by='', attribute=None: by.join([str(x) for x in (_map(v, attribute=attribute) if attribute else v)]),
    'default': _default, 'd': _default, 'int': _int, 'float': float, 'round': _round, 'sort': _sort, 'sum': _sum,
    'first': lambda v: (list(v) or [Undefined('No first item, sequence was empty.')])[0],
    'last': lambda v: (list(v) or [Undefined('No last item, sequence was empty.')])[-1],
    'replace': lambda v, old, new, count=-1: str(v).replace(old, str(new), count), 'reverse': lambda v: v[::-1],
    'tojson': _tojson, 'format': lambda v, *args, **kw: str(v) % (kw or args), 'map': _map, 'truncate': _truncate,
    'select': _chosen(True, False), 'reject': _chosen(False, False), 'selectattr': _chosen(True, True),
    'rejectattr': _chosen(False, True), 'unique': lambda v: list(dict.fromkeys(v)), 'groupby': _groupby,
    'max': lambda v, attribute=None: max(v, key=_by(attribute) if attribute else None),
    'min': lambda v, attribute=None: min(v, key=_by(attribute) if attribute else None),
    'items': lambda v: list(v.items()), 'dictsort': lambda v: sorted(v.items()), 'wordcount': lambda v: len(v.split()),
    'batch': lambda v, n: [v[i:i + n] for i in range(0, len(v), n)], 'striptags': lambda v: re.sub('<[^>]*>', '', str(v)),
    'urlencode': lambda v: __import__('urllib.parse').parse.quote(str(v)), 'center': lambda v, width=80: v.center(width),
}
TESTS = {
    'defined': lambda v: not isinstance(v, Undefined), 'undefined': lambda v: isinstance(v, Undefined),
    'none': lambda v: v is None, 'string': lambda v: isinstance(v, str), 'mapping': lambda v: isinstance(v, dict),
    'number': lambda v: isinstance(v, (int, float)), 'iterable': lambda v: hasattr(v, '__iter__') or isinstance(v, (str, list, tuple, dict, set)),
    'sequence': lambda v: isinstance(v, (str, list, tuple, dict)), 'odd': lambda v: v % 2 == 1, 'even': lambda v: v % 2 == 0,
    'divisibleby': lambda v, n: v % n == 0, 'equalto': lambda v, o: v == o, 'eq': lambda v, o: v == o, 'ne': lambda v, o: v != o,
    'gt': lambda v, o: v > o, 'lt': lambda v, o: v < o, 'ge': lambda v, o: v >= o, 'le': lambda v, o: v <= o,
    'in': lambda v, o: v in o, 'true': lambda v: v is True, 'false': lambda v: v is False, 'sameas': lambda v, o: v is o,
    'boolean': lambda v: isinstance(v, bool), 'callable': callable, 'lower': lambda v: v.islower(), 'upper': lambda v: v.isupper(),
}

def apply_filter(name, value, *args, **kw):
    if name not in FILTERS:
        raise TemplateSyntaxError('No filter named %r.' % name)
    return FILTERS[name](value, *args, **kw)

def apply_test(name, value, *args):
    if name not in TESTS:
        raise TemplateSyntaxError('No test named %r.' % name)
    return TESTS[name](value, *args)

def join(a, b):
    return str(a) + str(b)
