# MetaData, its tables and their columns.
from .._absent import Partial
from .._release import LEGACY
from .. import exc, types
from .constraints import CheckConstraint, Constraint, ForeignKey, ForeignKeyConstraint, Index, PrimaryKeyConstraint, UniqueConstraint, own_options
from .elements import ColumnClause, TextClause, element_of
from .selectable import TableClause

class _DefaultContext:
    def __init__(self, values):
        self.current_parameters = values
    def get_current_parameters(self):
        return self.current_parameters

class ColumnDefault:
    def __init__(self, arg):
        self.arg, self.is_clause_element = arg, element_of(arg) is not None
        self.is_callable = callable(arg) and not self.is_clause_element
        self.is_scalar = not (self.is_callable or self.is_clause_element)
    def _value(self, others):
        if not self.is_callable:
            return self.arg
        code = getattr(self.arg, '__code__', None)
        needs = code and code.co_argcount - len(self.arg.__defaults__ or ()) - hasattr(self.arg, '__self__')
        return self.arg(_DefaultContext(others)) if needs == 1 else self.arg()
    def __repr__(self):
        return '%sColumnDefault(%r)' % ('Callable' if self.is_callable else 'ScalarElement', self.arg)

class FetchedValue:
    arg = None

class DefaultClause(FetchedValue):
    def __init__(self, arg):
        if not isinstance(arg, str) and element_of(arg) is None:
            raise exc.ArgumentError("Argument 'arg' is expected to be one of type '<class 'str'>' or '<class 'sqlalchemy.sql.elements.ClauseElement'>' or "
                "'<class 'sqlalchemy.sql.elements.TextClause'>', got '%s'" % type(arg))
        self.arg = arg
    def __repr__(self):
        return 'DefaultClause(%r, for_update=False)' % self.arg

class Computed(FetchedValue):
    def __init__(self, sqltext, persisted=None):
        self.sqltext, self.persisted = TextClause(sqltext) if isinstance(sqltext, str) else element_of(sqltext), persisted

class Identity(FetchedValue):
    def __init__(self, always=False, start=None, increment=None, cycle=None):
        self.always, self.start, self.increment, self.cycle = always, start, increment, cycle

class Sequence:
    """Only PostgreSQL has them; the others count by themselves."""
    def __init__(self, name, start=None, increment=None, optional=False, metadata=None):
        self.name, self.start, self.increment, self.optional = name, start, increment, optional

class Column(ColumnClause):
    def __init__(self, *args, name=None, type_=None, key=None, primary_key=False, nullable=None, default=None, insert_default=None, onupdate=None,
            server_default=None, server_onupdate=None, unique=None, index=None, autoincrement='auto', doc=None, comment=None, **options):
        args = list(args)
        if args and isinstance(args[0], str):
            name = args.pop(0)
        if args and (args[0] is None or types._is_type(args[0])):
            type_ = args.pop(0)
        for each in [each for each in options if '_' not in each and each not in ('info', 'quote', 'system')]:
            raise TypeError("Additional arguments should be named <dialectname>_<argument>, got '%s'" % each)
        for each in [each for each in options if '_' in each and not each.startswith(('mysql_', 'sqlite_', 'postgresql_'))]:
            exc._warn("Can't validate argument %r; can't locate any SQLAlchemy dialect named %r" % (each, each.partition('_')[0]))
        super().__init__(name, type_)
        self.key, self.primary_key, self.unique, self.index, self.autoincrement = key or name, primary_key, unique, index, autoincrement
        self.nullable, self._says_nullable = not primary_key if nullable is None else nullable, nullable is not None
        default = default if insert_default is None else insert_default
        self.default, self.onupdate = [None if each is None else ColumnDefault(each) for each in (default, onupdate)]
        self.server_default = server_default if server_default is None or isinstance(server_default, FetchedValue) else DefaultClause(server_default)
        self.server_onupdate, self.doc, self.comment, self.info = server_onupdate, doc, comment, options.get('info') or {}
        self._items, self.foreign_keys, self._sequence = args, set(), None
        for each in args:
            if isinstance(each, ForeignKey):
                self.foreign_keys.add(each)
            elif isinstance(each, FetchedValue):
                self.server_default = each
            elif isinstance(each, Sequence):
                self._sequence = each
            elif not isinstance(each, CheckConstraint):
                raise exc.ArgumentError("'SchemaItem' object, such as a 'Column' or a 'Constraint' expected, got %r" % (each,))
    @property
    def type(self):
        # Without one of its own, it has that of the column that it refers to, once that is known.
        if self._type is types.NULLTYPE and self.table is not None:
            for key in self.foreign_keys:
                if key._table() is not None and key.column is not self:
                    return key.column.type
        return self._type
    @type.setter
    def type(self, type_):
        self._type = type_
    def _for_another_table(self):
        items = [ForeignKey(each._target, **each._rules) if isinstance(each, ForeignKey) else each for each in self._items]
        return self._copy(table=None, _items=items, foreign_keys={each for each in items if isinstance(each, ForeignKey)})
    def _attach(self, table):
        if self.name is None:
            raise exc.ArgumentError('Column must be constructed with a non-blank name or assign a non-blank .name before adding to a Table.')
        if self.table is not None and self.table is not table:
            raise exc.ArgumentError("Column object '%s' already assigned to Table '%s'" % (self.key, self.table.name))
        self.table, table.c._by_key[self.key] = table, self
        if self.primary_key:
            table.primary_key.columns._by_key[self.key] = self
        if self.index:
            Index(None, self, unique=bool(self.unique))
        elif self.unique:
            UniqueConstraint(self)._attach(table)
        for key in [each for each in self._items if isinstance(each, ForeignKey)]:
            ForeignKeyConstraint([self], [key], **key._rules)._attach(table)
    def __repr__(self):
        parts = [repr(self.name), repr(self.type), *map(repr, self.foreign_keys), 'table=%s' % ('None' if self.table is None else '<%s>' % self.table.name)]
        parts += ['key=%r' % self.key] * (self.key != self.name) + ['primary_key=True'] * self.primary_key + ['nullable=False'] * (not self.nullable)
        parts += ['%s=%r' % (name, getattr(self, name)) for name in ('onupdate', 'default', 'server_default', 'comment') if getattr(self, name) is not None]
        return 'Column(%s)' % ', '.join(parts)

class Table(TableClause):
    def __new__(cls, name=None, metadata=None, *items, schema=None, extend_existing=False, keep_existing=False, **options):
        if not isinstance(metadata, MetaData):
            raise TypeError("Table() takes at least two positional-only arguments 'name' and 'metadata'")
        schema = schema or metadata.schema
        key = '%s.%s' % (schema, name) if schema else name
        if key in metadata.tables and items and not (extend_existing or keep_existing):
            raise exc.InvalidRequestError("Table '%s' is already defined for this MetaData instance.  Specify 'extend_existing=True' to redefine options "
                'and columns on an existing Table object.' % key)
        return metadata.tables.get(key) or object.__new__(cls)
    def __init__(self, name, metadata, *items, schema=None, extend_existing=False, keep_existing=False, autoload_with=None, comment=None, prefixes=(), **options):
        if LEGACY and options.pop('autoload', False):
            autoload_with = autoload_with or metadata.bind
        if 'metadata' in self.__dict__:
            items = items if extend_existing else ()
        else:
            super().__init__(name, schema=schema or metadata.schema)
            self.metadata, self.comment, self._prefixes, self.kwargs = metadata, comment, prefixes, own_options('Table', options)
            self.info, self._constraints, self._indexes = options.get('info') or {}, [], []
            PrimaryKeyConstraint()._attach(self)
            if autoload_with is not None:
                autoload_with._inspected()._fill(self)
            metadata.tables[self.fullname] = self
        for each in items:
            if not isinstance(each, (Column, Constraint)):
                raise exc.ArgumentError("'SchemaItem' object, such as a 'Column' or a 'Constraint' expected, got %r" % (each,))
        for each in sorted(items, key=lambda item: not isinstance(item, Column)):
            each._attach(self)
    def append_column(self, column, replace_existing=False):
        column._attach(self)
    append_constraint = append_column
    key = TableClause.fullname
    @property
    def constraints(self):
        return {self.primary_key, *self._constraints}
    @property
    def indexes(self):
        return set(self._indexes)
    @property
    def foreign_key_constraints(self):
        return [each for each in self._constraints if isinstance(each, ForeignKeyConstraint)]
    @property
    def foreign_keys(self):
        return {key for column in self.c for key in column.foreign_keys}
    @property
    def autoincrement_column(self):
        for each in self.primary_key:
            is_free = not each.foreign_keys and each.default is None and (each.server_default is None or isinstance(each.server_default, Identity))
            if each.type._family == 'integer' and (each.autoincrement is True or each.autoincrement == 'auto' and is_free and len(self.primary_key) == 1):
                return each
    def create(self, bind=None, checkfirst=False):
        ddl.create_tables(self.metadata._bound(bind, 'create'), [self], checkfirst)
    def drop(self, bind=None, checkfirst=False):
        ddl.drop_tables(self.metadata._bound(bind, 'drop'), [self], checkfirst)
    def __repr__(self):
        return 'Table(%s, schema=%r)' % (', '.join(map(repr, [self.name, self.metadata, *self.c])), self.schema)

class FacadeDict(dict):
    def __repr__(self):
        return 'FacadeDict(%s)' % dict.__repr__(self)

class MetaData(Partial):
    def __init__(self, schema=None, naming_convention=None, info=None, **options):
        if LEGACY:
            is_bind = schema is not None and not isinstance(schema, str)
            self.bind, schema = (schema, None) if is_bind else (options.pop('bind', None), schema)
        for name in options:
            raise TypeError('MetaData.__init__() got an unexpected keyword argument %r' % name)
        if schema is not None and not isinstance(schema, str):
            raise exc.ArgumentError('expected schema argument to be a string, got %s.' % type(schema))
        self.tables, self.schema, self.info = FacadeDict(), schema, info or {}
        self.naming_convention = naming_convention or {'ix': 'ix_%(column_0_label)s'}
    @property
    def sorted_tables(self):
        return ddl.sort_tables(sorted(self.tables.values(), key=lambda table: table.key))
    def _bound(self, bind, verb):
        if bind is None and not LEGACY:
            raise TypeError("MetaData.%s() missing 1 required positional argument: 'bind'" % verb)
        if bind is None and self.bind is None:
            raise exc.UnboundExecutionError('MetaData object is not bound to an Engine or Connection.  Execution can not proceed without a database to execute against.')
        return self.bind if bind is None else bind
    def create_all(self, bind=None, tables=None, checkfirst=True):
        ddl.create_tables(self._bound(bind, 'create_all'), list(self.tables.values() if tables is None else tables), checkfirst, self)
    def drop_all(self, bind=None, tables=None, checkfirst=True):
        ddl.drop_tables(self._bound(bind, 'drop_all'), list(self.tables.values() if tables is None else tables), checkfirst, self)
    def reflect(self, bind=None, schema=None, only=None):
        bind = self._bound(bind, 'reflect')
        for name in only or bind._inspected().get_table_names(schema):
            Table(name, self, schema=schema, autoload_with=bind)
    def remove(self, table):
        del self.tables[table.key]
    def clear(self):
        self.tables.clear()
    def __contains__(self, table):
        return getattr(table, 'key', table) in self.tables
    def __repr__(self):
        return 'MetaData()'

from . import ddl
