# Where versions before 3.11 have the loader of folders.
from importlib.machinery import NamespaceLoader as _NamespaceLoader
