# Our own PyYAML: loading and dumping, with tags of one's own. Tokens and events are not simulated.
from . import composer, constructor, parser, reader, representer, resolver, scanner
from .dumper import Dumper, SafeDumper
from .error import Mark, MarkedYAMLError, YAMLError
from .loader import BaseLoader, FullLoader, Loader, SafeLoader, UnsafeLoader
from .nodes import CollectionNode, MappingNode, Node, ScalarNode, SequenceNode
__version__ = '6.0.3'
CLoader, CSafeLoader, CFullLoader, CBaseLoader, CDumper, CSafeDumper = Loader, SafeLoader, FullLoader, BaseLoader, Dumper, SafeDumper

def compose(stream, Loader=Loader):
    return Loader(stream).get_single_node()
def _unnamed_loader(function):
    """Only where a release before 6 was asked for, the loader need not be named."""
    from importlib.metadata import version
    if version('PyYAML') >= '6':
        raise TypeError("%s() missing 1 required positional argument: 'Loader'" % function)
    return FullLoader
def load(stream, Loader=None):
    return (Loader or _unnamed_loader('load'))(stream).get_single_data()
def load_all(stream, Loader=None):
    loader = (Loader or _unnamed_loader('load_all'))(stream)
    while loader.check_data():
        yield loader.get_data()
def safe_load(stream):
    return load(stream, SafeLoader)
def safe_load_all(stream):
    return load_all(stream, SafeLoader)
def full_load(stream):
    return load(stream, FullLoader)
def full_load_all(stream):
    return load_all(stream, FullLoader)
def unsafe_load(stream):
    return load(stream, UnsafeLoader)
def unsafe_load_all(stream):
    return load_all(stream, UnsafeLoader)

def dump_all(documents, stream=None, Dumper=Dumper, encoding=None, **options):
    text = Dumper(stream, **options)._text(documents)
    if encoding and not hasattr(stream, 'encoding'):
        text = text.encode(encoding)
    if stream is None:
        return text
    stream.write(text)
    if hasattr(stream, 'flush'):
        stream.flush()
def dump(data, stream=None, Dumper=Dumper, **options):
    return dump_all([data], stream, Dumper, **options)
def safe_dump_all(documents, stream=None, **options):
    return dump_all(documents, stream, Dumper=SafeDumper, **options)
def safe_dump(data, stream=None, **options):
    return dump_all([data], stream, Dumper=SafeDumper, **options)

def _loaders(given):
    return [Loader, FullLoader, UnsafeLoader] if given is None else given if isinstance(given, list) else [given]
def add_constructor(tag, constructor, Loader=None):
    for each in _loaders(Loader):
        each.add_constructor(tag, constructor)
def add_multi_constructor(tag_prefix, multi_constructor, Loader=None):
    for each in _loaders(Loader):
        each.add_multi_constructor(tag_prefix, multi_constructor)
def add_implicit_resolver(tag, regexp, first=None, Loader=None, Dumper=Dumper):
    for each in _loaders(Loader) + [Dumper]:
        each.add_implicit_resolver(tag, regexp, first)
def add_representer(data_type, representer, Dumper=Dumper):
    Dumper.add_representer(data_type, representer)
def add_multi_representer(data_type, multi_representer, Dumper=Dumper):
    Dumper.add_multi_representer(data_type, multi_representer)

class YAMLObject:
    yaml_loader, yaml_dumper, yaml_tag, yaml_flow_style = _loaders(None), Dumper, None, None
    def __init_subclass__(cls, **options):
        super().__init_subclass__(**options)
        if vars(cls).get('yaml_tag'):
            add_constructor(cls.yaml_tag, cls.from_yaml, cls.yaml_loader)
            cls.yaml_dumper.add_representer(cls, cls.to_yaml)
    @classmethod
    def from_yaml(cls, loader, node):
        return loader.construct_yaml_object(node, cls)
    @classmethod
    def to_yaml(cls, dumper, data):
        return dumper.represent_yaml_object(cls.yaml_tag, data, cls, cls.yaml_flow_style)
