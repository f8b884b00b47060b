# Our own simplejson. It reads by json.
import json as _json
import re as _re
from collections import OrderedDict
from decimal import Decimal
from . import errors
from .encoder import JSONEncoder, RawJSON
from .errors import JSONDecodeError
__version__ = '4.2.0'

def _closing(text):
    """The bracket that would close the innermost one that is open."""
    waiting = []
    for sign in _re.findall(r'"(?:[^"\\]|\\.)*"|([][{}])', text):
        if sign:
            waiting = waiting[:-1] if sign in ']}' else waiting + [']' if sign == '[' else '}']
    return waiting[-1]

class JSONDecoder:
    def __init__(self, encoding=None, allow_nan=False, **hooks):
        self._allow_nan, self._hooks = allow_nan, hooks
    def decode(self, s):
        if not isinstance(s, (str, bytes)):
            raise TypeError('Input string must be text, not bytes')
        text = (s.decode() if isinstance(s, bytes) else s).removeprefix('\ufeff')
        def refuse(word):
            raise JSONDecodeError('Expecting value', text, text.find(word))
        try:
            return _json.loads(text, **{**({} if self._allow_nan else {'parse_constant': refuse}), **self._hooks})
        except _json.JSONDecodeError as error:
            words, at = error.msg, error.pos
        before = text[:at].rstrip()
        if before.endswith(',') and text[at:at + 1] in ('}', ']'):
            words, at = 'Illegal trailing comma before end of ' + ('object' if text[at] == '}' else 'array'), len(before) - 1
        elif words.startswith('Expecting property') and before.endswith('{'):
            words += " or '}'"
        elif words == "Expecting ',' delimiter":
            words += ' or %r' % _closing(before)
        raise JSONDecodeError(words, text, at, len(text) if words == 'Extra data' else None)

def loads(s, cls=None, use_decimal=False, **options):
    return (cls or JSONDecoder)(**options, **({'parse_float': Decimal} if use_decimal else {})).decode(s)
def load(fp, **options):
    return loads(fp.read(), **options)
def dumps(obj, cls=None, **options):
    return (cls or JSONEncoder)(**options).encode(obj)
def dump(obj, fp, **options):
    fp.write(dumps(obj, **options))
