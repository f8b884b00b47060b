# The loaders, which differ in the tags that they know.
from .constructor import BaseConstructor, FullConstructor, SafeConstructor, UnsafeConstructor
from .parser import Parser
from .resolver import BaseResolver, Resolver

class _Loading:
    def __init__(self, stream):
        super().__init__()
        self.stream, self._parser = stream, Parser(stream, self._tag_of)
        self.name = self._parser.name
    def check_node(self):
        return self._parser.has_document()
    check_data = check_node
    def get_node(self):
        return self._parser.document()
    def get_single_node(self):
        return self._parser.only_document()
    def get_data(self):
        return self.construct_document(self.get_node())
    def get_single_data(self):
        node = self.get_single_node()
        return None if node is None else self.construct_document(node)
    def dispose(self):
        self._parser = None

class BaseLoader(_Loading, BaseConstructor, BaseResolver):
    pass
class SafeLoader(_Loading, SafeConstructor, Resolver):
    pass
class FullLoader(_Loading, FullConstructor, Resolver):
    pass
class UnsafeLoader(_Loading, UnsafeConstructor, Resolver):
    pass
class Loader(_Loading, UnsafeConstructor, Resolver):
    pass
