# A schema: dumps and loads whole objects by its fields, and gathers what is wrong with them.
import copy
import json
from collections.abc import Mapping
from ._release import IS_3
from .constants import EXCLUDE, INCLUDE, RAISE, missing
from .exceptions import SCHEMA, ValidationError
from .fields import Field, Inferred, is_collection, schemas_by_name

def _merge(errors, more):
    for key, messages in more.items():
        known = errors.get(key)
        if isinstance(known, dict):
            _merge(known, messages if isinstance(messages, dict) else {SCHEMA: messages})
        else:
            errors[key] = messages if known is None else known + messages if isinstance(messages, list) else {SCHEMA: known, **messages}

def _below(paths, name):
    return [path[len(name) + 1:] for path in paths if path.startswith(name + '.')]

class Schema:
    _declared_fields, _hooks, error_messages = {}, [], {}
    class Meta:
        pass
    def __init_subclass__(cls, **options):
        super().__init_subclass__(**options)
        members = {}
        for kind in reversed(cls.__mro__):
            members.update({**vars(kind).get('_declared_fields', {}), **vars(kind)})
        cls._declared_fields = {name: each for name, each in members.items() if isinstance(each, Field)}
        cls._hooks = [(name, *hook) for name in sorted(members) if callable(members[name]) for hook in getattr(members[name], '_hooks', ())]
        # A field may have the name of a method.
        for name in cls._declared_fields.keys() & vars(cls).keys():
            delattr(cls, name)
        schemas_by_name[cls.__name__] = cls
    @classmethod
    def from_dict(cls, fields, *, name='GeneratedSchema'):
        return type(name, (cls,), dict(fields))
    def __init__(self, *, only=None, exclude=(), many=None, load_only=(), dump_only=(), partial=None, unknown=None, context=None):
        if IS_3:
            self.context = context or {}
        elif context is not None:
            raise TypeError("Schema.__init__() got an unexpected keyword argument 'context'")
        option = lambda name, default=(): getattr(self.Meta, name, default)
        self.many, self.partial, self.unknown = option('many', False) if many is None else many, partial, unknown or option('unknown', RAISE)
        if IS_3:
            self._declared_fields = {**self._declared_fields, **{name: Inferred() for name in option('fields') or option('additional') if name not in self._declared_fields}}
        self.fields = {name: self._declared_fields[name] for name in option('fields') or self._declared_fields}
        self._choose(only, [*exclude, *option('exclude')])
        for name, field in self.fields.items():
            field.load_only |= name in (load_only or option('load_only'))
            field.dump_only |= name in (dump_only or option('dump_only'))
            self.on_bind_field(name, field)
    def _choose(self, only, exclude):
        heads = lambda paths: [path.partition('.')[0] for path in paths]
        unknown = set(heads([*(only or ()), *exclude])) - self._declared_fields.keys()
        if unknown:
            raise ValueError('Invalid fields for %r: OrderedSet(%r).' % (self, sorted(unknown)))
        self.fields = {name: self.fields[name]._bound(name, self) for name in (self.fields if only is None else heads(only)) if name in self.fields and name not in exclude}
        for name, field in self.fields.items():
            nested = getattr(field, 'inner', field)
            if hasattr(nested, 'nested'):
                nested.only, nested.exclude, nested._schema = _below(only or (), name) or nested.only, [*nested.exclude, *_below(exclude, name)], None
    def _narrowed(self, only, exclude):
        made = copy.copy(self)
        made._choose(only, exclude)
        return made
    def __repr__(self):
        return '<%s(many=%s)>' % (type(self).__name__, self.many)
    load_fields = property(lambda self: {name: field for name, field in self.fields.items() if not field.dump_only})
    dump_fields = property(lambda self: {name: field for name, field in self.fields.items() if not field.load_only})
    def on_bind_field(self, field_name, field_obj):
        """For subclasses."""
    def handle_error(self, error, data, *, many, **options):
        """For subclasses."""

    def _marked(self, kind):
        return [(getattr(self, name), options) for name, marked, options in self._hooks if marked == kind]
    def _processed(self, kind, data, original, many, **told):
        for takes_all in (True, False) if kind.endswith('load') else (False, True):
            for method, options in self._marked(kind):
                if options.get('pass_collection', False) == takes_all:
                    call = lambda item, source: method(item, *[source] * options.get('pass_original', False), many=many, **told)
                    data = list(map(call, data, original if options.get('pass_original') else data)) if many and not takes_all else call(data, original)
        return data
    def _dumped(self, obj):
        pairs = ((field.data_key or name, field.serialize(name, obj)) for name, field in self.dump_fields.items())
        return {key: value for key, value in pairs if value is not missing}
    def dump(self, obj, *, many=None):
        many = self.many if many is None else many
        given = self._processed('pre_dump', obj, obj, many)
        return self._processed('post_dump', [self._dumped(each) for each in given] if many else self._dumped(given), obj, many)
    def dumps(self, obj, *args, many=None, **options):
        return json.dumps(self.dump(obj, many=many), *args, **options)

    def _say(self, key):
        return [self.error_messages.get(key) or {'type': 'Invalid input type.', 'unknown': 'Unknown field.'}[key]]
    def _loaded(self, data, partial, unknown):
        """What is valid of one object, and its errors."""
        if not isinstance(data, Mapping):
            return {}, {SCHEMA: self._say('type')}
        loaded, errors, keys, optional = {}, {}, set(), partial if is_collection(partial) else ()
        for name, field in self.load_fields.items():
            key = field.data_key or name
            keys.add(key)
            if key not in data and (partial is True or name in optional):
                continue
            try:
                value = field.deserialize(data.get(key, missing), key, data, partial=_below(optional, name) if optional else partial)
            except ValidationError as error:
                errors[key], value = error.messages, error.valid_data or missing
            if value is not missing:
                *above, last = (field.attribute or name).split('.')
                into = loaded
                for part in above:
                    into = into.setdefault(part, {})
                into[last] = value
        for key in data if unknown != EXCLUDE else ():
            if key not in keys:
                (loaded if unknown == INCLUDE else errors)[key] = data[key] if unknown == INCLUDE else self._say('unknown')
        self._check_fields(loaded, errors)
        return loaded, errors
    def _check_fields(self, loaded, errors):
        for method, options in self._marked('validates'):
            for name in options['field_names']:
                field = self.fields.get(name)
                if field and (field.attribute or name) in loaded:
                    try:
                        method(loaded[field.attribute or name], **{} if IS_3 else {'data_key': field.data_key or name})
                    except ValidationError as error:
                        _merge(errors, {field.data_key or name: error.messages})
                        if not self.many:
                            del loaded[field.attribute or name]
    def _check_whole(self, loaded, original, errors, many, **told):
        has_failed = bool(errors)
        for method, options in self._marked('validates_schema'):
            if has_failed and options.get('skip_on_field_errors', True):
                continue
            is_each = many and not options.get('pass_collection')
            for at, (item, source) in enumerate(zip(loaded, original) if is_each else [(loaded, original)]):
                try:
                    method(item, *[source] * options.get('pass_original', False), many=many, **told)
                except ValidationError as error:
                    field = self.fields.get(error.field_name)
                    messages = {field.data_key: error.messages} if field and field.data_key else error.normalized_messages()
                    _merge(errors, {at: messages} if is_each else messages)
    def _load(self, data, many, partial, unknown, is_finished):
        many, loaded = self.many if many is None else many, None
        told = {'partial': self.partial if partial is None else partial, 'unknown': unknown or self.unknown}
        hooks_told = {'partial': told['partial']} if IS_3 else told
        try:
            given = self._processed('pre_load', data, data, many, **hooks_told)
            if not many:
                loaded, errors = self._loaded(given, **told)
            elif is_collection(given):
                results = [self._loaded(each, **told) for each in given]
                loaded, errors = [each for each, _ in results], {at: wrong for at, (_, wrong) in enumerate(results) if wrong}
            else:
                loaded, errors = [], {SCHEMA: self._say('type')}
            self._check_whole(loaded, data, errors, many, **hooks_told)
            if not errors:
                return self._processed('post_load', loaded, data, many, **hooks_told) if is_finished else loaded
        except ValidationError as error:
            errors = error.normalized_messages()
        error = ValidationError(errors, data=data, valid_data=loaded)
        self.handle_error(error, data, many=many, partial=told['partial'])
        raise error
    def load(self, data, *, many=None, partial=None, unknown=None):
        return self._load(data, many, partial, unknown, True)
    def loads(self, s, /, *, many=None, partial=None, unknown=None, **options):
        return self.load(json.loads(s, **options), many=many, partial=partial, unknown=unknown)
    def validate(self, data, *, many=None, partial=None):
        try:
            self._load(data, many, partial, None, False)
        except ValidationError as error:
            return error.messages
        return {}

schemas_by_name['Schema'] = Schema
