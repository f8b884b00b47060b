# Reflection of PostgreSQL's tables, by information_schema.
import sys
from ..engine.reflection import type_named

class InformationSchema:
    def _rows(self, connection, columns, view, name, schema, rest=''):
        text = 'SELECT %s FROM information_schema.%s WHERE table_schema = %%s AND table_name = %%s %s' % (columns, view, rest)
        return connection.exec_driver_sql(text, (schema or self.default_schema_name, name)).all()
    def get_schema_names(self, connection):
        names = connection.exec_driver_sql('SELECT schema_name FROM information_schema.schemata').scalars()
        return sorted([each for each in names if not each.startswith('pg_')])
    def get_columns(self, connection, name, schema):
        found = []
        columns = 'column_name, data_type, character_maximum_length, numeric_precision, numeric_scale, is_nullable, column_default, is_identity'
        for own, declared, length, precision, scale, nullable, default, counts in self._rows(connection, columns, 'columns', name, schema, 'ORDER BY ordinal_position'):
            if declared in ('numeric', 'decimal') and precision:
                declared += '(%d, %d)' % (precision, scale)
            elif 'char' in declared and length:
                declared += '(%d)' % length
            is_counted = counts == 'YES' or str(default).startswith('nextval(')
            found.append({'name': own, 'type': type_named(declared, sys.modules[type(self).__module__]), 'nullable': nullable == 'YES', 'default': default,
                'autoincrement': is_counted, 'comment': None})
        return found
    def _keys(self, connection, name, schema, kind):
        """The columns of each constraint of a kind."""
        found = {own: [] for own, its in self._rows(connection, 'constraint_name, constraint_type', 'table_constraints', name, schema) if its == kind}
        for own, column in self._rows(connection, 'constraint_name, column_name', 'key_column_usage', name, schema, 'ORDER BY ordinal_position'):
            found.get(own, []).append(column)
        return sorted(found.items())
    def get_pk_constraint(self, connection, name, schema):
        own, columns = next(iter(self._keys(connection, name, schema, 'PRIMARY KEY')), (None, []))
        return {'constrained_columns': columns, 'name': own, 'comment': None, 'dialect_options': {'postgresql_include': []}}
    def get_foreign_keys(self, connection, name, schema):
        found = []
        for own, columns in self._keys(connection, name, schema, 'FOREIGN KEY'):
            targets = self._targets(connection, own, name, schema)
            found.append({'name': own, 'constrained_columns': columns, 'referred_schema': schema, 'referred_table': targets[0][0], 'referred_columns': [each for _, each in targets]})
        return found
