# Where programs look for the error of reading.
from . import TomlDecodeError, load, loads
