# SQLite, by way of sqlite3.
import os
import re
import sys
from .. import exc, pool
from ..engine.reflection import type_named
from ..sql.elements import BindParameter
from ..types import BLOB, BOOLEAN, CHAR, DATE, DATETIME, DECIMAL, FLOAT, INTEGER, JSON, NUMERIC, REAL, SMALLINT, TEXT, TIME, TIMESTAMP, VARCHAR
from .default import DefaultDialect
from .upsert import Insert

def _is_in_memory(url):
    return url.database in (None, '', ':memory:')

class SQLiteDialect(DefaultDialect):
    name, driver, paramstyle, positional, native_boolean = 'sqlite', 'pysqlite', 'qmark', True, False
    modules, default_isolation_level, default_schema_name = {'pysqlite': 'sqlite3'}, 'SERIALIZABLE', 'main'
    _type_compiler = 'sqlalchemy.dialects.sqlite.base.SQLiteTypeCompiler'
    functions = {'now': 'current_timestamp', 'char_length': 'length'}
    operators = {'IS DISTINCT FROM': 'IS NOT', 'IS NOT DISTINCT FROM': 'IS'}
    def divisor(self, text, type_):
        return '(%s + 0.0)' % text
    def empty_set(self, is_negated):
        return '(SELECT 1 FROM (SELECT 1) WHERE 1!=1)'
    def limit_clause(self, limit, offset, compiler):
        return super().limit_clause(BindParameter(None, -1) if limit is None else limit, BindParameter(None, 0) if offset is None else offset, compiler)
    def locking_clause(self, **options):
        return ''
    def server_default(self, column, compiler):
        text = super().server_default(column, compiler)
        return '(%s)' % text if text and not re.match(r"\s*['\"(]", text) and re.search(r'\W', text) else text
    def has_inline_key(self, table):
        return table.kwargs.get('sqlite_autoincrement') and table.autoincrement_column is not None
    def column_spec(self, column, compiler):
        is_key = self.has_inline_key(column.table) and column.primary_key
        return super().column_spec(column, compiler) + ' PRIMARY KEY AUTOINCREMENT' * bool(is_key)

    def pool_class(self, url):
        return pool.SingletonThreadPool if _is_in_memory(url) else pool.QueuePool
    def connect_arguments(self, url):
        if url.host or url.username or url.port:
            raise exc.ArgumentError('Invalid SQLite URL: %s\nValid SQLite URL forms are:\n sqlite:///:memory: (or, sqlite://)\n'
                ' sqlite:///relative/path/to/file.db\n sqlite:////absolute/path/to/file.db' % url)
        found = {'database': ':memory:' if _is_in_memory(url) else os.path.abspath(url.database), 'check_same_thread': _is_in_memory(url)}
        if 'check_same_thread' in url.query:
            found['check_same_thread'] = url.query['check_same_thread'].lower() in ('true', '1')
        return {**found, 'timeout': float(url.query.get('timeout', 5))}
    def initialize(self, connection):
        self.server_version_info = self.dbapi.sqlite_version_info
    def is_disconnect(self, error, dbapi_connection):
        return 'Cannot operate on a closed database.' in str(error)
    def set_isolation_level(self, dbapi_connection, level):
        dbapi_connection.isolation_level = None if self._checked_level(level, ('READ UNCOMMITTED', 'SERIALIZABLE', 'AUTOCOMMIT')) == 'AUTOCOMMIT' else ''

    def _pragma(self, connection, pragma, name, schema):
        for each in [schema] if schema else ['main', 'temp']:
            result = connection.exec_driver_sql('PRAGMA %s.%s("%s")' % (each, pragma, name))
            rows = result.all() if result.returns_rows else []
            if rows:
                break
        return rows
    def has_table(self, connection, name, schema=None):
        return bool(self._pragma(connection, 'table_info', name, schema))
    def get_schema_names(self, connection):
        return ['main']
    def get_table_names(self, connection, schema, kind):
        return connection.exec_driver_sql("SELECT name FROM sqlite_master WHERE type='%s' AND name NOT LIKE 'sqlite~_%%' ESCAPE '~' ORDER BY name" % kind).scalars().all()
    def get_columns(self, connection, name, schema):
        return [{'name': row[1], 'type': type_named(row[2], sys.modules[__name__]), 'nullable': not row[3], 'default': row[4], 'primary_key': row[5]}
            for row in self._pragma(connection, 'table_info', name, schema)]
    def get_pk_constraint(self, connection, name, schema):
        keyed = sorted([(each['primary_key'], each['name']) for each in self.get_columns(connection, name, schema) if each['primary_key']])
        return {'constrained_columns': [name for _, name in keyed], 'name': None}
    def get_foreign_keys(self, connection, name, schema):
        found = {}
        for number, _, table, own, other, onupdate, ondelete, _ in self._pragma(connection, 'foreign_key_list', name, schema):
            options = {word: rule for word, rule in (('ondelete', ondelete), ('onupdate', onupdate)) if rule != 'NO ACTION'}
            key = found.setdefault(number, {'name': None, 'constrained_columns': [], 'referred_schema': schema, 'referred_table': table, 'referred_columns': [], 'options': options})
            key['constrained_columns'].append(own)
            key['referred_columns'] += [other] if other else self.get_pk_constraint(connection, table, schema)['constrained_columns']
        return list(found.values())[::-1]
    def get_indexes(self, connection, name, schema):
        rows = connection.exec_driver_sql("SELECT name, sql FROM sqlite_master WHERE type='index' AND tbl_name=? AND sql IS NOT NULL ORDER BY name", (name,))
        return [{'name': own, 'column_names': re.findall(r'\w+', sql.partition('(')[2].partition(')')[0]), 'unique': int('UNIQUE' in sql.upper().split()), 'dialect_options': {}} for own, sql in rows]

dialect, insert = SQLiteDialect, Insert
