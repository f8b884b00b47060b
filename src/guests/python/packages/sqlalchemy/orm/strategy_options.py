# joinedload() and its kin: how a query wants attributes loaded.
from .._release import LEGACY
from .. import exc

class Load:
    """Steps, each of an attribute and a manner. One with a relationship leads on to its target."""
    def __init__(self, entity=None, steps=()):
        self._steps = steps
    def _then(self, attribute, manner, **more):
        if isinstance(attribute, str) and attribute != '*' and not LEGACY:
            raise exc.ArgumentError('Strings are not accepted for attribute names in loader options; please use class-bound attributes directly.')
        return Load(steps=self._steps + ((attribute, manner, more),))
    def joinedload(self, attribute, innerjoin=None): return self._then(attribute, 'joined', innerjoin=innerjoin)
    def selectinload(self, attribute): return self._then(attribute, 'selectin')
    def subqueryload(self, attribute): return self._then(attribute, 'subquery')
    def immediateload(self, attribute): return self._then(attribute, 'immediate')
    def lazyload(self, attribute): return self._then(attribute, 'select')
    def noload(self, attribute): return self._then(attribute, 'noload')
    def raiseload(self, attribute, sql_only=False): return self._then(attribute, 'raise_on_sql' if sql_only else 'raise')
    def contains_eager(self, attribute): return self._then(attribute, 'contained')
    def defaultload(self, attribute): return self._then(attribute, None)
    def load_only(self, *attributes): return self._then(attributes, 'only')
    def defer(self, attribute): return self._then(attribute, 'defer')
    def undefer(self, attribute): return self._then(attribute, 'undefer')
    def options(self, *options): return self._then(options, 'branches')

_start = Load()
joinedload, selectinload, subqueryload, immediateload, lazyload = _start.joinedload, _start.selectinload, _start.subqueryload, _start.immediateload, _start.lazyload
noload, raiseload, contains_eager, defaultload = _start.noload, _start.raiseload, _start.contains_eager, _start.defaultload
load_only, defer, undefer = _start.load_only, _start.defer, _start.undefer

class Wishes:
    """What the options say of one entity; `below` has the same for the targets of its relationships."""
    manner = attribute = innerjoin = only = None
    def __init__(self, mapper, options=()):
        self.mapper, self.below, self.columns = mapper, {}, {}
        self.said = tuple([(str(attribute), manner) for each in options for attribute, manner, _ in each._steps])
        for each in options:
            self._follow(each._steps)
    def _property(self, attribute):
        prop = self.mapper._properties.get(attribute if isinstance(attribute, str) else attribute.key)
        return prop if isinstance(attribute, str) or prop is attribute.property else None
    def _follow(self, steps):
        for i, (attribute, manner, more) in enumerate(steps):
            if manner == 'branches':
                for each in attribute:
                    self._follow(each._steps)
            elif manner == 'only':
                if self._property(attribute[0]) is not None:
                    self.only = [self._property(each) for each in attribute]
            elif isinstance(attribute, str) and attribute == '*':
                self.below.setdefault('*', Wishes(self.mapper)).manner = manner
            elif self._property(attribute) is None:
                return
            elif manner in ('defer', 'undefer'):
                self.columns[self._property(attribute)] = manner == 'undefer'
            else:
                prop = self._property(attribute)
                if prop.is_column:
                    raise exc.ArgumentError('Can\'t apply "%s loader" strategy to property "%s", which is a "column property"; this loader strategy is intended to be used with a "relationship property".' % (manner, prop))
                below = self.below.setdefault(prop, Wishes(prop.mapper))
                below.manner, below.innerjoin, below.attribute = manner or below.manner, more.get('innerjoin'), None if isinstance(attribute, str) else attribute
                return below._follow(steps[i + 1:])
    def loads(self, prop):
        if prop in self.columns or prop.key in self.mapper._identity_keys:
            return self.columns.get(prop, True)
        return not prop.deferred if self.only is None else prop in self.only
    def manner_of(self, relationship):
        own = self.below.get(relationship) or self.below.get('*')
        return own and own.manner or relationship.lazy
    def of(self, relationship):
        return self.below.get(relationship) or Wishes(relationship.mapper)
