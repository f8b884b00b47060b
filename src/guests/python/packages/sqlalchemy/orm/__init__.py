# The object relational mapper.
from . import attributes, exc
from .annotations import DynamicMapped, Mapped, WriteOnlyMapped
from .attributes import ColumnProperty, InstrumentedAttribute, QueryableAttribute
from .comparing import with_parent
from .decl_api import (DeclarativeBase, DeclarativeMeta, MappedAsDataclass, MappedColumn, as_declarative, class_mapper, column_property, configure_mappers, declarative_base,
    declarative_mixin, declared_attr, deferred, mapped_column, registry, validates)
from .dynamic import AppenderQuery, WriteOnlyCollection
from .joining import MANYTOMANY, MANYTOONE, ONETOMANY, RelationshipDirection, foreign, remote
from .mapper import Mapper, aliased
from .query import Query
from .relationships import Relationship, RelationshipProperty, backref, relationship
from .scoping import scoped_session
from .session import Session, make_transient, object_session, sessionmaker
from .state import InstanceState
from .strategy_options import (Load, contains_eager, defaultload, defer, immediateload, joinedload, lazyload, load_only, noload, raiseload, selectinload, subqueryload, undefer)
from .transaction import SessionTransaction
from .. import _absent

def __getattr__(name):
    _absent.module_lacks(__name__, name)
