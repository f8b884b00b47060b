# Query, the older way to ask: a SELECT together with its session.
from .._absent import Partial
from .._release import LEGACY
from .. import exc
from ..sql.dml import Delete, Update
from ..sql.elements import literal_column
from ..sql.functions import func
from ..sql.selects import CompoundSelect, Exists, Select, is_entity
from .comparing import with_parent
from .mapper import AliasedEntity
from .planning import Plan

def _passed_on(name):
    def method(self, *args, **named):
        if named and name in ('filter', 'where', 'order_by', 'group_by'):
            raise TypeError('Query.%s() got an unexpected keyword argument %r' % (name, next(iter(named))))
        if name in ('filter', 'where', 'filter_by', 'order_by', 'group_by', 'join', 'outerjoin', 'having') and (self._select._limit is not None or self._select._offset is not None):
            raise exc.InvalidRequestError('Query.%s() being called on a Query which already has LIMIT or OFFSET applied.  Call %s() before limit() or offset() are applied.' % ((name.replace('filter_by', 'filter'),) * 2))
        if self._united is not None:
            args = [self._united._adapted(each.__clause_element__()) if hasattr(type(each), '__clause_element__') else each for each in args]
        return self._with(getattr(self._select, name)(*args, **named))
    return method

class Query(Partial):
    _statement = _united = None
    def __init__(self, entities, session=None):
        self.session, self._select = session, Select(*(entities if isinstance(entities, (list, tuple)) else [entities]))._copy(_with_tables=True)
    def _with(self, select, **changes):
        made = object.__new__(type(self))
        made.__dict__.update(self.__dict__, _select=select, **changes)
        return made
    def __clause_element__(self):
        return self._select
    @property
    def statement(self):
        return self._select._copy(_with_tables=False)
    @property
    def whereclause(self):
        return self._select.whereclause
    @property
    def column_descriptions(self):
        plan, things = Plan(self._select), self._select._things
        return [{'name': name, 'type': each.class_ if is_entity(each) else each.type, 'aliased': isinstance(each, AliasedEntity), 'expr': each.entity if is_entity(each) else each,
            'entity': getattr(each if is_entity(each) else each._entity, 'entity', None)} for name, each in zip(plan.names, things)]
    def __str__(self):
        try:
            bind = self.session and self.session.get_bind(clause=self._select)
        except exc.UnboundExecutionError:
            bind = None
        return self._select.compile(bind).string
    def __class_getitem__(cls, item):
        return cls

    def with_entities(self, *entities):
        return self._with(self._select.with_only_columns(*entities))
    def with_session(self, session):
        return self._with(self._select, session=session)
    def with_parent(self, instance, property=None):
        if property is None:
            property = next(each for each in type(instance).__mapper__.relationships if each.mapper is self._entity().mapper).class_attribute
        return self.filter(with_parent(instance, property))
    def from_statement(self, statement):
        return self._with(self._select, _statement=statement)
    def populate_existing(self):
        return self.execution_options(populate_existing=True)
    def autoflush(self, setting):
        return self.execution_options(autoflush=setting)
    def yield_per(self, count):
        return self.execution_options(yield_per=count)
    def subquery(self, name=None, with_labels=False):
        return (self._select if with_labels else self.statement).subquery(name)
    def cte(self, name=None, recursive=False):
        return self.statement.cte(name, recursive)
    def scalar_subquery(self):
        return self.statement.scalar_subquery()
    as_scalar = scalar_subquery
    def label(self, name):
        return self.statement.label(name)
    def exists(self):
        select = self._select
        return Exists(select._copy(_things=[literal_column('1')], _sources=select._sources + select._column_froms(), _entities=select._all_entities()))
    def _combined(self, word, others):
        inner = CompoundSelect(word, [self, *others]).subquery()
        things = [AliasedEntity(each.mapper, inner) if is_entity(each) else inner._adapted(each)._noted(_attribute=name) for each, name in zip(self._select._things, Plan(self._select).names)]
        return self._with(Select(*things)._copy(_with_tables=True), _united=inner)
    def union(self, *others): return self._combined('UNION', others)
    def union_all(self, *others): return self._combined('UNION ALL', others)
    def intersect(self, *others): return self._combined('INTERSECT', others)
    def except_(self, *others): return self._combined('EXCEPT', others)

    def _result(self):
        select = self._select
        result = self.session.execute(select if self._statement is None else select.from_statement(self._statement).params(select._values))
        if any(is_entity(each) for each in select._things):
            result = result.unique()
        return result.scalars() if len(select._things) == 1 and is_entity(select._things[0]) else result
    def __iter__(self): return iter(self._result())
    def all(self): return self._result().all()
    def one(self): return self._result().one()
    def one_or_none(self): return self._result().one_or_none()
    def first(self):
        return (self if self._statement is not None else self.limit(1))._result().first()
    def scalar(self):
        found = self.one_or_none()
        return found[0] if hasattr(found, '_mapping') else found
    def count(self):
        inner = self._select._copy(_options=()).subquery()
        return self.session.execute(Select(func.count()).select_from(inner).params(self._select._values)).scalar()
    def __getitem__(self, item):
        ends = (item.start, item.stop) if isinstance(item, slice) else (item,)
        if any(each is not None and each < 0 for each in ends):
            if LEGACY:
                return self.all()[item]
            raise IndexError('negative indexes are not accepted by SQL index / slice operators')
        return self.slice(item.start, item.stop).all()[::item.step] if isinstance(item, slice) else self[item:item + 1][0]
    def _entity(self):
        return next(iter(self._select._all_entities()), None) or self._select._column_froms()[0]
    def get(self, ident):
        if not LEGACY:
            exc._warn('The Query.get() method is considered legacy as of the 1.x series of SQLAlchemy and becomes a legacy construct in 2.0. The method is now available as Session.get() '
                '(deprecated since: 2.0)', exc.LegacyAPIWarning)
        return self._get(ident)
    def _get(self, ident):
        select = self._select
        if select._where:
            raise exc.InvalidRequestError('Query.get() being called on a Query with existing criterion. ')
        return self.session.get(self._entity(), ident, options=select._options, with_for_update=select._locking, populate_existing=select._execution_options.get('populate_existing', False))
    def _change(self, statement, synchronize_session):
        select = self._select
        for name, is_used in (('limit()', select._limit is not None), ('offset()', select._offset is not None), ('order_by()', select._order), ('group_by()', select._group),
                ('distinct()', select._distinct is not None), ('join(), outerjoin(), select_from(), or from_self()', select._last_joined is not None)):
            if is_used:
                raise exc.InvalidRequestError("Can't call Query.update() or Query.delete() when %s has been called" % name)
        return self.session.execute(statement.where(*select._where).execution_options(synchronize_session=synchronize_session), select._values or None).rowcount
    def update(self, values, synchronize_session='auto'):
        return self._change(Update(self._entity()).values(values), synchronize_session)
    def delete(self, synchronize_session='auto'):
        return self._change(Delete(self._entity()), synchronize_session)

for _name in 'filter where filter_by order_by group_by having join outerjoin select_from limit offset slice distinct options params add_columns with_for_update correlate execution_options'.split():
    setattr(Query, _name, _passed_on(_name))
Query.add_entity = Query.add_column = Query.add_columns
