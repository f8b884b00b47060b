# What can stand after FROM: tables, aliases, joins, subqueries and common table expressions.
from .. import exc
from .elements import Anonymous, ClauseElement, ColumnClause, and_, condition, element_of

class ColumnCollection:
    def __init__(self, pairs=()):
        self._by_key = dict(pairs)
    def __getattr__(self, key):
        if key.startswith('__') or key not in self._by_key:
            raise AttributeError(key)
        return self._by_key[key]
    def __getitem__(self, key):
        if isinstance(key, tuple):
            return ColumnCollection([(each, self[each]) for each in key])
        return self.values()[key] if isinstance(key, (int, slice)) else self._by_key[key]
    def __iter__(self): return iter(self.values())
    def __len__(self): return len(self._by_key)
    def __contains__(self, key): return key in self._by_key
    def keys(self): return list(self._by_key)
    def values(self): return list(self._by_key.values())
    def items(self): return list(self._by_key.items())
    def get(self, key, default=None): return self._by_key.get(key, default)
    def __str__(self):
        return 'ReadOnlyColumnCollection(%s)' % ', '.join([str(each) for each in self])

class ProxyColumn(ColumnClause):
    """Of an alias or a subquery. Were Column a subclass of it, Python would turn `proxy == column` round."""

def from_of(thing):
    """The table, alias or join that something stands for."""
    entity = entity_of(thing)
    found = entity.selectable if entity is not None else element_of(thing)
    if isinstance(thing, str):
        raise exc.ArgumentError('Textual SQL FROM expression %r should be explicitly declared as text(%r), or use table(%r) for more specificity' % (thing, thing, thing))
    if hasattr(type(found), 'subquery') or found is None:
        raise exc.ArgumentError('FROM expression, such as a Table or alias() object expected, got %r.' % (thing,))
    return found if isinstance(found, FromClause) else Verbatim(found)

def entity_of(thing):
    """The mapper of a mapped class, the like of an aliased one, or None."""
    if isinstance(thing, type):
        return thing.__dict__.get('__mapper__')
    return thing._as_entity() if hasattr(type(thing), '_as_entity') else None

class FromClause(ClauseElement):
    schema = None
    @property
    def columns(self):
        return self.c
    def __bool__(self):
        return True
    def _froms(self):
        return [self]
    def _leaves(self):
        return [self]
    def _reference(self, compiler):
        return compiler.name(self.name)
    def corresponding_column(self, column):
        """Its own column that is, or stands for, the given one."""
        wanted = column._base
        for own in self.c:
            each = own
            while each is not None:
                if each._base is wanted:
                    return own
                each = each._origin
    def _adapted(self, element):
        """The expression in terms of its own columns."""
        return element._replaced(lambda each: self.corresponding_column(each) if hasattr(each, '_base') else None)
    def select(self, *whereclause):
        from .selects import Select
        return Select(self).where(*whereclause)
    def alias(self, name=None, flat=False):
        return Alias(self, name)
    def join(self, right, onclause=None, isouter=False, full=False):
        return Join(self, right, onclause, isouter, full)
    def outerjoin(self, right, onclause=None, full=False):
        return Join(self, right, onclause, True, full)
    def _stand_for(self, triples):
        self.c = ColumnCollection()
        for name, key, origin in triples:
            own = self.c._by_key[key] = ProxyColumn(name, origin.type)
            own.key, own.table, own._origin = key, self, origin
            own.primary_key, own.foreign_keys = origin.primary_key, origin.foreign_keys

class Verbatim(FromClause):
    c = ColumnCollection()
    def __init__(self, element):
        self.element = element
    def _sql(self, compiler):
        return self.element._sql(compiler)

class TableClause(FromClause):
    primary_key = ()
    def __init__(self, name, *columns, schema=None):
        self.name, self.schema, self.c = name, schema, ColumnCollection([(each.key, each) for each in columns])
        for each in columns:
            each.table = self
    @property
    def fullname(self):
        return '%s.%s' % (self.schema, self.name) if self.schema else self.name
    @property
    def description(self):
        return self.name
    def _reference(self, compiler):
        return (compiler.name(self.schema) + '.' if self.schema else '') + compiler.name(self.name)
    _sql = _reference
    def __str__(self):
        return self.fullname
    def insert(self):
        from .dml import Insert
        return Insert(self)
    def update(self):
        from .dml import Update
        return Update(self)
    def delete(self):
        from .dml import Delete
        return Delete(self)

class Alias(FromClause):
    def __init__(self, element, name=None):
        self.element, self.name = element, name or Anonymous(element.name if isinstance(element.name, str) else 'anon')
        self._stand_for([(each.name, each.key, each) for each in element.c])
    def _sql(self, compiler):
        return '%s AS %s' % (self.element._sql(compiler), compiler.name(self.name))

class Subquery(FromClause):
    def __init__(self, element, name=None):
        self.element, self.name = element, name or Anonymous('anon')
        self._stand_for([(each.name, each.key, each.element) for each in element._selected() if each.name is not None])
    def alias(self, name=None, flat=False):
        return Subquery(self.element, name)
    def as_scalar(self):
        return self.element.scalar_subquery()
    def _sql(self, compiler):
        name = compiler.name(self.name)
        return '(%s) AS %s' % (self.element._sql(compiler, as_from=True), name)
    def __str__(self):
        return str(self.element)

class CTE(Subquery):
    def __init__(self, element, name=None, recursive=False):
        super().__init__(element, name)
        self.recursive, self._whole = recursive, None
    alias = FromClause.alias
    def _grown(self, element):
        """A recursive one names its first form, and means the whole."""
        self._whole = CTE(element, self.name, self.recursive)
        return self._whole
    def union_all(self, *others):
        return self._grown(self.element.union_all(*others))
    def union(self, *others):
        return self._grown(self.element.union(*others))
    def _sql(self, compiler):
        name = compiler.name(self.name)
        if name not in compiler.ctes:
            compiler.ctes[name] = None
            names = '(%s)' % ', '.join([compiler.name(each.name) for each in self.c]) if self.recursive else ''
            text = '%s%s AS \n(%s)' % (name, names, self.element._sql(compiler, as_from=True))
            del compiler.ctes[name]
            compiler.ctes[name] = text
            compiler.is_recursive = compiler.is_recursive or self.recursive
        return name

def references(left, right):
    """For each foreign key between the two: its pairs of the column referred to and the one that refers."""
    found = {}
    for one, other in [(left, right)] + [(right, left)] * (left is not right):
        for column in other.c:
            for key in column.foreign_keys:
                target = one.corresponding_column(key.column) if key._may_refer_to(one) else None
                if target is not None:
                    found.setdefault((key.constraint, column.table), []).append((target, column))
    return list(found.values())

def _described(source):
    return source.name if isinstance(getattr(source, 'name', None), str) else type(source).__name__

def join_condition(left, right):
    # The table that was joined last is asked first.
    found = isinstance(left, Join) and references(left.right, right) or references(left, right)
    names = _described(left), _described(right)
    if not found:
        raise exc.NoForeignKeysError("Can't find any foreign key relationships between '%s' and '%s'." % names)
    if len(found) > 1:
        raise exc.AmbiguousForeignKeysError("Can't determine join between '%s' and '%s'; tables have more than one foreign key constraint "
            "relationship between them. Please specify the 'onclause' of this join explicitly." % names)
    return and_(*[target == column for target, column in found[0]])

class Join(FromClause):
    def __init__(self, left, right, onclause=None, isouter=False, full=False):
        self.left, self.right, self.isouter, self.full = from_of(left), from_of(right), isouter, full
        self.onclause = join_condition(self.left, self.right) if onclause is None else condition(onclause)
    @property
    def c(self):
        key = lambda leaf, column: '%s_%s' % (leaf.name, column.key) if isinstance(leaf.name, str) else column
        return ColumnCollection([(key(leaf, column), column) for leaf in self._leaves() for column in leaf.c])
    def _leaves(self):
        return self.left._leaves() + self.right._leaves()
    def _sql(self, compiler):
        word = ' FULL OUTER JOIN ' if self.full else ' LEFT OUTER JOIN ' if self.isouter else compiler.dialect.inner_join
        left, right = self.left._sql(compiler), self.right._sql(compiler)
        return '%s%s%s ON %s' % (left, word, '(%s)' % right if isinstance(self.right, Join) else right, self.onclause._as_condition(compiler))

table, join = TableClause, Join

def outerjoin(left, right, onclause=None, full=False):
    return Join(left, right, onclause, True, full)

def alias(selectable, name=None, flat=False):
    return selectable.alias(name)
