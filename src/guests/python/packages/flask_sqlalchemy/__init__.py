# Our own Flask-SQLAlchemy.
from .extension import SQLAlchemy, VERSION as __version__
from .model import Model
from .pagination import Pagination
from .query import Query as BaseQuery
