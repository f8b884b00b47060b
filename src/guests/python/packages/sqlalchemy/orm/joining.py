# How two mapped classes are joined: found from their foreign keys, then written for joins, tests and lazy loads.
import enum
from .. import exc
from ..sql.elements import BindParameter, ColumnClause, and_, element_of
from ..sql.selectable import references
from .state import state_of

class RelationshipDirection(enum.Enum):
    ONETOMANY = 1
    MANYTOONE = 2
    MANYTOMANY = 3
ONETOMANY, MANYTOONE, MANYTOMANY = RelationshipDirection

def _marked(element, **marks):
    return element_of(element)._replaced(lambda each: each._noted(**marks) if isinstance(each, ColumnClause) else None)

def foreign(element):
    return _marked(element, _is_foreign=True)

def remote(element):
    return _marked(element, _is_remote=True)

def _sided(condition, side_of):
    """Notes on each column whether it is the parent's, the target's or the secondary table's."""
    return condition._replaced(lambda each: each._noted(_side=side_of(each)) if isinstance(each, ColumnClause) else None)

class Joining:
    """`pairs` and `secondary_pairs` hold a column that is referred to, and the one that refers to it."""
    def __init__(self, name, parent, target, secondary, primaryjoin, secondaryjoin, foreign_keys, remote_side):
        self.name, self.parent, self.target, self.secondary, self.foreign_keys = name, parent, target, secondary, foreign_keys
        self.secondaryjoin, self.secondary_pairs = None, []
        if secondary is not None:
            self.direction = MANYTOMANY
            own = lambda side: lambda column: 'secondary' if column.table is secondary else side
            self.primaryjoin = _sided(self._found(parent, secondary) if primaryjoin is None else primaryjoin, own('parent'))
            self.secondaryjoin = _sided(self._found(target, secondary) if secondaryjoin is None else secondaryjoin, own('target'))
            self.pairs, self.secondary_pairs = self._pairs(self.primaryjoin), self._pairs(self.secondaryjoin)
            return
        condition = self._found(parent, target) if primaryjoin is None else primaryjoin
        self.pairs = self._pairs(condition)
        if not self.pairs:
            raise exc.ArgumentError("Could not locate any relevant foreign key columns for primary join condition '%s' on relationship %s.  Ensure that referencing "
                'columns are associated with a ForeignKey or ForeignKeyConstraint, or are annotated in the join condition with the foreign() annotation.' % (condition, name))
        far = set(remote_side) | {each._base for each in condition._walk() if each.__dict__.get('_is_remote')}
        def side_of(column):
            if far and column.table in parent.tables and column.table in target.tables:
                return 'target' if column._base in far else 'parent'
            if column.table in parent.tables and column.table in target.tables:
                return 'parent' if any(column._base is referred for referred, _ in self.pairs) else 'target'
            return 'parent' if column.table in parent.tables else 'target'
        self.primaryjoin = _sided(condition, side_of)
        self.direction = ONETOMANY if side_of(self.pairs[0][1]) == 'target' else MANYTOONE

    def _found(self, mapper, other):
        tables = lambda each: each.tables[::-1] if hasattr(each, 'class_') else [each]
        for one, two in [(a, b) for a in tables(mapper) for b in tables(other)]:
            found = [pairs for pairs in references(one, two) if not self.foreign_keys or any(column in self.foreign_keys for _, column in pairs)]
            if found:
                break
        start = 'Could not determine join condition between parent/child tables on relationship %s - there are ' % self.name
        via = '' if self.secondary is None else " via secondary table '%s'" % self.secondary
        if not found:
            raise exc.NoForeignKeysError(start + 'no foreign keys linking these tables%s.  Ensure that referencing columns are associated with a ForeignKey or ForeignKeyConstraint, or specify %s.'
                % (via, "'primaryjoin' and 'secondaryjoin' expressions" if via else "a 'primaryjoin' expression"))
        if len(found) > 1:
            raise exc.AmbiguousForeignKeysError(start + "multiple foreign key paths linking the tables%s.  Specify the 'foreign_keys' argument, providing a list of those columns which should be "
                'counted as containing a foreign key reference %s.' % (via, 'from the secondary table to each of the parent and child tables' if via else 'to the parent table'))
        return and_(*[referred == column for referred, column in found[0]])
    def _pairs(self, condition):
        def refers(column, other):
            if column.__dict__.get('_is_foreign') or self.foreign_keys:
                return column.__dict__.get('_is_foreign') or column._base in self.foreign_keys
            return any(key.column is other._base for key in column.foreign_keys) or self.secondary is not None and column.table is self.secondary
        compared = [(each.left, each.right) for each in condition._walk() if each.operator == '=' and isinstance(each.left, ColumnClause) and isinstance(each.right, ColumnClause)]
        return [(one._base, other._base) for left, right in compared for one, other in ((left, right), (right, left)) if refers(other, one)]

    def reversed(self, name):
        """The same join, seen from the target."""
        made, other = object.__new__(Joining), {'parent': 'target', 'target': 'parent', 'secondary': 'secondary'}
        turned = lambda condition: _sided(condition, lambda column: other[column._side])
        made.__dict__.update(self.__dict__, name=name, parent=self.target, target=self.parent)
        if self.secondary is None:
            made.primaryjoin, made.direction = turned(self.primaryjoin), ONETOMANY if self.direction is MANYTOONE else MANYTOONE
        else:
            made.primaryjoin, made.secondaryjoin, made.pairs, made.secondary_pairs = turned(self.secondaryjoin), turned(self.primaryjoin), self.secondary_pairs, self.pairs
        return made
    def conditions(self, **adapters):
        """The one or two conditions, with the columns of each side as its function gives them."""
        def replace(each):
            if isinstance(each, ColumnClause):
                return adapters[each._side](each._base) if each._side in adapters else each._base
        return [each._replaced(replace) for each in (self.primaryjoin, self.secondaryjoin) if each is not None]
    def values_of(self, instance):
        """An adapter that puts an object's values for its columns. They are read when the statement runs, after the flush."""
        mapper = state_of(instance).mapper
        return lambda column: BindParameter(None, None, column.type, callable_=lambda: getattr(instance, mapper._key_of[column]))
    @property
    def local_columns(self):
        return [pair[self.direction is MANYTOONE] for pair in self.pairs]
    @property
    def remote_columns(self):
        return [pair[self.direction is not MANYTOONE] for pair in self.pairs]
    @property
    def is_plain(self):
        """Whether it says no more than its keys do."""
        return len([each for each in self.primaryjoin._walk() if isinstance(each, ColumnClause)]) == 2 * len(self.pairs)
    @property
    def is_by_identity(self):
        return self.direction is MANYTOONE and self.is_plain and [self.target._key_of.get(each) for each in self.remote_columns] == self.target._identity_keys
