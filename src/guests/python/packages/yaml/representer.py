# Makes a tree of Python's values, by their types.
import collections
import datetime
from .error import YAMLError
from .nodes import MappingNode, ScalarNode, SequenceNode
from .resolver import CORE

class RepresenterError(YAMLError):
    pass

class SafeRepresenter:
    yaml_representers, yaml_multi_representers = {}, {}
    def __init__(self, default_style=None, default_flow_style=False, sort_keys=True):
        self.default_style, self.default_flow_style, self.sort_keys = default_style, default_flow_style, sort_keys
        # By identity, each with its value, which so stays alive.
        self._seen, self._current = {}, None
    @classmethod
    def add_representer(cls, data_type, representer):
        cls.yaml_representers = {**cls.yaml_representers, data_type: representer}
    @classmethod
    def add_multi_representer(cls, data_type, representer):
        cls.yaml_multi_representers = {**cls.yaml_multi_representers, data_type: representer}
    def ignore_aliases(self, data):
        return data is None or isinstance(data, (str, bytes, int, float)) or isinstance(data, tuple) and not data
    def represent_data(self, data):
        self._current = None if self.ignore_aliases(data) else data
        if self._current is not None and id(data) in self._seen:
            return self._seen[id(data)][0]
        represent = self.yaml_representers.get(type(data))
        for kind in type(data).__mro__:
            represent = represent or self.yaml_multi_representers.get(kind)
        return (represent or self.yaml_representers[None])(self, data)
    def _kept(self, node):
        if self._current is not None:
            self._seen[id(self._current)] = node, self._current
        return node
    def _styled(self, node, children):
        if node.flow_style is None:
            node.flow_style = self.default_flow_style
        if node.flow_style is None:
            node.flow_style = all(child.id == 'scalar' and not child.style for child in children)
        return node
    def represent_scalar(self, tag, value, style=None):
        return self._kept(ScalarNode(tag, value, style=self.default_style if style is None else style))
    def represent_sequence(self, tag, sequence, flow_style=None):
        node = self._kept(SequenceNode(tag, [], flow_style=flow_style))
        node.value = [self.represent_data(item) for item in sequence]
        return self._styled(node, node.value)
    def represent_mapping(self, tag, mapping, flow_style=None):
        node = self._kept(MappingNode(tag, [], flow_style=flow_style))
        pairs = mapping.items() if hasattr(mapping, 'items') else mapping
        if self.sort_keys and pairs is not mapping:
            try:
                pairs = sorted(pairs)
            except TypeError:
                pass
        node.value = [(self.represent_data(key), self.represent_data(value)) for key, value in pairs]
        return self._styled(node, [child for pair in node.value for child in pair])
    def represent_none(self, data):
        return self.represent_scalar(CORE + 'null', 'null')
    def represent_str(self, data):
        return self.represent_scalar(CORE + 'str', data)
    def represent_binary(self, data):
        import base64
        text = base64.b64encode(data).decode()
        return self.represent_scalar(CORE + 'binary', ''.join(text[at:at + 76] + '\n' for at in range(0, len(text), 76)), '|')
    def represent_bool(self, data):
        return self.represent_scalar(CORE + 'bool', str(data).lower())
    def represent_int(self, data):
        return self.represent_scalar(CORE + 'int', str(data))
    def represent_float(self, data):
        text = repr(data).replace('inf', '.inf').replace('nan', '.nan')
        return self.represent_scalar(CORE + 'float', text if '.' in text else text.replace('e', '.0e'))
    def represent_list(self, data):
        return self.represent_sequence(CORE + 'seq', data)
    def represent_dict(self, data):
        return self.represent_mapping(CORE + 'map', data)
    def represent_set(self, data):
        return self.represent_mapping(CORE + 'set', dict.fromkeys(data))
    def represent_date(self, data):
        return self.represent_scalar(CORE + 'timestamp', str(data))
    represent_datetime = represent_date
    def represent_yaml_object(self, tag, data, cls, flow_style=None):
        return self.represent_mapping(tag, data.__getstate__() if '__getstate__' in vars(cls) else dict(vars(data)), flow_style)
    def represent_undefined(self, data):
        raise RepresenterError('cannot represent an object', data)

for _type, _name in {type(None): 'none', str: 'str', bytes: 'binary', bool: 'bool', int: 'int', float: 'float', list: 'list', tuple: 'list', dict: 'dict', set: 'set', datetime.date: 'date', datetime.datetime: 'date', None: 'undefined'}.items():
    SafeRepresenter.add_representer(_type, getattr(SafeRepresenter, 'represent_' + _name))

def _reduced(data):
    """How pickle would make it again. In this interpreter not every object can tell that itself."""
    if hasattr(data, '__reduce_ex__'):
        return data.__reduce_ex__(2)
    import pickle
    return data.__reduce__() if hasattr(data, '__reduce__') else pickle._reduce(data)

def _tag(kind, named):
    return '%spython/%s:%s.%s' % (CORE, kind, named.__module__, named.__name__)

class Representer(SafeRepresenter):
    def represent_tuple(self, data):
        return self.represent_sequence(CORE + 'python/tuple', data)
    def represent_complex(self, data):
        return self.represent_scalar(CORE + 'python/complex', '%r%s%rj' % (data.real, '' if data.imag < 0 else '+', data.imag))
    def represent_name(self, data):
        return self.represent_scalar(_tag('name', data), '')
    def represent_ordered_dict(self, data):
        return self.represent_sequence(_tag('object/apply', type(data)), [[list(pair) for pair in data.items()]])
    def represent_object(self, data):
        maker, args, state, items, pairs = (*_reduced(data), None, None, None)[:5]
        is_new = maker.__name__ == '__newobj__'
        if is_new:
            maker, *args = args
        parts = {name: part for name, part in dict(args=list(args), state=state, listitems=list(items or ()), dictitems=dict(pairs or ())).items() if part}
        if is_new and set(parts) <= {'state'} and isinstance(state or {}, dict):
            return self.represent_mapping(_tag('object', maker), state or {})
        tag = _tag('object/new' if is_new else 'object/apply', maker)
        return self.represent_sequence(tag, args) if set(parts) <= {'args'} else self.represent_mapping(tag, parts)

Representer.add_representer(tuple, Representer.represent_tuple)
Representer.add_representer(complex, Representer.represent_complex)
Representer.add_representer(collections.OrderedDict, Representer.represent_ordered_dict)
Representer.add_representer(type(_tag), Representer.represent_name)
Representer.add_representer(type(len), Representer.represent_name)
Representer.add_multi_representer(type, Representer.represent_name)
Representer.add_multi_representer(object, Representer.represent_object)
