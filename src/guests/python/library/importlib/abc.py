# Our own importlib.abc, with the interface of CPython's.
#@ -
class MetaPathFinder:
    def invalidate_caches(self):
        pass
class Loader:
    def create_module(self, spec):
        return None
class Traversable:
    pass
class TraversableResources:
    pass
