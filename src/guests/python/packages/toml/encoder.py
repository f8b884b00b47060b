# Writes TOML: the values of a table, its arrays of tables, and then the tables within, level by level.
import datetime
import json
import re

def _key(key):
    return str(key) if re.fullmatch(r'[-A-Za-z0-9_]+', str(key)) else _value(key)

def _value(value):
    if isinstance(value, (bool, int, float)) or type(value).__name__ == 'Decimal':
        return str(value).lower().replace('e+0', 'e+').replace('e-0', 'e-')
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat().replace('+00:00', 'Z')
    if not isinstance(value, str) and hasattr(value, '__iter__'):
        return '[%s]' % ''.join(' %s,' % _value(each) for each in value)
    return json.dumps(str(value), ensure_ascii=False)

def _table(table, path):
    """Its own lines, and the tables within it with their paths."""
    lines, arrays, inner = '', '', []
    for key, value in table.items():
        below = path + [_key(key)]
        if isinstance(value, dict):
            inner.append((below, value))
        elif isinstance(value, list) and any(isinstance(each, dict) for each in value):
            for each in value:
                own, deeper = _table(each, below)
                arrays += '[[%s]]\n%s\n%s' % ('.'.join(below), own, ''.join(_sections(deeper)))
        elif value is not None:
            lines += '%s = %s\n' % (_key(key), _value(value))
    return lines + arrays, inner

def _sections(waiting):
    for path, table in waiting:
        if len(path) > 100:
            raise ValueError('Circular reference detected')
        own, inner = _table(table, path)
        waiting += inner
        if own or not inner:
            yield '[%s]\n%s' % ('.'.join(path), own)

def dumps(o):
    text, inner = _table(o, [])
    for section in _sections(inner):
        text += ('\n' if text and not text.endswith('\n\n') else '') + section
    return text

def dump(o, f):
    text = dumps(o)
    f.write(text)
    return text
