# Cursors whose rows know their columns, and statements for many rows.
from collections import OrderedDict, namedtuple
from ._client import Json, literal
from . import cursor, connection
class RealDictCursor(cursor):
    def _made(self, row):
        return RealDictRow(zip([column.name for column in self.description], row))
class RealDictRow(dict):
    def __repr__(self):
        import sys
        return 'RealDictRow(%r)' % (dict(self) if sys.version_info >= (3, 12) else list(self.items()))
class DictRow(list):
    def __init__(self, names, row):
        list.__init__(self, row)
        self._names = names
    def __getitem__(self, key):
        return list.__getitem__(self, self._names.index(key) if isinstance(key, str) else key)
    def keys(self):
        return iter(self._names)
    def get(self, key, default=None):
        return self[key] if key in self._names else default
    def items(self):
        return iter(zip(self._names, self))
class DictCursor(cursor):
    def _made(self, row):
        return DictRow([column.name for column in self.description], row)
class NamedTupleCursor(cursor):
    def _made(self, row):
        return namedtuple('Record', [column.name for column in self.description])(*row)
class DictConnection(connection):
    def cursor(self, *args, **kwargs):
        kwargs.setdefault('cursor_factory', DictCursor)
        return connection.cursor(self, *args, **kwargs)
class RealDictConnection(connection):
    def cursor(self, *args, **kwargs):
        kwargs.setdefault('cursor_factory', RealDictCursor)
        return connection.cursor(self, *args, **kwargs)
def execute_values(cur, sql, argslist, template=None, page_size=100, fetch=False):
    found, rows = [], list(argslist)
    for begin in range(0, len(rows), page_size):
        parts = [cur.mogrify(template, row).decode() if template else literal(tuple(row)) for row in rows[begin:begin + page_size]]
        cur.execute(sql.replace('%s', ','.join(parts).replace('%', '%%'), 1).replace('%%', '%'))
        if fetch:
            found.extend(cur.fetchall())
    return found if fetch else None
def execute_batch(cur, sql, argslist, page_size=100):
    for each in argslist:
        cur.execute(sql, each)
def register_uuid(*args, **kwargs):
    pass
def register_default_json(*args, **kwargs):
    pass
register_default_jsonb = register_hstore = register_default_json
class HstoreAdapter:
    @classmethod
    def get_oids(cls, conn_or_curs):
        return (), ()
