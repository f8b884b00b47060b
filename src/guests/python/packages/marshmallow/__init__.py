# Our own marshmallow, with the interface of version 4, or of 3 where that is pinned: schemas that dump objects, and load and check data.
from . import _release, exceptions, fields, validate
from .constants import EXCLUDE, INCLUDE, RAISE, missing
from .decorators import post_dump, post_load, pre_dump, pre_load, validates, validates_schema
from .exceptions import ValidationError
from .schema import Schema

if _release.IS_3:
    __version__ = _release.VERSION
