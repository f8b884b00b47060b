# SELECT, its unions, and its use as a value or a test.
from .._absent import no_options
from .._release import LEGACY
from .. import exc, types
from .elements import (Anonymous, BindParameter, ClauseElement, ColumnClause, ColumnElement, Executable, Label, TextClause,
    and_, condition, element_of, expression, ordering, shortened)
from .selectable import CTE, ColumnCollection, FromClause, Join, Subquery, entity_of, from_of, references

def selectable_thing(thing):
    """An entity of the ORM, a table or an expression."""
    found = entity_of(thing)
    if found is None:
        found = element_of(thing)
    if found is not None:
        return found.scalar_subquery() if isinstance(found, SelectBase) else found
    if isinstance(thing, (int, float)) or thing == '*':
        return ColumnClause(str(thing), is_literal=True)
    if isinstance(thing, str):
        way = 'column' if thing.isidentifier() else 'literal_column'
        thing = shortened(thing)
        raise exc.ArgumentError('Textual column expression %r should be explicitly declared with text(%r), or use %s(%r) for more specificity' % (thing, thing, way, thing))
    hint = ' Did you mean to say select(%s)?' % ', '.join(map(repr, thing)) if isinstance(thing, (list, tuple)) else ''
    raise exc.ArgumentError('Column expression, FROM clause, or other columns clause element expected, got %r.%s' % (thing, hint))

def is_entity(thing):
    return not isinstance(thing, ClauseElement)

def columns_of(thing):
    return thing._columns() if is_entity(thing) else list(thing.c) if isinstance(thing, FromClause) else [thing]

def attribute_of(thing, key):
    """What filter_by() means by a name."""
    entity = thing if is_entity(thing) else next((each._entity for each in thing._walk() if getattr(each, '_entity', None) is not None), None)
    space = entity.entity if entity is not None else thing._froms()[0].c
    if not hasattr(space, key):
        raise exc.InvalidRequestError('Entity namespace for "%s" has no property "%s"' % (entity.selectable if entity is not None else thing._froms()[0], key))
    return getattr(space, key)

class Selected:
    """A column of a result: `name` in the SQL, `key` in `.c`, and whether it needs AS."""
    def __init__(self, element, name, key, is_labelled):
        self.element, self.name, self.key, self.is_labelled = element, name, key, is_labelled
    def _sql(self, compiler, always=False):
        text = self.element._sql(compiler)
        is_named = self.is_labelled or always and self.name is not None and not self.element.is_literal and self.element.table is not None
        return '%s AS %s' % (text, compiler.name(self.name)) if is_named else text

def name_columns(elements, with_tables=False):
    found, taken = [], {}
    for element in elements:
        if isinstance(element, TextClause):
            found.append(Selected(element, None, None, False))
            continue
        name = key = getattr(element, '_kept_name', None)
        is_labelled = True
        if isinstance(element, Label):
            name, key = element.name, element.key or element.name
        elif isinstance(element, ColumnClause):
            name, key, is_labelled = element.name, element.key, False
            if with_tables and element.table is not None:
                table = element.table.name
                is_plain = isinstance(table, str) and isinstance(name, str)
                name, is_labelled = '%s_%s' % (table, name) if is_plain else (table, name), True
                key = '%s_%s' % (table, element.key) if is_plain else name
        elif name is None:
            name, key = element._anonymous(), element._stem if element._stem not in taken else element._anonymous()
            taken[key] = element
        if isinstance(name, str) and name in taken and not isinstance(element, Label) and not getattr(element, 'is_literal', False):
            stem = name + '_' * (taken[name]._base is element._base)
            number = next(i for i in range(1, len(taken) + 2) if '%s_%d' % (stem, i) not in taken)
            name, key, is_labelled = Anonymous(stem), '%s_%d' % (stem, number), True
            taken[key] = element
        taken.setdefault(name, element)
        found.append(Selected(element, name, key, is_labelled))
    return found

class SelectBase(Executable, ClauseElement):
    _order, _group, _limit, _offset, _locking, _options, _values = [], [], None, None, None, (), {}
    def _froms(self):
        return []
    def order_by(self, *clauses):
        return self._copy(_order=[] if len(clauses) == 1 and clauses[0] is None else self._order + [ordering(each) for each in clauses])
    def limit(self, limit):
        return self._copy(_limit=_count(limit))
    def offset(self, offset):
        return self._copy(_offset=_count(offset))
    def slice(self, start, stop):
        before = 0 if self._offset is None else self._offset.value
        made = self.offset(before + start) if start else self
        return made if stop is None else made.limit(stop - (start or 0))
    def params(self, given=None, **values):
        return self._copy(_values={**self._values, **(given or {}), **values})
    def options(self, *options):
        return self._copy(_options=self._options + options)
    def subquery(self, name=None):
        return Subquery(self, name)
    alias = subquery
    def cte(self, name=None, recursive=False):
        return CTE(self, name, recursive)
    def scalar_subquery(self):
        return ScalarSelect(self)
    as_scalar = scalar_subquery
    def label(self, name):
        return self.scalar_subquery().label(name)
    def exists(self):
        return Exists(self)
    def union(self, *others): return union(self, *others)
    def union_all(self, *others): return union_all(self, *others)
    def intersect(self, *others): return intersect(self, *others)
    def except_(self, *others): return except_(self, *others)
    @property
    def selected_columns(self):
        return ColumnCollection([(each.key, each.element) for each in self._selected()])
    def _ending(self, compiler):
        text = ''
        if self._order:
            compiler.is_ordering = True
            text += ' ORDER BY ' + ', '.join([each._sql(compiler) for each in self._order])
            compiler.is_ordering = False
        if self._limit is not None or self._offset is not None:
            text += compiler.dialect.limit_clause(self._limit, self._offset, compiler)
        return text + (compiler.dialect.locking_clause(**self._locking) if self._locking else '')

def _count(number):
    return None if number is None else BindParameter(None, int(number)) if element_of(number) is None else number

class Select(SelectBase):
    _parts = ('_where', '_having', '_order', '_group')
    _where, _having, _sources, _distinct, _with_tables = [], [], [], None, False
    _correlated = _uncorrelated = _last_joined = _named_by = None
    _entities = ()  # Those that are only selected from.
    def __init__(self, *things):
        if LEGACY and len(things) == 1 and isinstance(things[0], (list, tuple)):
            things = things[0]
        self._things = [selectable_thing(each) for each in things]
    def _selected(self):
        # Kept, since a subquery's columns have to get the same numbered names.
        if self._named_by is None or self._named_by[0] is not self._things or self._named_by[1] != self._with_tables:
            elements = [column for thing in self._things for column in columns_of(thing)]
            self._named_by = self._things, self._with_tables, name_columns(elements, self._with_tables)
        return self._named_by[2]
    def add_columns(self, *things):
        return self._copy(_things=self._things + [selectable_thing(each) for each in things])
    def with_only_columns(self, *things, maintain_column_froms=False):
        made = self.select_from(*self.get_final_froms()) if maintain_column_froms else self
        return made._copy(_things=Select(*things)._things)
    def where(self, *criteria):
        return self._copy(_where=self._where + [condition(each) for each in criteria])
    filter = where
    def filter_by(self, **values):
        subject = next(each for each in (self._last_joined, *self._entities, *self._sources, *self._things) if each is not None)
        return self.where(*[attribute_of(subject, key) == value for key, value in values.items()])
    @property
    def whereclause(self):
        return and_(*self._where) if self._where else None
    def having(self, *criteria):
        return self._copy(_having=self._having + [condition(each) for each in criteria])
    def group_by(self, *clauses):
        if len(clauses) == 1 and clauses[0] is None:
            return self._copy(_group=[])
        added = [each for clause in clauses for each in ([ordering(clause)] if isinstance(clause, str) else columns_of(selectable_thing(clause)))]
        return self._copy(_group=self._group + added)
    def distinct(self, *on):
        return self._copy(_distinct=[expression(each) for each in on])
    def with_for_update(self, nowait=False, read=False, skip_locked=False, **options):
        no_options('with_for_update', options)
        return self._copy(_locking={'nowait': nowait, 'read': read, 'skip_locked': skip_locked})
    def correlate(self, *sources):
        return self._copy(_correlated=[leaf for each in sources if each is not None for leaf in from_of(each)._leaves()])
    def correlate_except(self, *sources):
        return self._copy(_uncorrelated=[leaf for each in sources if each is not None for leaf in from_of(each)._leaves()])
    def select_from(self, *sources):
        entities = [entity_of(each) for each in sources if entity_of(each) is not None]
        return self._copy(_sources=self._sources + [from_of(each) for each in sources], _entities=(*self._entities, *entities))
    def from_statement(self, statement):
        return FromStatement(self, statement)

    def join(self, target, onclause=None, *, isouter=False, full=False):
        return self._joined(None, target, onclause, isouter, full)
    def outerjoin(self, target, onclause=None, *, full=False):
        return self._joined(None, target, onclause, True, full)
    def join_from(self, left, target, onclause=None, *, isouter=False, full=False):
        return self._joined(from_of(left), target, onclause, isouter, full)
    def outerjoin_from(self, left, target, onclause=None, *, full=False):
        return self._joined(from_of(left), target, onclause, True, full)
    def _joined(self, left, target, onclause, isouter, full):
        if hasattr(type(onclause), '_join_steps'):
            target, onclause = onclause.of_type(target), None
        if hasattr(type(target), '_join_steps'):
            left, steps, entity = target._join_steps()
            if onclause is not None:
                steps = [(steps[-1][0], onclause)]
        else:
            if isinstance(target, str):
                raise exc.ArgumentError('Join target, typically a FROM expression, or ORM relationship attribute expected, got %r.' % target)
            entity, steps = entity_of(target), [(from_of(target), onclause)]
            if left is None:
                left = self._left_of(steps[0][0], onclause, entity or target)
        holder = next((each for each in self._sources if left._leaves()[0] in each._leaves()), None)
        made = holder or left
        if isouter and len(steps) == 2:
            steps = [(Join(steps[0][0], *steps[1]), steps[0][1])]
        for right, on in steps:
            made = Join(made, right, on, isouter, full)
        for each in entity._criteria() if entity is not None else ():
            made.onclause = and_(made.onclause, each)
        sources = [made if each is holder else each for each in self._sources] + [made] * (holder is None)
        return self._copy(_sources=sources, _last_joined=entity or steps[-1][0])
    def _left_of(self, right, onclause, target):
        candidates = self._sources or [each for each in dict.fromkeys(self._column_froms()) if each is not right]
        if onclause is None:
            fitting = [each for each in candidates if references(each, right)]
        else:
            named = condition(onclause)._froms()
            fitting = [each for each in candidates if any(leaf in named for leaf in each._leaves())] or candidates[:1]
        if len(fitting) == 1 or len(candidates) == 1 and is_entity(target) is False:
            return (fitting or candidates)[0]
        advice = 'Please use the .select_from() method to establish an explicit left side, as well as providing an explicit ON clause if not present already to help resolve the ambiguity.'
        if fitting:
            raise exc.InvalidRequestError("Can't determine which FROM clause to join from, there are multiple FROMS which can join to this entity. " + advice)
        raise exc.InvalidRequestError("Don't know how to join to %r. %s" % (target, advice))

    def _column_froms(self):
        found = []
        for thing in self._things:
            entity = thing if is_entity(thing) else getattr(thing, '_entity', None)
            found += [entity.selectable] if entity is not None else thing._froms()
        return found
    def get_final_froms(self):
        found = list(dict.fromkeys(self._sources + self._column_froms() + [each for clause in self._where for each in clause._froms()]))
        covers = lambda one, other: one is not other and isinstance(one, Join) and all(leaf in one._leaves() for leaf in other._leaves())
        return [each for each in found if not any(covers(other, each) for other in found)]
    def _own_froms(self, compiler, as_from):
        """Without those that it takes from a statement around it."""
        froms = self.get_final_froms()
        around = [leaf for scope in compiler.scopes for leaf in scope.froms]
        if self._correlated is not None:
            return [each for each in froms if not (each in self._correlated and each in around)]
        if self._uncorrelated is not None:
            return [each for each in froms if each in self._uncorrelated or each not in around]
        if as_from or len(froms) < 2 or not compiler.scopes:
            return froms
        own = [each for each in froms if each not in compiler.scope.froms]
        if not own:
            raise exc.InvalidRequestError("Select statement '%r' returned no FROM clauses due to auto-correlation; specify correlate(<tables>) to control correlation manually." % self)
        return own
    def _all_entities(self):
        named = [thing if is_entity(thing) else getattr(thing, '_entity', None) for thing in self._things]
        return list(dict.fromkeys([each for each in (*named, *self._entities) if each is not None]))
    def _written(self):
        """What is sent for it: the ORM adds what it loads eagerly."""
        return next((thing._planned(self) for thing in self._things if is_entity(thing)), self)
    def _sql(self, compiler, as_from=False):
        selected, froms = self._selected(), self._own_froms(compiler, as_from)
        compiler.enter(froms, selected, self._values)
        text = 'SELECT '
        if self._distinct is not None:
            on = compiler.dialect.name == 'postgresql' and ', '.join([each._sql(compiler) for each in self._distinct])
            text += 'DISTINCT ON (%s) ' % on if on else 'DISTINCT '
        text += ', '.join([each._sql(compiler, as_from) for each in selected])
        if froms:
            text += ' \nFROM ' + ', '.join([each._sql(compiler) for each in froms])
        where = self._where + [each for entity in self._all_entities() for each in entity._criteria()]
        where = and_(*where)._as_condition(compiler) if where else ''
        if where:
            text += ' \nWHERE ' + where
        if self._group:
            text += ' GROUP BY ' + ', '.join([each._sql(compiler) for each in self._group])
        if self._having:
            text += ' \nHAVING ' + and_(*self._having)._as_condition(compiler)
        text += self._ending(compiler)
        compiler.leave()
        return text

class CompoundSelect(SelectBase):
    def __init__(self, word, selects):
        self.word, self.selects = word, [element_of(each) for each in selects]
    def _selected(self):
        return self.selects[0]._selected()
    def _sql(self, compiler, as_from=False):
        grouped = lambda each: isinstance(each, CompoundSelect) or each._order or each._limit is not None
        text = (' %s ' % self.word).join([('(%s)' if grouped(each) else '%s') % each._sql(compiler, as_from) for each in self.selects])
        compiler.enter([], self._selected(), self._values)
        was_bare, compiler.is_bare = compiler.is_bare, True
        text += self._ending(compiler)
        compiler.is_bare = was_bare
        compiler.leave()
        return text

class FromStatement(Executable, ClauseElement):
    """Entities that are loaded from the rows of another statement."""
    _values = {}
    def params(self, given=None, **values):
        return self._copy(_values={**self._values, **(given or {}), **values})
    def __init__(self, select, element):
        self.select, self.element = select, element
    def _sql(self, compiler):
        return self.element._sql(compiler)

class ScalarSelect(ColumnElement):
    _parts = ('element',)
    def __init__(self, element):
        self.element, self.type = element, element._selected()[0].element.type
    def where(self, *criteria):
        return self._copy(element=self.element.where(*criteria))
    def correlate(self, *sources):
        return self._copy(element=self.element.correlate(*sources))
    def correlate_except(self, *sources):
        return self._copy(element=self.element.correlate_except(*sources))
    def _sql(self, compiler):
        was, compiler.is_ordering, compiler.is_bare = (compiler.is_ordering, compiler.is_bare), False, False
        text = '(%s)' % self.element._sql(compiler)
        compiler.is_ordering, compiler.is_bare = was
        return text

class Exists(ScalarSelect):
    _binding = 5
    def __init__(self, *things):
        first = element_of(things[0]) if things else None
        self.element = first.element if isinstance(first, ScalarSelect) else first if isinstance(first, SelectBase) else Select(*things or '*')
        self.type = types.Boolean()
    def select_from(self, *sources):
        return self._copy(element=self.element.select_from(*sources))
    def select(self):
        return Select(self)
    def _sql(self, compiler):
        return 'EXISTS ' + super()._sql(compiler)
    def _as_condition(self, compiler, operator=None):
        return ('%s' if operator is None else '(%s)') % self._sql(compiler)

select, exists = Select, Exists
def union(*selects): return CompoundSelect('UNION', selects)
def union_all(*selects): return CompoundSelect('UNION ALL', selects)
def intersect(*selects): return CompoundSelect('INTERSECT', selects)
def except_(*selects): return CompoundSelect('EXCEPT', selects)
