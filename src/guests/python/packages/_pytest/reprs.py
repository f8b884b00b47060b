# Values as reports show them: cut to a length, or an item a line for diffs.
#@ -
import reprlib

def _cut(text, size):
    if size is None or len(text) <= size:
        return text
    head = (size - 3) // 2
    return text[:head] + '...' + text[len(text) - (size - 3 - head):]

def _whole(value):
    try:
        return repr(value)
    except Exception as error:
        return '<[%r raised in repr()] %s object at 0x%x>' % (error, type(value).__name__, id(value))

class _Short(reprlib.Repr):
    def repr_instance(self, value, level):
        return _cut(_whole(value), self.maxstring)

def safe_repr(value, size=240):
    if size is None:
        return _whole(value)
    short = _Short()
    short.maxstring = size
    return _cut(short.repr(value), size)

def _sorted(values, key=lambda each: each):
    try:
        return sorted(values, key=key)
    except TypeError:
        return sorted(values, key=lambda each: (str(type(key(each))), repr(key(each))))

def spread(value, indent='', within=()):
    kind, inner = type(value), indent + '    '
    if id(value) in within:
        return '<Recursion on %s with id=%d>' % (kind.__name__, id(value))
    part = lambda each: spread(each, inner, within + (id(value),))
    if kind is dict:
        opening, parts, closing = '{', ['%r: %s' % (key, part(each)) for key, each in _sorted(value.items(), lambda pair: pair[0])], '}'
    elif kind in (list, tuple):
        (opening, closing), parts = '[]' if isinstance(value, list) else '()', [part(each) for each in value]
    elif kind in (set, frozenset) and value:
        (opening, closing), parts = '{}' if kind is set else ('frozenset({', '})'), [part(each) for each in _sorted(value)]
    elif hasattr(kind, '__dataclass_fields__') and _whole(value).startswith(kind.__qualname__ + '('):
        import dataclasses
        opening, parts, closing = kind.__name__ + '(', ['%s=%s' % (each.name, part(getattr(value, each.name))) for each in dataclasses.fields(value) if each.repr], ')'
    elif isinstance(value, str) and len(_whole(value)) > 80 - len(indent):
        import pprint
        lines = pprint.pformat([value], width=81 - len(indent))[1:-1].split('\n')
        return ('\n' + indent).join([each.strip() for each in lines])
    else:
        return _whole(value)
    return opening + ''.join(['\n%s%s,' % (inner, each) for each in parts]) + ('\n' + indent if parts else '') + closing
