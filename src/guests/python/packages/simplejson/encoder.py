# Writes JSON, with what simplejson knows beyond json: decimals, named tuples, bytes, `for_json`.
import json
from decimal import Decimal

class RawJSON:
    def __init__(self, encoded_json):
        self.encoded_json = encoded_json

_DEFAULTS = dict(skipkeys=False, ensure_ascii=True, check_circular=True, allow_nan=False, sort_keys=False, indent=None, encoding='utf-8', use_decimal=True, namedtuple_as_object=True,
                 tuple_as_array=True, bigint_as_string=False, item_sort_key=None, for_json=False, ignore_nan=False, iterable_as_array=False)

class JSONEncoder:
    def __init__(self, separators=None, default=None, **options):
        for name in options.keys() - _DEFAULTS.keys():
            raise TypeError('JSONEncoder.__init__() got an unexpected keyword argument %r' % name)
        vars(self).update(_DEFAULTS, **options)
        if isinstance(self.indent, int):
            self.indent = ' ' * self.indent
        self.item_separator, self.key_separator = separators or (', ' if self.indent is None else ',', ': ')
        if default:
            self.default = default
    def default(self, o):
        raise TypeError('Object of type %s is not JSON serializable' % type(o).__name__)
    def encode(self, o):
        return self._text(o, 0, ())
    def iterencode(self, o):
        yield self._text(o, 0, ())
    def _scalar(self, value):
        if isinstance(value, bytes) and self.encoding:
            value = value.decode(self.encoding)
        if isinstance(value, float) and value - value != 0:
            if self.ignore_nan:
                return 'null'
            if not self.allow_nan:
                raise ValueError('Out of range float values are not JSON compliant: %r' % value)
        if isinstance(value, int) and self.bigint_as_string and abs(value) >= 2 ** 53:
            value = str(value)
        if value is None or isinstance(value, (str, int, float)):
            return json.dumps(value, ensure_ascii=self.ensure_ascii)
        return str(value) if self.use_decimal and isinstance(value, Decimal) else value.encoded_json if isinstance(value, RawJSON) else None
    def _pairs(self, mapping):
        pairs = []
        for key, value in mapping.items():
            name = key.decode() if isinstance(key, bytes) else key if isinstance(key, str) else self._scalar(key)
            if name is not None:
                pairs.append((name, value))
            elif not self.skipkeys:
                raise TypeError('keys must be str, int, float, bool or None, not ' + type(key).__name__)
        return sorted(pairs, key=self.item_sort_key or (lambda pair: pair[0])) if self.sort_keys or self.item_sort_key else pairs
    def _text(self, value, level, above):
        text = self._scalar(value)
        if text is not None:
            return text
        if id(value) in above:
            raise ValueError('Circular reference detected')
        above += (id(value),)
        if self.for_json and hasattr(value, 'for_json'):
            return self._text(value.for_json(), level, above)
        if self.namedtuple_as_object and hasattr(value, '_asdict'):
            value = value._asdict()
        if isinstance(value, dict):
            brackets, parts = '{}', [self._scalar(key) + self.key_separator + self._text(each, level + 1, above) for key, each in self._pairs(value)]
        elif isinstance(value, list) or self.tuple_as_array and isinstance(value, tuple) or self.iterable_as_array and hasattr(value, '__iter__'):
            brackets, parts = '[]', [self._text(each, level + 1, above) for each in value]
        else:
            return self._text(self.default(value), level, above)
        outer, inner = ('', '') if self.indent is None or not parts else ('\n' + self.indent * level, '\n' + self.indent * (level + 1))
        return brackets[0] + inner + (self.item_separator + inner).join(parts) + outer + brackets[1]
