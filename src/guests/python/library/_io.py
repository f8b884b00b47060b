# The names that CPython's own files import from its C module.
from io import BytesIO, StringIO, TextIOWrapper, open
