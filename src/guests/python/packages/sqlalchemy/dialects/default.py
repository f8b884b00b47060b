# What the databases have in common, and the SQL that str() of a statement shows.
import re
from .. import exc, pool
from ..sql.elements import element_of
from ..sql.schema import Computed
from .reserved import RESERVED

_PLAIN = re.compile(r'[a-z_][a-z0-9_$]*\Z')

class DefaultDialect:
    name, driver, paramstyle, positional = 'default', None, 'named', False
    native_boolean = insert_returning = has_lastrowid = True
    inner_join, no_values, quote_mark = ' JOIN ', ' DEFAULT VALUES', '"'
    operators, functions, json_serializer, default_schema_name = {}, {}, None, None
    def __init__(self, driver=None):
        self.driver, self._quoted, self._reserved = driver or self.driver, {}, set(RESERVED[self.name].split())
    def quote(self, name):
        if name not in self._quoted:
            mark = self.quote_mark
            self._quoted[name] = name if _PLAIN.match(name) and name not in self._reserved else mark + name.replace(mark, mark * 2) + mark
        return self._quoted[name]
    def placeholder(self, name, type_):
        return {'named': ':' + name, 'qmark': '?', 'format': '%s', 'pyformat': '%%(%s)s' % name}[self.paramstyle]
    def type_descriptor(self, type_):
        return type_
    def cast_name(self, type_):
        return type_.compile(self)
    def divisor(self, text, type_):
        return 'CAST(%s AS %s)' % (text, type_.compile(self) if type_._family == 'number' else 'NUMERIC')
    def empty_set(self, is_negated):
        return '(NULL) OR (1 = 1)' if is_negated else '(NULL) AND (1 != 1)'
    no_limit = '-1'
    def limit_clause(self, limit, offset, compiler):
        return '\n LIMIT ' + (self.no_limit if limit is None else limit._sql(compiler)) + ('' if offset is None else ' OFFSET ' + offset._sql(compiler))
    def locking_clause(self, nowait, read, skip_locked):
        return (' FOR SHARE' if read else ' FOR UPDATE') + ' NOWAIT' * nowait + ' SKIP LOCKED' * skip_locked

    def server_default(self, column, compiler):
        """What stands after DEFAULT, or None."""
        arg = None if column.server_default is None else column.server_default.arg
        return None if arg is None else compiler.literal(arg) if isinstance(arg, str) else element_of(arg)._sql(compiler)
    def generated(self, column, compiler):
        own = column.server_default
        if not isinstance(own, Computed):
            return ''
        is_stored = own.persisted or self.name == 'postgresql'
        return ' GENERATED ALWAYS AS (%s)%s' % (own.sqltext._sql(compiler), ' STORED' if is_stored else '' if own.persisted is None else ' VIRTUAL')
    def column_spec(self, column, compiler):
        default = self.server_default(column, compiler)
        return column.type.compile(self) + ('' if default is None else ' DEFAULT ' + default) + self.generated(column, compiler) + ' NOT NULL' * (not column.nullable)
    def sequence_of(self, column):
        return None
    def has_inline_key(self, table):
        return False
    def table_options(self, table):
        return ''
    def create_types(self, connection, tables):
        """Only PostgreSQL has types and sequences that stand by themselves."""
    drop_types = create_types
    def comment_on(self, connection, table):
        """Only PostgreSQL has a statement for it."""

    def pool_class(self, url):
        return pool.QueuePool
    def ping(self, dbapi_connection):
        try:
            dbapi_connection.cursor().execute('SELECT 1')
            dbapi_connection.rollback()
        except self.dbapi.Error:
            return False
        return True
    def _checked_level(self, level, levels):
        if level not in levels:
            raise exc.ArgumentError('Invalid value %r for isolation_level. Valid isolation levels for %r are %s' % (level, self.name, ', '.join(levels)))
        return level

DEFAULT = DefaultDialect()
