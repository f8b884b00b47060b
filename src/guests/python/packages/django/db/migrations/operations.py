import _unsimulated
from .. import schema
class _Operation:
    def describe(self):
        return type(self).__name__
class CreateModel(_Operation):
    def __init__(self, name, fields, options=None, bases=None, managers=None):
        self.name, self.fields, self.options = name, fields, options or {}
    def describe(self):
        return 'Create model ' + self.name
    def apply(self, label, state, connection):
        state.add(label, self.name, self.fields, self.options)
        if connection:
            schema.create(state.model(label, self.name), connection)
class DeleteModel(_Operation):
    def __init__(self, name):
        self.name = name
    def describe(self):
        return 'Delete model ' + self.name
    def apply(self, label, state, connection):
        model = state.drop(label, self.name)
        if connection:
            schema.drop(model, connection)
class AddField(_Operation):
    def __init__(self, model_name, name, field, preserve_default=True):
        self.model_name, self.name, self.field = model_name, name, field
    def describe(self):
        return 'Add field %s to %s' % (self.name, self.model_name)
    def apply(self, label, state, connection):
        state.change(label, self.model_name, lambda fields: fields + [(self.name, self.field)])
        if connection:
            model = state.model(label, self.model_name)
            many = next((each for each in model._meta.many if each.name == self.name), None)
            schema.create(many.between, connection) if many else schema.add(model._meta.find(self.name), connection)
class RemoveField(_Operation):
    def __init__(self, model_name, name):
        self.model_name, self.name = model_name, name
    def describe(self):
        return 'Remove field %s from %s' % (self.name, self.model_name)
    def apply(self, label, state, connection):
        model = state.model(label, self.model_name)
        field = model._meta.find(self.name)
        state.change(label, self.model_name, lambda fields: [pair for pair in fields if pair[0] != self.name])
        if connection and field:
            schema.run(connection, 'ALTER TABLE %s DROP COLUMN %s' % (connection.quote(model._meta.db_table), connection.quote(field.column)))
class AlterField(_Operation):
    def __init__(self, model_name, name, field, preserve_default=True):
        self.model_name, self.name, self.field = model_name, name, field
    def describe(self):
        return 'Alter field %s on %s' % (self.name, self.model_name)
    def apply(self, label, state, connection):
        before = state.model(label, self.model_name)._meta.find(self.name)
        state.change(label, self.model_name, lambda fields: [(name, self.field if name == self.name else field) for name, field in fields])
        after = state.model(label, self.model_name)._meta.find(self.name)
        # SQLite keeps any value in any column.
        if not connection or connection.vendor == 'sqlite' or before is None or after is None:
            return
        table, column = connection.quote(after.model._meta.db_table), connection.quote(after.column)
        kind = after.db_type(connection.vendor)
        if connection.vendor == 'mysql':
            schema.run(connection, 'ALTER TABLE %s MODIFY %s %s' % (table, column, kind + (' NULL' if after.null else ' NOT NULL')))
            return
        if kind != before.db_type(connection.vendor):
            schema.run(connection, 'ALTER TABLE %s ALTER COLUMN %s TYPE %s USING %s::%s' % (table, column, kind, column, kind))
        if after.null != before.null:
            schema.run(connection, 'ALTER TABLE %s ALTER COLUMN %s %s NOT NULL' % (table, column, 'DROP' if after.null else 'SET'))
class RenameField(_Operation):
    def __init__(self, model_name, old_name, new_name):
        self.model_name, self.old_name, self.new_name = model_name, old_name, new_name
    def apply(self, label, state, connection):
        before = state.model(label, self.model_name)._meta.find(self.old_name).column
        state.change(label, self.model_name, lambda fields: [(self.new_name if name == self.old_name else name, field) for name, field in fields])
        model = state.model(label, self.model_name)
        if connection:
            schema.run(connection, 'ALTER TABLE %s RENAME COLUMN %s TO %s' % tuple([connection.quote(each) for each in (model._meta.db_table, before, model._meta.find(self.new_name).column)]))
class RenameModel(_Operation):
    def __init__(self, old_name, new_name):
        self.old_name, self.new_name = old_name, new_name
    def apply(self, label, state, connection):
        spec = state.specs['%s.%s' % (label, self.old_name.lower())]
        before = state.drop(label, self.old_name)
        state.add(label, self.new_name, spec[1], spec[2])
        if connection:
            schema.run(connection, 'ALTER TABLE %s RENAME TO %s' % (connection.quote(before._meta.db_table), connection.quote(state.model(label, self.new_name)._meta.db_table)))
class AlterModelOptions(_Operation):
    def __init__(self, name=None, options=None, **more):
        pass
    def apply(self, label, state, connection):
        pass
class AlterUniqueTogether(AlterModelOptions):
    pass
class AlterIndexTogether(AlterModelOptions):
    pass
class AddIndex(AlterModelOptions):
    def __init__(self, model_name, index):
        pass
class AddConstraint(AlterModelOptions):
    def __init__(self, model_name, constraint):
        _unsimulated.option('django', 'Meta.constraints')
class AlterModelTable(_Operation):
    def __init__(self, name, table):
        raise NotImplementedError('not simulated: migrations that rename tables')
class RunPython(_Operation):
    def __init__(self, code, reverse_code=None, atomic=None, hints=None, elidable=False):
        self.code = code
    @staticmethod
    def noop(apps, schema_editor):
        pass
    def apply(self, label, state, connection):
        if connection:
            self.code(state, type('Editor', (), {'connection': connection}))
class RunSQL(_Operation):
    noop = ''
    def __init__(self, sql, reverse_sql=None, state_operations=None, hints=None, elidable=False):
        self.sql = sql
    def apply(self, label, state, connection):
        if connection:
            for each in [self.sql] if isinstance(self.sql, str) else self.sql:
                if each:
                    schema.run(connection, each if isinstance(each, str) else each[0])
