# Makes Python's values of a tree, by the tags of its nodes.
import sys
from .error import MarkedYAMLError
from .nodes import MappingNode, ScalarNode, SequenceNode
from .resolver import CORE, TIMESTAMP

class ConstructorError(MarkedYAMLError):
    pass

def _need(kind, node):
    if not isinstance(node, kind):
        raise ConstructorError(None, None, 'expected a %s node, but found %s' % (kind.id, node.id), node.start_mark)

class BaseConstructor:
    yaml_constructors, yaml_multi_constructors = {}, {}
    def __init__(self):
        self.constructed_objects = {}
    @classmethod
    def add_constructor(cls, tag, constructor):
        cls.yaml_constructors = {**cls.yaml_constructors, tag: constructor}
    @classmethod
    def add_multi_constructor(cls, tag_prefix, multi_constructor):
        cls.yaml_multi_constructors = {**cls.yaml_multi_constructors, tag_prefix: multi_constructor}
    def construct_document(self, node):
        self.constructed_objects = {}
        return self.construct_object(node)
    def construct_object(self, node, deep=False):
        if node not in self.constructed_objects:
            made = self._construct(node)
            # A generator gives its value first and fills it then, so that the value can hold itself.
            is_unfilled = type(made).__name__ == 'generator'
            self.constructed_objects[node] = next(made) if is_unfilled else made
            if is_unfilled:
                list(made)
        return self.constructed_objects[node]
    def _construct(self, node):
        if node.tag in self.yaml_constructors:
            return self.yaml_constructors[node.tag](self, node)
        for prefix, construct in self.yaml_multi_constructors.items():
            if node.tag.startswith(prefix or ''):
                return construct(self, node.tag[len(prefix or ''):], node)
        if None in self.yaml_constructors:
            return self.yaml_constructors[None](self, node)
        return getattr(self, 'construct_' + node.id)(node)
    def construct_scalar(self, node):
        _need(ScalarNode, node)
        return node.value
    def construct_sequence(self, node, deep=False):
        _need(SequenceNode, node)
        return [self.construct_object(item) for item in node.value]
    def construct_pairs(self, node, deep=False):
        _need(MappingNode, node)
        return [(self.construct_object(key), self.construct_object(value)) for key, value in node.value]
    def construct_mapping(self, node, deep=False):
        pairs = self.construct_pairs(node)
        for (key, _), (key_node, _) in zip(pairs, node.value):
            if isinstance(key, (list, dict, set)):
                raise ConstructorError('while constructing a mapping', node.start_mark, 'found unhashable key', key_node.start_mark)
        return dict(pairs)

def _number(text, read):
    digits, value = text.lstrip('+-'), 0
    for part in digits.split(':'):
        value = value * 60 + read(part)
    return -value if text.startswith('-') else value

class SafeConstructor(BaseConstructor):
    def flatten_mapping(self, node):
        merged, own = [], []
        for key, value in node.value:
            if key.tag != CORE + 'merge':
                own.append((key, value))
                continue
            for source in reversed(value.value) if value.id == 'sequence' else [value]:
                if source.id != 'mapping':
                    wanted = 'a mapping or list of mappings' if source is value else 'a mapping'
                    raise ConstructorError('while constructing a mapping', node.start_mark, 'expected %s for merging, but found %s' % (wanted, source.id), source.start_mark)
                self.flatten_mapping(source)
                merged += source.value
        node.value = merged + own
    def construct_mapping(self, node, deep=False):
        _need(MappingNode, node)
        self.flatten_mapping(node)
        return super().construct_mapping(node)
    def construct_yaml_null(self, node):
        return None
    def construct_yaml_str(self, node):
        return self.construct_scalar(node)
    def construct_yaml_bool(self, node):
        return {'yes': True, 'true': True, 'on': True, 'no': False, 'false': False, 'off': False}[self.construct_scalar(node).lower()]
    def construct_yaml_int(self, node):
        text = self.construct_scalar(node).replace('_', '')
        digits = text.lstrip('+-')
        base = {'0b': 2, '0x': 16}.get(digits[:2], 8 if digits.startswith('0') else 10)
        return _number(text, lambda part: int(part, base))
    def construct_yaml_float(self, node):
        return _number(self.construct_scalar(node).replace('_', '').lower().replace('.inf', 'inf').replace('.nan', 'nan'), float)
    def construct_yaml_binary(self, node):
        import base64
        return base64.b64decode(''.join(self.construct_scalar(node).split()))
    def construct_yaml_timestamp(self, node):
        import datetime
        *parts, fraction, zone = TIMESTAMP.match(self.construct_scalar(node)).groups()
        if parts[3] is None:
            return datetime.date(*map(int, parts[:3]))
        if zone:
            minutes = 0 if zone == 'Z' else _number(zone if ':' in zone else zone + ':00', int)
            zone = datetime.timezone(datetime.timedelta(minutes=minutes)) if minutes else datetime.timezone.utc
        return datetime.datetime(*map(int, parts), int((fraction or '').ljust(6, '0')[:6]), zone)
    def construct_yaml_pairs(self, node):
        return [pair for item in node.value for pair in self.construct_pairs(item)]
    construct_yaml_omap = construct_yaml_pairs
    def construct_yaml_set(self, node):
        return set(self.construct_mapping(node))
    def construct_yaml_seq(self, node):
        made = []
        yield made
        made += self.construct_sequence(node)
    def construct_yaml_map(self, node):
        made = {}
        yield made
        made.update(self.construct_mapping(node))
    def construct_yaml_object(self, node, cls):
        made = cls.__new__(cls)
        yield made
        _restore(made, self.construct_mapping(node))
    def construct_undefined(self, node):
        raise ConstructorError(None, None, 'could not determine a constructor for the tag %r' % node.tag, node.start_mark)

def _restore(made, state):
    if hasattr(made, '__setstate__'):
        made.__setstate__(state)
    else:
        made.__dict__.update(state)

SafeConstructor.yaml_constructors = {CORE + name: getattr(SafeConstructor, 'construct_yaml_' + name) for name in 'null bool int float binary timestamp omap pairs set str seq map'.split()}
SafeConstructor.add_constructor(None, SafeConstructor.construct_undefined)

class FullConstructor(SafeConstructor):
    def _find(self, name, node):
        module, _, last = name.rpartition('.')
        module, context = module or 'builtins', 'while constructing a Python object'
        if module not in sys.modules:
            raise ConstructorError(context, node.start_mark, 'module %r is not imported' % module, node.start_mark)
        if not hasattr(sys.modules[module], last):
            raise ConstructorError(context, node.start_mark, 'cannot find %r in the module %r' % (last, module), node.start_mark)
        return getattr(sys.modules[module], last)

for _name, _same in dict(none='null', bool='bool', str='str', unicode='str', bytes='binary', int='int', float='float', list='seq', dict='map').items():
    FullConstructor.add_constructor(CORE + 'python/' + _name, SafeConstructor.yaml_constructors[CORE + _same])
FullConstructor.add_constructor(CORE + 'python/tuple', lambda self, node: tuple(self.construct_sequence(node)))
FullConstructor.add_constructor(CORE + 'python/complex', lambda self, node: complex(self.construct_scalar(node)))
FullConstructor.add_multi_constructor(CORE + 'python/name:', lambda self, name, node: self._find(name, node))

class UnsafeConstructor(FullConstructor):
    def _find(self, name, node):
        if '.' in name:
            __import__(name.rpartition('.')[0])
        return super()._find(name, node)
    def _apply(self, name, node, is_new=False):
        parts = {'args': self.construct_sequence(node)} if node.id == 'sequence' else self.construct_mapping(node)
        maker, args = self._find(name, node), parts.get('args', [])
        made = maker.__new__(maker, *args) if is_new else maker(*args, **parts.get('kwds', {}))
        if parts.get('state'):
            _restore(made, parts['state'])
        for item in parts.get('listitems', []):
            made.append(item)
        for key, value in parts.get('dictitems', {}).items():
            made[key] = value
        return made

UnsafeConstructor.add_multi_constructor(CORE + 'python/object:', lambda self, name, node: self.construct_yaml_object(node, self._find(name, node)))
UnsafeConstructor.add_multi_constructor(CORE + 'python/object/apply:', UnsafeConstructor._apply)
UnsafeConstructor.add_multi_constructor(CORE + 'python/object/new:', lambda self, name, node: self._apply(name, node, True))
Constructor = UnsafeConstructor
