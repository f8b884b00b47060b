# Our own flask.json, for the parts of its interface that courses use.
#@ -
import json as _json
import sys
from json import JSONDecodeError, JSONDecoder, JSONEncoder, load, loads

def _default(o):
    kinds = [each.__name__ for each in type(o).__mro__]
    if 'date' in kinds:
        import calendar
        from .wrappers import http_date
        return http_date(calendar.timegm(o.utctimetuple() if 'datetime' in kinds else o.timetuple()))
    if 'Decimal' in kinds or 'UUID' in kinds:
        return str(o)
    if hasattr(o, '__dataclass_fields__'):
        return sys.modules['dataclasses'].asdict(o)
    raise TypeError('Object of type %s is not JSON serializable' % type(o).__name__)
def dumps(obj, **kw):
    return _json.dumps(obj, **{'default': _default, **kw})
def dump(obj, fp, **kw):
    fp.write(dumps(obj, **kw))
def jsonify(*args, **kw):
    from . import jsonify
    return jsonify(*args, **kw)
class Provider:
    sort_keys, ensure_ascii, compact, loads = True, True, None, staticmethod(loads)
    def dumps(self, obj, **kw):
        return dumps(obj, **{'sort_keys': self.sort_keys, 'ensure_ascii': self.ensure_ascii, **kw})
