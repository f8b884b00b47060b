# From a SELECT of entities to the one that is sent: their columns, and the joins for what is loaded eagerly.
from ..sql.elements import ColumnClause, Label, LabelReference, UnaryExpression, and_
from ..sql.selectable import Join
from ..sql.selects import Select, columns_of, is_entity
from .mapper import AliasedEntity
from .strategy_options import Wishes

class Part:
    """An entity in the rows: where its columns are, and the parts that are joined to it."""
    def __init__(self, entity, wishes, path):
        self.entity, self.mapper, self.wishes, self.path = entity, entity.mapper, wishes, path
        self.places, self.joined, self.later = {}, [], []

class Plan:
    def __init__(self, select, wishes=None, path=()):
        self.columns, self.outputs, self.names = [], [], []
        self._eager, self._place_of, self.has_collections = [], {}, False
        for thing in select._things:
            if is_entity(thing):
                thing.mapper.registry.configure()
                self.outputs.append(self._part(thing, wishes or Wishes(thing.mapper, select._options), path))
                self.names.append(thing.name if isinstance(thing, AliasedEntity) else thing.class_.__name__)
            else:
                for column in columns_of(thing):
                    self.outputs.append(len(self.columns))
                    self._place_of.setdefault(column, len(self.columns))
                    self.columns.append(column)
                    self.names.append(_name_of(column, select._with_tables))
        roots = [each for each in select._things if is_entity(each)]
        sources = select._sources + [each for each in select._column_froms() if each not in select._sources] if roots else select._sources
        self.statement = select._copy(_things=self.columns, _sources=sources, _entities=select._all_entities())
        # What the statement joins itself comes before what is joined to it.
        for manner in ('contained', 'joined'):
            own_count = len(self.columns)
            for part in self.outputs:
                if isinstance(part, Part):
                    self._relate(part, manner)
        if self._eager:
            self._join_eagerly(self.statement, own_count)

    def _part(self, entity, wishes, path):
        part = Part(entity, wishes, path)
        for prop in entity._loaded(wishes):
            for column in prop.columns:
                column = entity._adapted(column)
                if column not in self._place_of:
                    self._place_of[column] = len(self.columns)
                    self.columns.append(column)
                part.places.setdefault(prop.key, self._place_of[column])
        return part
    def _relate(self, part, wanted):
        for _, child in part.joined:
            self._relate(child, wanted)
        for relationship in part.mapper._relationships:
            manner, wishes = part.wishes.manner_of(relationship), part.wishes.of(relationship)
            seen = [each.parent for each in part.path] + [part.mapper]
            # What the mapping itself loads eagerly ends where it would go round.
            if wishes.manner is None and (len(part.path) >= relationship.join_depth if relationship.join_depth else relationship.mapper in seen):
                continue
            if manner in ('selectin', 'subquery', 'immediate') and wanted == 'joined':
                part.later.append(relationship)
            elif manner == wanted:
                entity = AliasedEntity(relationship.mapper) if manner == 'joined' else wishes.attribute._target or relationship.mapper
                child = self._part(entity, wishes, part.path + (relationship,))
                if manner == 'joined':
                    self._eager.append((part, relationship, child))
                part.joined.append((relationship, child))
                self.has_collections = self.has_collections or relationship.uselist
                self._relate(child, wanted)

    def _join_eagerly(self, select, own_count):
        adapt, froms = lambda element: element, select.get_final_froms()
        if self.has_collections and (select._limit is not None or select._offset is not None or select._distinct is not None) or select._group:
            # The limit is for the objects, not for the rows that the joins make of them.
            own = self.columns[:own_count]
            sorted_by = [_sorted_by(each) for each in select._order]
            more = [each for each in sorted_by if not isinstance(each, LabelReference) and not any(each._base is column._base for column in own)]
            inner = select._copy(_things=own + more).subquery()
            adapt, froms = inner._adapted, [inner]
            self.columns[:own_count] = list(inner.c)[:own_count]
            select = Select()._copy(_things=self.columns, _with_tables=select._with_tables, _order=[adapt(each) for each in select._order], _execution_options=select._execution_options)
        order, outer = [], set()
        for part, relationship, child in self._eager:
            joining, target = relationship.joining, child.entity
            secondary = joining.secondary and joining.secondary.alias()
            parent = lambda column: adapt(part.entity._adapted(column))
            conditions = joining.conditions(parent=parent, target=target._adapted, **({'secondary': secondary._adapted} if secondary else {}))
            extra = [target._adapted(each) for each in (child.wishes.attribute._extra if child.wishes.attribute is not None else ())] + target._criteria()
            right = Join(secondary, target.selectable, conditions[1]) if secondary else target.selectable
            is_inner = (relationship.innerjoin if child.wishes.innerjoin is None else child.wishes.innerjoin) and part not in outer
            outer.update([] if is_inner else [child])
            home = parent(joining.local_columns[0]).table
            froms = [Join(each, right, and_(conditions[0], *extra), not is_inner) if home in each._leaves() else each for each in froms]
            order += [target._adapted(secondary._adapted(each) if secondary else each) for each in relationship.order_by]
        self.statement = select._copy(_things=list(self.columns), _sources=froms, _order=select._order + order)

def _sorted_by(clause):
    return _sorted_by(clause.element) if isinstance(clause, UnaryExpression) and clause.after else clause

def _name_of(column, is_query):
    if '_attribute' in column.__dict__:
        return column._attribute
    if isinstance(column, (Label, ColumnClause)):
        return column.key if isinstance(column.key, str) else None
    return column.__dict__.get('_kept_name') or (None if is_query else column.__dict__.get('_bind_stem'))
