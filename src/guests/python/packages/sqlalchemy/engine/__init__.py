# Engines, connections and results.
from .url import URL, make_url
from .row import Row, RowMapping
from .result import MappingResult, Result, ScalarResult
from .cursor import CursorResult
from .base import Connection, Engine, NestedTransaction, RootTransaction, Transaction
from .create import create_engine, engine_from_config
from .reflection import Inspector
