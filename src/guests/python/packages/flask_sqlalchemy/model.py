# db.Model: tables named after their classes, `query`, and a repr.
import re
import sqlalchemy.orm
from sqlalchemy.orm import DeclarativeMeta as DefaultMeta
from .query import Query

def camel_to_snake_case(name):
    starts = [i for i in range(1, len(name)) if name[i].isupper() and (re.match('[a-z0-9]', name[i - 1]) or name[i + 1:i + 2].islower())]
    return ''.join(['_' * (i in starts) + letter for i, letter in enumerate(name)]).lower().lstrip('_')

class _QueryProperty:
    def __get__(self, instance, owner):
        return owner.query_class(owner, owner.__fsa__.session())

class Model:
    query_class, query = Query, _QueryProperty()
    @classmethod
    def _before_mapping(cls):
        if getattr(cls, '__bind_key__', None) is not None and 'metadata' not in vars(cls):
            cls.metadata = cls.__fsa__._metadata_of(cls.__bind_key__)
    @classmethod
    def _default_table_name(cls, inherits, columns):
        # Without a key of its own, a subclass shares its base's table.
        if cls._names_tables and (inherits is None or any(each.primary_key for each in columns)):
            cls.__tablename__ = camel_to_snake_case(cls.__name__)
            return cls.__tablename__
    def __repr__(self):
        state = sqlalchemy.inspect(self)
        if state.identity is None:
            return '<%s (%s %d)>' % (type(self).__name__, 'transient' if state.transient else 'pending', id(self))
        return '<%s %s>' % (type(self).__name__, ', '.join(map(str, state.identity)))

def make_base(db, model_class, metadata, disable_autonaming):
    if isinstance(model_class, DefaultMeta):
        base = type(model_class)('Model', (model_class, Model), {'__abstract__': True})
    else:
        base = sqlalchemy.orm.declarative_base(metadata=metadata, cls=model_class if issubclass(model_class, Model) else (model_class, Model), name='Model')
    base.__fsa__, base._names_tables = db, not disable_autonaming
    if base.query_class is Query:
        base.query_class = db.Query
    base.metadata.info['bind_key'] = None
    return base
