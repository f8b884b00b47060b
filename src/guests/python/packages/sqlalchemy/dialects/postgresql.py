# PostgreSQL, by way of psycopg2.
import re
from .. import types
from ..sql.elements import TextClause
from ..sql.schema import Identity
from ..types import (BIGINT, BOOLEAN, CHAR, DATE, DOUBLE_PRECISION, FLOAT, INTEGER, NUMERIC, REAL, SMALLINT, TEXT, TIME, TIMESTAMP, UUID, VARCHAR)
from .catalog import InformationSchema
from .default import DefaultDialect
from .upsert import Insert

class JSON(types.JSON): pass
class JSONB(JSON):
    _name, _only = 'JSONB', 'postgresql'
class ARRAY(types.ARRAY): pass
class ENUM(types.Enum): pass
class BYTEA(types.LargeBinary):
    _name, _only = 'BYTEA', 'postgresql'
class INTERVAL(types.Interval):
    _name, _only = 'INTERVAL', 'postgresql'
class INET(types.TypeEngine):
    _name, _only = 'INET', 'postgresql'

_CLASSES = 'FROM pg_catalog.pg_class JOIN pg_catalog.pg_namespace ON pg_catalog.pg_namespace.oid = pg_catalog.pg_class.relnamespace \nWHERE '
_TYPES = 'FROM pg_catalog.pg_type JOIN pg_catalog.pg_namespace ON pg_catalog.pg_namespace.oid = pg_catalog.pg_type.typnamespace \nWHERE '

def _found(connection, kind, source, tests, schema, **values):
    """Names from the catalogue, in a schema or else on the search path. None among the tests stands for that of the kinds."""
    name, visible = ('pg_class.relname', 'pg_table_is_visible(pg_catalog.pg_class.oid)') if source is _CLASSES else ('pg_type.typname', 'pg_type_is_visible(pg_catalog.pg_type.oid)')
    kinds = {'param_%d' % i: letter for i, letter in enumerate(kind, 1)}
    if kinds:
        tests = ['pg_catalog.pg_class.relkind = ANY (ARRAY[%s])' % ', '.join([':' + each for each in kinds]) if each is None else each for each in tests]
    tests = tests + (['pg_catalog.pg_namespace.nspname = :nspname_1'] if schema else ['pg_catalog.' + visible, 'pg_catalog.pg_namespace.nspname != :nspname_1'])
    statement = TextClause('SELECT pg_catalog.%s \n%s%s' % (name, source, ' AND '.join(tests)))
    return connection.scalars(statement, {**values, **kinds, 'nspname_1': schema or 'pg_catalog'}).all()

class PGDialect(InformationSchema, DefaultDialect):
    name, driver, paramstyle, has_lastrowid, no_limit = 'postgresql', 'psycopg2', 'pyformat', False, 'ALL'
    modules, default_isolation_level = {'psycopg2': 'psycopg2'}, 'READ COMMITTED'
    _type_compiler = 'sqlalchemy.dialects.postgresql.base.PGTypeCompiler'
    def placeholder(self, name, type_):
        return '%%(%s)s' % name + ('::' + type_.compile(self) if type_._cast_in_postgresql() else '')
    def bare_type(self, type_):
        text = type_.compile(self)
        return 'VARCHAR' if text.startswith('VARCHAR(') and not text.endswith(']') else text
    def limit_clause(self, limit, offset, compiler):
        return (' ' if limit is not None else '') + super().limit_clause(limit, offset, compiler)
    def column_spec(self, column, compiler):
        own, null = column.server_default, ' NOT NULL' * (not column.nullable)
        if isinstance(own, Identity):
            rules = ' '.join(['%s %d' % pair for pair in (('INCREMENT BY', own.increment), ('START WITH', own.start)) if pair[1] is not None] + ['CYCLE'] * bool(own.cycle))
            return '%s GENERATED %s AS IDENTITY%s%s' % (column.type.compile(self), 'ALWAYS' if own.always else 'BY DEFAULT', rules and ' (%s)' % rules, null)
        if column is column.table.autoincrement_column and self.sequence_of(column) is None:
            return {'BIGINT': 'BIGSERIAL', 'SMALLINT': 'SMALLSERIAL'}.get(column.type.compile(self), 'SERIAL') + null
        return super().column_spec(column, compiler)
    def sequence_of(self, column):
        own = getattr(column, '_sequence', None)
        return None if own is None or own.optional else own

    def _standing_alone(self, connection, tables):
        """The enums and sequences of tables: kind, name, the rest of their CREATE, and whether they are there."""
        seen = set()
        for column in [column for table in tables for column in table.c]:
            type_, sequence = getattr(column.type, 'item_type', column.type) if column.type._family == 'array' else column.type, self.sequence_of(column)
            if isinstance(type_, types.Enum) and type_.native_enum and type_.create_type and type_.compile(self) not in seen:
                seen.add(type_.compile(self))
                is_there = _found(connection, '', _TYPES, ['pg_catalog.pg_type.typname = :typname_1'], None, typname_1=type_.name)
                yield 'TYPE', type_.name, ' AS ENUM (%s)' % ', '.join(type_._quoted()), is_there
            if sequence is not None:
                rules = ''.join([' %s %d' % pair for pair in (('INCREMENT BY', sequence.increment), ('START WITH', sequence.start)) if pair[1] is not None])
                yield 'SEQUENCE', sequence.name, rules, self._has(connection, 'S', sequence.name, None)
    def create_types(self, connection, tables):
        for kind, name, rest, is_there in self._standing_alone(connection, tables):
            if not is_there:
                connection._say('CREATE %s %s%s' % (kind, self.quote(name), rest))
    def drop_types(self, connection, tables):
        for kind, name, _, is_there in self._standing_alone(connection, tables):
            if is_there:
                connection._say('DROP %s %s' % (kind, self.quote(name)))
    def comment_on(self, connection, table):
        name = self.quote(table.name)
        for what, comment in [('TABLE ' + name, table.comment)] + [('COLUMN %s.%s' % (name, self.quote(each.name)), each.comment) for each in table.c]:
            if comment is not None:
                connection._say("COMMENT ON %s IS '%s'" % (what, comment.replace("'", "''")))

    def connect_arguments(self, url):
        given = {'host': url.host, 'dbname': url.database, 'user': url.username, 'password': url.password, 'port': url.port}
        return {'dsn': '', **{name: value for name, value in given.items() if value}, **url.query}
    def initialize(self, connection):
        version = connection.exec_driver_sql('select pg_catalog.version()').scalar()
        self.server_version_info = tuple(map(int, re.search(r'\d+(\.\d+)*', version).group().split('.')))
        self.default_schema_name = connection.exec_driver_sql('select current_schema()').scalar()
        connection.exec_driver_sql('show standard_conforming_strings')
        from psycopg2.extras import register_uuid
        register_uuid()
    def is_disconnect(self, error, dbapi_connection):
        return bool(dbapi_connection.closed) or re.search('terminating connection|closed the connection|connection already closed', str(error).partition('\n')[0]) is not None
    def set_isolation_level(self, dbapi_connection, level):
        self._checked_level(level, ('AUTOCOMMIT', 'READ COMMITTED', 'READ UNCOMMITTED', 'REPEATABLE READ', 'SERIALIZABLE'))
        dbapi_connection.set_isolation_level(getattr(self.dbapi.extensions, 'ISOLATION_LEVEL_' + level.replace(' ', '_')))

    def _has(self, connection, kind, name, schema):
        return bool(_found(connection, kind, _CLASSES, ['pg_catalog.pg_class.relname = :table_name', None], schema, table_name=name))
    def has_table(self, connection, name, schema=None):
        return self._has(connection, 'rpfvm', name, schema)
    def get_table_names(self, connection, schema, kind):
        return _found(connection, 'rp' if kind == 'table' else 'v', _CLASSES, [None, 'pg_catalog.pg_class.relpersistence != :relpersistence_1'], schema, relpersistence_1='t')
    def _targets(self, connection, constraint, name, schema):
        return connection.exec_driver_sql('SELECT table_name, column_name FROM information_schema.constraint_column_usage WHERE constraint_name = %s', (constraint,)).all()
    def get_indexes(self, connection, name, schema):
        rows = connection.exec_driver_sql('SELECT indexname, indexdef FROM pg_indexes WHERE schemaname = %s AND tablename = %s ORDER BY indexname', (schema or self.default_schema_name, name))
        key = self.get_pk_constraint(connection, name, schema)['name']
        return [{'name': own, 'unique': 'UNIQUE' in sql.split(), 'column_names': re.findall(r'\w+', sql.partition('(')[2].partition(')')[0])} for own, sql in rows if own != key]

dialect, insert = PGDialect, Insert
