# The names under which 1.4 offered the style of 2.0.
from .engine import Connection, Engine, create_engine
from .sql.selects import select
