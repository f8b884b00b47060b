# MySQL and MariaDB, by way of PyMySQL, mysqlclient or MySQL's own connector.
import re
import sys
from .. import exc, types
from ..engine.reflection import type_named
from ..sql import dml
from ..sql.elements import ColumnClause
from ..sql.selectable import ColumnCollection
from ..types import BLOB, BOOLEAN, CHAR, DATE, DATETIME, DECIMAL, DOUBLE, FLOAT, JSON, NUMERIC, TEXT, TIME, TIMESTAMP, VARCHAR
from .default import DefaultDialect

class INTEGER(types.Integer):
    def __init__(self, display_width=None, unsigned=False):
        self.display_width, self.unsigned = display_width, unsigned
    def _ddl(self, dialect):
        return self._name if dialect.name != 'mysql' else self._name + ('(%d)' % self.display_width if self.display_width else '') + ' UNSIGNED' * self.unsigned
INT = INTEGER
BIGINT, SMALLINT, MEDIUMINT, TINYINT = [types._exactly(name, INTEGER) for name in ('BIGINT', 'SMALLINT', 'MEDIUMINT', 'TINYINT')]
TINYTEXT, MEDIUMTEXT, LONGTEXT = [types._exactly(name, types.Text, _only='mysql') for name in ('TINYTEXT', 'MEDIUMTEXT', 'LONGTEXT')]
MEDIUMBLOB, LONGBLOB = [types._exactly(name, types.LargeBinary, _only='mysql') for name in ('MEDIUMBLOB', 'LONGBLOB')]
class ENUM(types.Enum): pass

class Insert(dml.Insert):
    @property
    def inserted(self):
        return ColumnCollection([(each.key, ColumnClause('VALUES(%s)' % each.name, each.type, True)) for each in self.table.c])
    def on_duplicate_key_update(self, *given, **named):
        return self._copy(_conflict=lambda insert, compiler: ' ON DUPLICATE KEY UPDATE ' + insert._assignments(compiler, given[0] if given else named))

def _names(text):
    return re.findall('`(.*?)`', text)

# So that an UPDATE counts the rows that it finds, not those that it changes.
FOUND_ROWS = 2

class MySQLDialect(DefaultDialect):
    name, driver, paramstyle, native_boolean, insert_returning = 'mysql', 'mysqldb', 'format', False, False
    inner_join, no_values, quote_mark = ' INNER JOIN ', ' () VALUES ()', '`'
    modules = {'pymysql': 'pymysql', 'mysqldb': 'MySQLdb', 'mysqlconnector': 'mysql.connector'}
    default_isolation_level, functions = 'REPEATABLE READ', {'random': 'rand'}
    _type_compiler = 'sqlalchemy.dialects.mysql.base.MySQLTypeCompiler'
    def __init__(self, driver=None):
        super().__init__(driver)
        self.positional = self.driver != 'pymysql'
        self.paramstyle = 'format' if self.positional else 'pyformat'
    def divisor(self, text, type_):
        return text
    def cast_name(self, type_):
        if type_._family == 'text':
            return 'CHAR' + ('(%d)' % type_.length if type_.length else '')
        return 'SIGNED INTEGER' if type_._family == 'integer' else type_.compile(self).replace('NUMERIC', 'DECIMAL')
    def limit_clause(self, limit, offset, compiler):
        skipped = '' if offset is None else offset._sql(compiler) + ', '
        return ' \n LIMIT ' + skipped + ('18446744073709551615' if limit is None else limit._sql(compiler))
    def locking_clause(self, nowait, read, skip_locked):
        return super().locking_clause(nowait, read, skip_locked).replace('FOR SHARE', 'LOCK IN SHARE MODE')
    def column_spec(self, column, compiler):
        text = column.type.compile(self) + self.generated(column, compiler)
        text += ' NOT NULL' if not column.nullable else ' NULL' * text.startswith('TIMESTAMP')
        if column.comment is not None:
            text += ' COMMENT ' + compiler.literal(column.comment)
        default = self.server_default(column, compiler)
        if default is None:
            return text + ' AUTO_INCREMENT' * (column is column.table.autoincrement_column)
        is_plain = re.match(r"\s*['\"(]", default) or 'ON UPDATE' in default.upper() or not re.search(r'\W', default)
        return text + ' DEFAULT ' + (default if is_plain else '(%s)' % default)
    def table_options(self, table):
        options = {name[6:].upper().replace('DEFAULT_', 'DEFAULT '): value for name, value in table.kwargs.items() if name.startswith('mysql_')}
        if table.comment is not None:
            options['COMMENT'] = "'%s'" % table.comment.replace("'", "''")
        return ' '.join(['%s%s%s' % (name, ' ' if name == 'COLLATE' else '=', value) for name, value in options.items()])

    def connect_arguments(self, url):
        given = {'host': url.host, 'database': url.database, 'user': url.username, 'password': url.password, 'port': url.port}
        flags = {'client_flags': [FOUND_ROWS], 'buffered': True} if self.driver == 'mysqlconnector' else {'client_flag': FOUND_ROWS}
        return {**{name: value for name, value in given.items() if value}, **flags, **{name: int(value) if value.isdigit() else value for name, value in url.query.items()}}
    def initialize(self, connection):
        cursor = connection.connection.cursor()
        cursor.execute('SELECT VERSION()')
        self.server_version_info = tuple(map(int, re.findall(r'\d+', cursor.fetchall()[0][0])[:3]))
        self.default_schema_name = connection.exec_driver_sql('SELECT DATABASE()').scalar()
        connection.exec_driver_sql('SELECT @@sql_mode')
        connection.exec_driver_sql('SELECT @@lower_case_table_names')
    def _number(self, error):
        return getattr(error, 'errno', None) or error.args and error.args[0]
    def is_disconnect(self, error, dbapi_connection):
        return self._number(error) in (0, 1927, 2006, 2013, 2014, 2045, 2055, 4031) or 'Connection not available' in str(error)
    def set_isolation_level(self, dbapi_connection, level):
        is_auto = self._checked_level(level, ('SERIALIZABLE', 'READ UNCOMMITTED', 'READ COMMITTED', 'REPEATABLE READ', 'AUTOCOMMIT')) == 'AUTOCOMMIT'
        dbapi_connection.cursor().execute('SET AUTOCOMMIT = %d' % is_auto)
        if not is_auto:
            dbapi_connection.cursor().execute('SET SESSION TRANSACTION ISOLATION LEVEL ' + level)

    def _named(self, name, schema):
        return '.'.join(['`%s`' % each for each in (schema or self.default_schema_name, name) if each])
    def has_table(self, connection, name, schema=None):
        try:
            connection.exec_driver_sql('DESCRIBE ' + self._named(name, schema))
        except exc.DBAPIError as error:
            if self._number(error.orig) not in (1049, 1051, 1146):
                raise
            return False
        return True
    def get_table_names(self, connection, schema, kind):
        rows = connection.exec_driver_sql('SHOW FULL TABLES FROM `%s`' % (schema or self.default_schema_name))
        return [name for name, its in rows if (its == 'BASE TABLE') == (kind == 'table')]
    def get_schema_names(self, connection):
        return connection.exec_driver_sql('SHOW DATABASES').scalars().all()
    def get_columns(self, connection, name, schema):
        rows = connection.exec_driver_sql('DESCRIBE ' + self._named(name, schema)) if self.has_table(connection, name, schema) else ()
        return [{'name': own, 'type': type_named(declared.replace(' unsigned', ''), sys.modules[__name__]), 'default': default, 'comment': None, 'nullable': nullable == 'YES',
            'autoincrement': extra == 'auto_increment'} for own, declared, nullable, _, default, extra in rows]
    def _definition(self, connection, name, schema):
        return connection.exec_driver_sql('SHOW CREATE TABLE ' + self._named(name, schema)).one()[1]
    def get_pk_constraint(self, connection, name, schema):
        return {'constrained_columns': _names(''.join(re.findall(r'PRIMARY KEY \((.*)\)', self._definition(connection, name, schema)))), 'name': None}
    def get_foreign_keys(self, connection, name, schema):
        found = re.findall(r'CONSTRAINT `(.*?)` FOREIGN KEY \((.*?)\) REFERENCES `(.*?)` \((.*?)\)', self._definition(connection, name, schema))
        return [{'name': own, 'constrained_columns': _names(columns), 'referred_schema': schema, 'referred_table': table, 'referred_columns': _names(targets)}
            for own, columns, table, targets in found]
    def get_indexes(self, connection, name, schema):
        found = {}
        for row in connection.exec_driver_sql('SHOW INDEX FROM `%s`' % name):
            found.setdefault(row.Key_name, {'name': row.Key_name, 'column_names': [], 'unique': not row.Non_unique})['column_names'].append(row.Column_name)
        return [found[own] for own in sorted(found) if own != 'PRIMARY']

dialect, insert = MySQLDialect, Insert
