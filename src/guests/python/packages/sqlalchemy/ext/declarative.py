# Where declarative_base() was before 2.0.
from .._release import LEGACY
from .. import exc, orm
from ..orm import DeclarativeMeta, as_declarative, declared_attr

def declarative_base(bind=None, **options):
    if not LEGACY:
        exc._warn('The ``declarative_base()`` function is now available as sqlalchemy.orm.declarative_base(). (deprecated since: 2.0)', exc.MovedIn20Warning)
    base = orm.declarative_base(**options)
    if LEGACY and bind is not None:
        base.metadata.bind = bind
    return base
