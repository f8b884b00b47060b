# Our own importlib.resources.abc, with the interface of CPython's.
#@ -
from importlib.abc import Traversable, TraversableResources
