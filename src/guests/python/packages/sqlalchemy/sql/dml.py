# INSERT, UPDATE and DELETE.
from .. import exc
from .elements import BindParameter, ClauseElement, ColumnClause, Executable, and_, condition, element_of, expression
from .selectable import entity_of, from_of
from .selects import attribute_of, columns_of, name_columns, selectable_thing

class Change(Executable, ClauseElement):
    _things, _where, _assigned, _rows = [], [], {}, None
    def __init__(self, table):
        self._entity = entity_of(table)
        self.table = from_of(table) if self._entity is None else self._entity.local_table
    def returning(self, *things, sort_by_parameter_order=False):
        return self._copy(_things=self._things + [selectable_thing(each) for each in things])
    def _selected(self):
        return name_columns([column for thing in self._things for column in columns_of(thing)])
    def _key(self, name):
        """Of a column, which may be given as itself or by its attribute."""
        if not isinstance(name, str):
            return element_of(name).key
        found = None if self._entity is None else self._entity.columns.get(name)
        return name if found is None else found.key
    def _keyed(self, values):
        return {self._key(name): value for name, value in (values.items() if isinstance(values, dict) else zip(self.table.c, values))}
    def _bound(self, column, value, name):
        if element_of(value) is None:
            return BindParameter(name, value, column.type)
        return expression(value, column)
    def _pairs(self, compiler, assigned, default_of, suffix=''):
        """The columns that get a value, each with it."""
        unknown = [key for key in assigned if key not in self.table.c]
        if unknown:
            raise exc.CompileError('Unconsumed column names: ' + ', '.join(unknown))
        is_open = compiler.column_keys is None and not assigned
        pairs = []
        for column in self.table.c:
            name, default = column.key + suffix, getattr(column, default_of, None)
            if column.key in assigned:
                pairs.append((column, self._bound(column, assigned[column.key], name)))
            elif is_open or column.key in (compiler.column_keys or ()):
                pairs.append((column, BindParameter(name, type_=column.type)))
            elif default_of == 'default' and compiler.dialect.sequence_of(column) is not None:
                pairs.append((column, ColumnClause("nextval('%s')" % column._sequence.name, is_literal=True)))
            elif default is not None and default.is_clause_element:
                pairs.append((column, expression(default.arg)))
            elif default is not None:
                compiler.defaults[name] = default
                pairs.append((column, BindParameter(name, None, column.type)))
        return pairs
    def _check_consumed(self, compiler):
        unknown = [key for key in compiler.column_keys or () if key not in compiler.binds]
        if unknown and self._assigned:
            raise exc.CompileError('Unconsumed column names: ' + ', '.join(unknown))
    def _returning_sql(self, compiler, implied=()):
        selected = self._selected() + name_columns(implied)
        compiler.is_bare = compiler.dialect.name == 'sqlite'
        text = ', '.join([each._sql(compiler) for each in selected])
        compiler.is_bare = False
        return text and ' RETURNING ' + text

class _Assigning(Change):
    def values(self, *given, **named):
        if given and isinstance(given[0], (list, tuple)) and given[0] and isinstance(given[0][0], (dict, list, tuple)):
            return self._copy(_rows=[self._keyed(each) for each in given[0]])
        return self._copy(_assigned={**self._assigned, **self._keyed(given[0] if given else named)})

class Insert(_Assigning):
    _source = _conflict = None
    _prefix = ''
    _fetches = ()  # Columns that the ORM wants back.
    def from_select(self, names, select):
        return self._copy(_source=([self.table.c[self._key(each)] for each in names], element_of(select)))
    def prefix_with(self, *words, dialect=None):
        return self._copy(_prefix=self._prefix + ''.join([str(each) + ' ' for each in words]))
    def _sql(self, compiler):
        compiler.enter([], [], {})
        names = lambda columns: ', '.join([compiler.name(each.name) for each in columns])
        text = 'INSERT %sINTO %s' % (self._prefix, self.table._sql(compiler))
        if self._source is not None:
            text += ' (%s) %s' % (names(self._source[0]), self._source[1]._sql(compiler))
        else:
            rows = [self._pairs(compiler, row, 'default', '_m%d' % i) for i, row in enumerate(self._rows)] if self._rows else [self._pairs(compiler, self._assigned, 'default')]
            compiler.inserted = rows[0]
            compiler.row_sql = ', '.join(['(%s)' % ', '.join([value._sql(compiler) for _, value in row]) for row in rows])
            text += ' (%s) VALUES %s' % (names([column for column, _ in rows[0]]), compiler.row_sql) if rows[0] else compiler.dialect.no_values
        if self._conflict is not None:
            text += self._conflict(self, compiler)
        self._check_consumed(compiler)
        compiler.implied = self._implied(compiler)
        return text + self._returning_sql(compiler, compiler.implied)
    def _implied(self, compiler):
        """What is asked back without being asked for: the key that the database makes."""
        if self._fetches or self._things or self._rows or self._source or compiler.is_many or not compiler.dialect.insert_returning:
            return list(self._fetches)
        given = [column for column, value in compiler.inserted if isinstance(value, BindParameter)]
        made = [column for column in self.table.primary_key if not any(column is each for each in given)]
        return [] if compiler.dialect.has_lastrowid and all(each is self.table.autoincrement_column for each in made) else made
    def _assignments(self, compiler, values):
        """For the clause of an upsert."""
        values = self._keyed(dict(values.items() if hasattr(values, 'items') else values))
        return ', '.join(['%s = %s' % (compiler.name(column.name), self._bound(column, values[column.key], None)._within(compiler, '*'))
            for column in self.table.c if column.key in values])

class _Filtered(Change):
    def where(self, *criteria):
        return self._copy(_where=self._where + [condition(each) for each in criteria])
    filter = where
    def filter_by(self, **values):
        return self.where(*[attribute_of(self._entity or self.table, key) == value for key, value in values.items()])
    def _others(self, compiler):
        found = dict.fromkeys([each for clause in self._where for each in clause._froms() if each is not self.table])
        compiler.enter([self.table, *found], [], {})
        return ', '.join([each._sql(compiler) for each in found])
    def _where_sql(self, compiler):
        where = self._where + (self._entity._criteria() if self._entity is not None else [])
        return (' WHERE ' + and_(*where)._as_condition(compiler) if where else '') + self._returning_sql(compiler)

class Update(_Filtered, _Assigning):
    def _sql(self, compiler):
        table, others = self.table._sql(compiler), self._others(compiler)
        pairs = self._pairs(compiler, self._assigned, 'onupdate')
        assignments = ', '.join(['%s=%s' % (compiler.name(column.name), value._within(compiler, '*')) for column, value in pairs])
        if others and compiler.dialect.name == 'mysql':
            return 'UPDATE %s, %s SET %s%s' % (table, others, assignments, self._where_sql(compiler))
        return 'UPDATE %s SET %s%s%s' % (table, assignments, others and ' FROM ' + others, self._where_sql(compiler))

class Delete(_Filtered):
    def _sql(self, compiler):
        table, others = self.table._sql(compiler), self._others(compiler)
        if others and compiler.dialect.name == 'sqlite':
            raise NotImplementedError('This backend does not support multiple-table criteria within DELETE')
        using = others and ' USING ' + (table + ', ' if compiler.dialect.name == 'mysql' else '') + others
        return 'DELETE FROM %s%s%s' % (table, using, self._where_sql(compiler))

insert, update, delete = Insert, Update, Delete
