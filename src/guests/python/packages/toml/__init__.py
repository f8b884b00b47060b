# Our own toml. It reads by tomllib, so it takes TOML 1.0, and most errors have tomllib's words.
import os
import re
import tomllib
from .encoder import dump, dumps
__version__ = '0.10.2'

class TomlDecodeError(ValueError):
    __module__ = 'toml.decoder'
    def __init__(self, msg, doc, pos):
        self.msg, self.doc, self.pos, self.lineno, self.colno = msg, doc, pos, doc.count('\n', 0, pos) + 1, pos - doc.rfind('\n', 0, pos)
        super().__init__('%s (line %d column %d char %d)' % (msg, self.lineno, self.colno, pos))

def _as(kind, value):
    if isinstance(value, dict):
        return kind((key, _as(kind, each)) for key, each in value.items())
    return [_as(kind, each) for each in value] if isinstance(value, list) else value

def loads(s, _dict=dict):
    if not isinstance(s, str):
        raise TypeError('Expecting something like a string')
    try:
        return _as(_dict, tomllib.loads(s))
    except tomllib.TOMLDecodeError as error:
        words, line, column = re.match(r'(?s)(.*) \(at (?:line (\d+), column (\d+)|end of document)\)', str(error)).groups()
    raise TomlDecodeError(words, s, sum(len(each) + 1 for each in s.split('\n')[:int(line) - 1]) + int(column) - 1 if line else len(s))

def load(f, _dict=dict):
    if isinstance(f, list):
        there = [path for path in f if os.path.exists(path)]
        if not there:
            raise FileNotFoundError('Load expects a list to contain filenames only.\nThe list needs to contain the path of at least one existing file.')
        return _dict(pair for path in there for pair in load(path, _dict).items())
    if hasattr(f, 'read'):
        return loads(f.read(), _dict)
    with open(f, encoding='utf-8') as file:
        return loads(file.read(), _dict)

from . import decoder
