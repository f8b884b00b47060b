# Keys, constraints and indexes of tables.
import itertools
from .._absent import Partial, no_options, refuse
from .. import exc
from .elements import TextClause, element_of
from .selectable import ColumnCollection

_made = itertools.count()

def own_options(where, options):
    """Refuses all but those that are for a certain database."""
    no_options(where, [name for name in options if not name.startswith(('mysql_', 'mariadb_', 'sqlite_', 'postgresql_')) and name != 'info'])
    return options

class Constraint(Partial):
    table = None
    def __init__(self, *columns, name=None, **options):
        self._given, self.name, self.columns, self._options = columns, name, ColumnCollection(), own_options(type(self).__name__, options)
        self._order = next(_made)
    def _attach(self, table):
        self.table = table
        self.columns = ColumnCollection([(each.key, each) for each in map(self._column, self._given)])
        table._constraints.append(self)
    def _column(self, given):
        if not isinstance(given, str):
            return element_of(given)._base
        if given not in self.table.c:
            raise exc.ArgumentError("Can't create %s on table '%s': no column named '%s' is present." % (type(self).__name__, self.table.name, given))
        return self.table.c[given]
    def __iter__(self):
        return iter(self.columns)
    def __len__(self):
        return len(self.columns)
    def _names(self, compiler):
        return ', '.join([compiler.name(each.name) for each in self.columns])
    def _full_name(self):
        """Its own, or the one by the convention of its MetaData."""
        form = self.table.metadata.naming_convention.get(self._kind)
        if form is None or self.name is not None and 'constraint_name' not in form:
            return self.name
        names = [each.name for each in self.columns] or ['']
        return form % {'table_name': self.table.name, 'constraint_name': self.name, 'column_0_name': names[0], 'column_0_key': names[0],
            'column_0_label': '%s_%s' % (self.table.fullname.replace('.', '_'), names[0]), 'column_0_N_name': '_'.join(names), 'column_0N_name': ''.join(names),
            'referred_table_name': self.elements[0].column.table.name if self._kind == 'fk' else ''}
    def _ddl(self, compiler):
        name = None if self.table is None else self._full_name()
        return ('CONSTRAINT %s ' % compiler.name(name) if name else '') + self._rule(compiler)
    def __repr__(self):
        return '%s(%s)' % (type(self).__name__, ', '.join([repr(each) for each in self.columns]))

class PrimaryKeyConstraint(Constraint):
    _kind = 'pk'
    def _attach(self, table):
        super()._attach(table)
        table._constraints.pop()
        table.primary_key = self
        for each in self.columns:
            each.primary_key, each.nullable = True, False
    def _rule(self, compiler):
        return 'PRIMARY KEY (%s)' % self._names(compiler)

class UniqueConstraint(Constraint):
    _kind = 'uq'
    def _rule(self, compiler):
        return 'UNIQUE (%s)' % self._names(compiler)

class CheckConstraint(Constraint):
    _kind = 'ck'
    def __init__(self, sqltext, name=None):
        super().__init__(name=name)
        self.sqltext = TextClause(sqltext) if isinstance(sqltext, str) else element_of(sqltext)
    def _rule(self, compiler):
        return 'CHECK (%s)' % self.sqltext._sql(compiler)

class ForeignKey(Partial):
    parent = constraint = None
    def __init__(self, column, name=None, onupdate=None, ondelete=None, deferrable=None, initially=None, use_alter=False, **options):
        own_options('ForeignKey', options)
        self._target, self.name, self.onupdate, self.ondelete = column, name, onupdate, ondelete
        self._rules = dict(name=name, onupdate=onupdate, ondelete=ondelete, deferrable=deferrable, initially=initially, use_alter=use_alter)
    @property
    def target_fullname(self):
        return self._target if isinstance(self._target, str) else '%s.%s' % (self.column.table.fullname, self.column.name)
    def _table(self):
        if not isinstance(self._target, str):
            return self.column.table
        name, metadata = self._target.rpartition('.')[0] or self._target, self.parent.table.metadata
        return metadata.tables.get('%s.%s' % (metadata.schema, name) if metadata.schema and '.' not in name else name)
    def _may_refer_to(self, source):
        return self._table() is not None
    @property
    def column(self):
        if not isinstance(self._target, str):
            return element_of(self._target)._base
        table, (name, _, key) = self._table(), self._target.rpartition('.')
        if table is None:
            raise exc.NoReferencedTableError("Foreign key associated with column '%s.%s' could not find table '%s' with which to generate a foreign key "
                "to target column '%s'" % (self.parent.table.name, self.parent.name, name or key, key if name else None))
        key = key if name else self.parent.key
        if key not in table.c:
            raise exc.NoReferencedColumnError("Could not initialize target column for ForeignKey '%s' on table '%s': table '%s' has no column named '%s'"
                % (self._target, self.parent.table.name, table.name, key))
        return table.c[key]
    def references(self, table):
        return self.column.table is table
    def __repr__(self):
        return 'ForeignKey(%r)' % self.target_fullname

class ForeignKeyConstraint(Constraint):
    _kind = 'fk'
    def __init__(self, columns, refcolumns, name=None, onupdate=None, ondelete=None, deferrable=None, initially=None, use_alter=False):
        super().__init__(*columns, name=name)
        self.onupdate, self.ondelete, self.deferrable, self.initially, self.use_alter = onupdate, ondelete, deferrable, initially, use_alter
        self.elements = [each if isinstance(each, ForeignKey) else ForeignKey(each, name, onupdate, ondelete) for each in refcolumns]
    def _attach(self, table):
        super()._attach(table)
        for column, key in zip(self.columns, self.elements):
            key.parent, key.constraint = column, self
            column.foreign_keys.add(key)
    @property
    def referred_table(self):
        return self.elements[0].column.table
    def _rule(self, compiler):
        targets = ', '.join([compiler.name(each.column.name) for each in self.elements])
        text = 'FOREIGN KEY(%s) REFERENCES %s (%s)' % (self._names(compiler), self.referred_table._sql(compiler), targets)
        text += ''.join([' ON %s %s' % pair for pair in (('DELETE', self.ondelete), ('UPDATE', self.onupdate)) if pair[1]])
        return text + ' DEFERRABLE' * bool(self.deferrable) + (' INITIALLY ' + self.initially if self.initially else '')

class Index(Constraint):
    _kind = 'ix'
    def __init__(self, name, *expressions, unique=False, **options):
        super().__init__(*expressions, name=name, **options)
        self.unique = unique
        tables = [table for each in expressions if not isinstance(each, str) for table in element_of(each)._froms()]
        if tables:
            self._attach(tables[0])
    def _attach(self, table):
        if self.table is None:
            self.table = table
            self.expressions = [self._column(each) if isinstance(each, str) else element_of(each) for each in self._given]
            self.columns = ColumnCollection([(part.key, part) for each in self.expressions for part in each._walk() if getattr(part, 'table', None) is table])
            self.name = self.name or self._full_name()
            table._indexes.append(self)
    def _ddl(self, compiler):
        options = {name.partition('_')[2]: value for name, value in self._options.items() if name.startswith(compiler.dialect.name)}
        using, where = options.pop('using', None), options.pop('where', None)
        for name in options:
            refuse('the option %s of an Index' % name)
        return 'CREATE %sINDEX %s ON %s %s(%s)%s' % ('UNIQUE ' * self.unique, compiler.name(self.name), self.table._sql(compiler), 'USING %s ' % using if using else '',
            ', '.join([each._sql(compiler) for each in self.expressions]), '' if where is None else ' WHERE ' + element_of(where)._sql(compiler))
    def create(self, bind, checkfirst=False):
        from .ddl import CreateIndex, connected
        with connected(bind) as connection:
            if not checkfirst or self.name not in [each['name'] for each in connection.dialect.get_indexes(connection, self.table.name, self.table.schema)]:
                connection.execute(CreateIndex(self))
    def __repr__(self):
        return 'Index(%s)' % ', '.join([repr(self.name)] + [repr(each) for each in self.expressions] + ['unique=True'] * self.unique)
