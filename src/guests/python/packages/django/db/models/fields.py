import datetime
import decimal
import json
import uuid
NOT_PROVIDED = type('NOT_PROVIDED', (), {})
_TYPES = {
    'AutoField': ('integer', 'integer', 'integer'), 'BigAutoField': ('integer', 'bigint', 'bigint'), 'SmallAutoField': ('integer', 'smallint', 'smallint'),
    'IntegerField': ('integer', 'integer', 'integer'), 'BigIntegerField': ('bigint', 'bigint', 'bigint'), 'SmallIntegerField': ('smallint', 'smallint', 'smallint'),
    'PositiveIntegerField': ('integer unsigned', 'integer', 'integer'), 'PositiveSmallIntegerField': ('smallint unsigned', 'smallint', 'smallint'), 'PositiveBigIntegerField': ('bigint unsigned', 'bigint', 'bigint'),
    'BooleanField': ('bool', 'boolean', 'bool'), 'FloatField': ('real', 'double precision', 'double precision'), 'TextField': ('text', 'text', 'longtext'),
    'DateField': ('date', 'date', 'date'), 'DateTimeField': ('datetime', 'timestamp with time zone', 'datetime(6)'), 'TimeField': ('time', 'time', 'time'), 'DurationField': ('bigint', 'interval', 'bigint'),
    'UUIDField': ('char(32)', 'uuid', 'char(32)'), 'JSONField': ('text', 'jsonb', 'json'), 'BinaryField': ('BLOB', 'bytea', 'longblob'),
}
_VENDORS = ('sqlite', 'postgresql', 'mysql')
class Field:
    _count, _length, empty_strings_allowed = 0, None, False
    def __init__(self, verbose_name=None, name=None, primary_key=False, max_length=None, unique=False, blank=False, null=False, db_index=False, default=NOT_PROVIDED, editable=True, choices=None, help_text='', db_column=None, validators=(), error_messages=None, **more):
        self._given = {key: value for key, value in list(locals().items()) if key in ('verbose_name', 'primary_key', 'max_length', 'unique', 'blank', 'null', 'db_index', 'default', 'choices', 'help_text', 'db_column') and value is not NOT_PROVIDED and (key == 'default' or value not in (None, False, ''))}
        self.verbose_name, self.primary_key, self.max_length = verbose_name, primary_key, max_length or self._length
        self.unique, self.blank, self.null, self.default = unique or primary_key, blank, null, default
        self.choices, self.help_text, self.db_column, self.editable, self.db_index = choices, help_text, db_column, editable, db_index
        self.remote_field = None
        Field._count += 1
        self.order = Field._count
    def contribute(self, model, name):
        self.model, self.name, self.attname = model, name, name
        self.column = self.db_column or name
        self.verbose_name = self.verbose_name or name.replace('_', ' ')
        if self.choices:
            pairs = getattr(self.choices, 'choices', self.choices)
            setattr(model, 'get_%s_display' % name, lambda own: dict(pairs).get(getattr(own, name), getattr(own, name)))
    def get_internal_type(self):
        return next(each.__name__ for each in type(self).__mro__ if each.__name__ in _TYPES or each.__name__ == 'CharField' or each.__name__ == 'DecimalField')
    def db_type(self, vendor):
        kind = self.get_internal_type()
        if kind == 'CharField':
            return 'varchar(%d)' % self.max_length if self.max_length else 'varchar'
        if kind == 'DecimalField':
            return 'decimal' if vendor == 'sqlite' else 'numeric(%d, %d)' % (self.max_digits, self.decimal_places)
        return _TYPES[kind][_VENDORS.index(vendor)]
    def has_default(self):
        return self.default is not NOT_PROVIDED
    def get_default(self):
        if self.has_default():
            return self.default() if callable(self.default) else self.default
        return '' if self.empty_strings_allowed and not self.null else None
    def pre_save(self, instance, add):
        return getattr(instance, self.attname)
    def to_python(self, value):
        return value
    def to_db(self, value, vendor):
        return value
    def from_db(self, value, vendor):
        return value
    def deconstruct(self):
        own = {key: value for key, value in self._given.items() if not (key == 'max_length' and value == self._length)}
        return self.name, 'django.db.models.' + type(self).__name__ if type(self).__module__.startswith('django.') else '%s.%s' % (type(self).__module__, type(self).__name__), [], own
class IntegerField(Field):
    def to_python(self, value):
        return value if value is None else int(value)
    def to_db(self, value, vendor):
        if value is None or hasattr(value, 'resolve'):
            return value
        try:
            return int(value)
        except (TypeError, ValueError) as error:
            raise type(error)("Field '%s' expected a number but got %r." % (self.name, value)) from error
class AutoField(IntegerField):
    def __init__(self, *args, **kwargs):
        kwargs.setdefault('primary_key', True)
        Field.__init__(self, *args, **kwargs)
class BigAutoField(AutoField):
    pass
class SmallAutoField(AutoField):
    pass
class BigIntegerField(IntegerField):
    pass
class SmallIntegerField(IntegerField):
    pass
class PositiveIntegerField(IntegerField):
    pass
class PositiveSmallIntegerField(IntegerField):
    pass
class PositiveBigIntegerField(IntegerField):
    pass
class CharField(Field):
    empty_strings_allowed = True
    def to_db(self, value, vendor):
        return value if value is None or hasattr(value, 'resolve') else str(value)
class TextField(CharField):
    pass
class SlugField(CharField):
    _length = 50
class EmailField(CharField):
    _length = 254
class URLField(CharField):
    _length = 200
class GenericIPAddressField(CharField):
    _length = 39
class FileField(CharField):
    _length = 100
    def __init__(self, verbose_name=None, name=None, upload_to='', storage=None, **kwargs):
        Field.__init__(self, verbose_name, name, **kwargs)
        if upload_to:
            self._given['upload_to'] = upload_to
class ImageField(FileField):
    pass
class BooleanField(Field):
    def to_python(self, value):
        return value if value is None else value in (True, 1, '1', 't', 'True', 'true', 'on')
    def to_db(self, value, vendor):
        return value if value is None else bool(value)
    def from_db(self, value, vendor):
        return value if value is None else bool(value)
class FloatField(Field):
    def to_db(self, value, vendor):
        return value if value is None or hasattr(value, 'resolve') else float(value)
class DecimalField(Field):
    def __init__(self, verbose_name=None, name=None, max_digits=None, decimal_places=None, **kwargs):
        Field.__init__(self, verbose_name, name, **kwargs)
        self.max_digits, self.decimal_places = max_digits, decimal_places
        self._given.update(max_digits=max_digits, decimal_places=decimal_places)
    def to_db(self, value, vendor):
        return value if value is None or hasattr(value, 'resolve') else decimal.Decimal(str(value))
    def from_db(self, value, vendor):
        return value if value is None else decimal.Decimal(str(value)).quantize(decimal.Decimal(1).scaleb(-self.decimal_places))
class _Moment(Field):
    def __init__(self, verbose_name=None, name=None, auto_now=False, auto_now_add=False, **kwargs):
        if auto_now or auto_now_add:
            kwargs.setdefault('blank', True)
            kwargs.setdefault('editable', False)
        Field.__init__(self, verbose_name, name, **kwargs)
        self.auto_now, self.auto_now_add = auto_now, auto_now_add
        self._given.update({key: True for key, value in (('auto_now', auto_now), ('auto_now_add', auto_now_add)) if value})
        if auto_now or auto_now_add:
            self._given.pop('blank', None)
    def _now(self):
        from ...utils.timezone import now
        return now()
    def pre_save(self, instance, add):
        if self.auto_now or self.auto_now_add and add:
            setattr(instance, self.attname, self._now())
        return getattr(instance, self.attname)
class DateField(_Moment):
    def _now(self):
        return datetime.date.today()
    def to_python(self, value):
        return value.date() if isinstance(value, datetime.datetime) else datetime.date.fromisoformat(value) if isinstance(value, str) else value
    def to_db(self, value, vendor):
        value = self.to_python(value)
        return value.isoformat() if vendor == 'sqlite' and value is not None else value
    def from_db(self, value, vendor):
        return self.to_python(value)
class DateTimeField(_Moment):
    def to_python(self, value):
        if isinstance(value, str):
            return datetime.datetime.fromisoformat(value.replace('Z', '+00:00'))
        return datetime.datetime(value.year, value.month, value.day) if isinstance(value, datetime.date) and not isinstance(value, datetime.datetime) else value
    def to_db(self, value, vendor):
        value = self.to_python(value)
        if value is None or vendor == 'postgresql':
            return value
        value = value.astimezone(datetime.timezone.utc).replace(tzinfo=None) if value.tzinfo else value
        return value.isoformat(' ') if vendor == 'sqlite' else value
    def from_db(self, value, vendor):
        from ...conf import settings
        value = self.to_python(value)
        return value.replace(tzinfo=datetime.timezone.utc) if value is not None and settings.USE_TZ and value.tzinfo is None else value
class TimeField(_Moment):
    def to_db(self, value, vendor):
        return value.isoformat() if vendor == 'sqlite' and value is not None else value
    def from_db(self, value, vendor):
        return datetime.time.fromisoformat(value) if isinstance(value, str) else value
class DurationField(Field):
    pass
class BinaryField(Field):
    pass
class UUIDField(Field):
    def to_python(self, value):
        return value if value is None or isinstance(value, uuid.UUID) else uuid.UUID(str(value))
    def to_db(self, value, vendor):
        value = self.to_python(value)
        return value if value is None else str(value) if vendor == 'postgresql' else value.hex
    def from_db(self, value, vendor):
        return self.to_python(value)
class JSONField(Field):
    def __init__(self, verbose_name=None, name=None, encoder=None, decoder=None, **kwargs):
        Field.__init__(self, verbose_name, name, **kwargs)
    def to_db(self, value, vendor):
        return value if value is None else json.dumps(value)
    def from_db(self, value, vendor):
        return json.loads(value) if isinstance(value, str) and vendor != 'postgresql' else value
CASCADE, PROTECT, SET_NULL, DO_NOTHING, RESTRICT, SET_DEFAULT = 'CASCADE', 'PROTECT', 'SET_NULL', 'DO_NOTHING', 'RESTRICT', 'SET_DEFAULT'
class Related:
    """What leads from the other side back: one object, or a manager of them."""
    def __init__(self, field, single):
        self.field, self.single = field, single
    def __get__(self, instance, owner):
        if instance is None:
            return self
        found = self.field.model._default_manager.filter(**{self.field.name: instance})
        if not self.single:
            return _Bound(found, self.field, instance)
        made = found.first()
        if made is None:
            raise self.field.model.DoesNotExist('%s has no %s.' % (owner.__name__, self.field.model._meta.model_name))
        return made
class _Bound:
    def __init__(self, queryset, field, instance):
        self._queryset, self._field, self._instance = queryset, field, instance
    def create(self, **kwargs):
        return self._field.model._default_manager.create(**dict(kwargs, **{self._field.name: self._instance}))
    def add(self, *objects, **options):
        for each in objects:
            setattr(each, self._field.name, self._instance)
            each.save()
    def __getattr__(self, name):
        return getattr(self._queryset, name)
class ForeignKey(Field):
    _single = False
    def __init__(self, to, on_delete=CASCADE, related_name=None, related_query_name=None, limit_choices_to=None, to_field=None, db_constraint=True, **kwargs):
        Field.__init__(self, **kwargs)
        self.to, self.on_delete, self.related_name = to, on_delete, related_name
        self.unique = self.unique or self._single
        self._given.update({key: value for key, value in (('to', to), ('on_delete', on_delete), ('related_name', related_name)) if value})
    def contribute(self, model, name):
        Field.contribute(self, model, name)
        self.attname, self.column = name + '_id', self.db_column or name + '_id'
        setattr(model, name, self)
        from .base import when_known
        def known(target):
            self.remote_field = target
            back = self.related_name or (model._meta.model_name + ('' if self._single else '_set'))
            if not back.endswith('+') and not model._meta.isstate:
                setattr(target, back % {'class': model._meta.model_name, 'app_label': model._meta.app_label} if '%' in back else back, Related(self, self._single))
                target._meta.back[self.related_name or model._meta.model_name] = self
        when_known(self.to, model, known)
    @property
    def target(self):
        return self.remote_field._meta.pk
    def db_type(self, vendor):
        own = self.target
        return own.db_type(vendor)
    def to_db(self, value, vendor):
        return self.target.to_db(value.pk if hasattr(value, 'pk') else value, vendor)
    def from_db(self, value, vendor):
        return self.target.from_db(value, vendor)
    def __get__(self, instance, owner):
        if instance is None:
            return self
        key = getattr(instance, self.attname)
        if key is None:
            return None
        kept = instance.__dict__.get('_kept_' + self.name)
        if kept is None or kept.pk != key:
            kept = instance.__dict__['_kept_' + self.name] = self.remote_field._default_manager.get(pk=key)
        return kept
    def __set__(self, instance, value):
        if value is not None and self.remote_field is not None and not isinstance(value, self.remote_field) and not isinstance(value, _state_types()):
            raise ValueError('Cannot assign "%r": "%s.%s" must be a "%s" instance.' % (value, type(instance).__name__, self.name, self.remote_field.__name__))
        instance.__dict__['_kept_' + self.name] = value
        instance.__dict__[self.attname] = None if value is None else value.pk
    def deconstruct(self):
        name, path, args, kwargs = Field.deconstruct(self)
        kwargs['to'] = self.remote_field._meta.label_lower
        return name, path, args, kwargs
def _state_types():
    from .base import Model
    return Model
class OneToOneField(ForeignKey):
    _single = True
class ManyToManyField:
    """A table between two others."""
    order = 10 ** 9
    def __init__(self, to, related_name=None, through=None, blank=False, verbose_name=None, db_table=None, symmetrical=None, help_text='', **more):
        if through is not None:
            raise NotImplementedError('not simulated: ManyToManyField with a through model')
        self.to, self.related_name, self.blank, self.verbose_name = to, related_name, blank, verbose_name
    def contribute(self, model, name):
        from .base import Model, when_known
        self.model, self.name = model, name
        model._meta.many.append(self)
        setattr(model, name, self)
        def known(target):
            self.remote = target
            about = type('Meta', (), {'app_label': model._meta.app_label, 'db_table': '%s_%s' % (model._meta.db_table, name), 'isstate': True})
            one, other = model._meta.model_name, target._meta.model_name
            self.names = one, other if other != one else 'to_' + other
            self.between = type(Model)('%s_%s' % (model.__name__, name), (Model,), {'__module__': model.__module__, 'Meta': about, self.names[0]: ForeignKey(model, related_name='+'), self.names[1]: ForeignKey(target, related_name='+')})
            if not model._meta.isstate:
                setattr(target, self.related_name or one + '_set', _Many(self, True))
        when_known(self.to, model, known)
    def deconstruct(self):
        given = {'to': self.remote._meta.label_lower}
        given.update({key: value for key, value in (('related_name', self.related_name), ('blank', self.blank)) if value})
        return self.name, 'django.db.models.ManyToManyField', [], given
    def __get__(self, instance, owner):
        return self if instance is None else _Pairs(self, instance, False)
class _Many:
    def __init__(self, field, backwards):
        self.field, self.backwards = field, backwards
    def __get__(self, instance, owner):
        return self if instance is None else _Pairs(self.field, instance, self.backwards)
class _Pairs:
    def __init__(self, field, instance, backwards):
        self._field, self._instance = field, instance
        self._own, self._other = reversed(field.names) if backwards else field.names
        self.model = field.model if backwards else field.remote
    def _rows(self):
        return self._field.between.objects.filter(**{self._own: self._instance})
    def all(self):
        return self.model._default_manager.filter(pk__in=list(self._rows().values_list(self._other + '_id', flat=True)))
    def add(self, *objects):
        for each in objects:
            self._field.between.objects.get_or_create(**{self._own + '_id': self._instance.pk, self._other + '_id': getattr(each, 'pk', each)})
    def remove(self, *objects):
        self._rows().filter(**{self._other + '_id__in': [getattr(each, 'pk', each) for each in objects]}).delete()
    def clear(self):
        self._rows().delete()
    def set(self, objects):
        self.clear()
        self.add(*objects)
    def create(self, **kwargs):
        made = self.model._default_manager.create(**kwargs)
        self.add(made)
        return made
    def __getattr__(self, name):
        return getattr(self.all(), name)
