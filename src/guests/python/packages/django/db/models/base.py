import _unsimulated
from ...apps import apps
from ...core.exceptions import MultipleObjectsReturned, ObjectDoesNotExist
from . import fields as _fields
from .fields import AutoField, Field, ForeignKey, ManyToManyField
from .query import Manager
_waiting = []
def when_known(target, model, done):
    """Calls back with a model that may be defined later."""
    if isinstance(target, str):
        if target == 'self':
            return done(model)
        name = target.lower() if '.' in target else '%s.%s' % (model._meta.app_label, target.lower())
        found = model._meta.known.get(name)
        if found is None:
            _waiting.append((model._meta.known, name, done))
            return
        target = found
    done(target)
_known = {}
class Options:
    def __init__(self, model, name, about):
        self.model, self.model_name, self.object_name = model, name.lower(), name
        module = model.__module__.split('.')
        own = next((config for config in apps.configs.values() if model.__module__ == config.name or model.__module__.startswith(config.name + '.')), None)
        self.app_label = getattr(about, 'app_label', None) or (own.label if own else module[-2] if len(module) > 1 else module[0])
        self.db_table = getattr(about, 'db_table', None) or '%s_%s' % (self.app_label, self.model_name)
        self.ordering, self.abstract = list(getattr(about, 'ordering', ())), getattr(about, 'abstract', False)
        self.unique_together, self.get_latest_by = getattr(about, 'unique_together', ()), getattr(about, 'get_latest_by', None)
        self.isstate, self.known = getattr(about, 'isstate', False), getattr(about, 'known', _known)
        _unsimulated.option('django', *['Meta.' + name for name in ('constraints', 'indexes', 'proxy', 'permissions', 'order_with_respect_to') if getattr(about, name, None)])
        self.managed = getattr(about, 'managed', True)
        import re
        self.verbose_name = getattr(about, 'verbose_name', None) or re.sub(r'(?<=[a-z])(?=[A-Z])', ' ', name).lower()
        self.verbose_name_plural = getattr(about, 'verbose_name_plural', None) or self.verbose_name + 's'
        self.fields, self.many, self.back, self.pk = [], [], {}, None
        self.label, self.label_lower = '%s.%s' % (self.app_label, name), '%s.%s' % (self.app_label, self.model_name)
    def find(self, name):
        return next((each for each in self.fields if name in (each.name, each.attname)), None)
    def get_field(self, name):
        found = self.find(name)
        if found is None:
            from ...core.exceptions import FieldDoesNotExist
            raise FieldDoesNotExist("%s has no field named '%s'" % (self.object_name, name))
        return found
    def get_fields(self, **options):
        return self.fields + self.many
    concrete_fields = property(lambda self: self.fields)
class ModelBase(type):
    def __new__(meta, name, bases, names, **kwargs):
        parents = [each for each in bases if isinstance(each, ModelBase)]
        if not parents:
            return type.__new__(meta, name, bases, names)
        about = names.pop('Meta', None)
        parts = {key: value for key, value in names.items() if isinstance(value, (Field, ManyToManyField, Manager))}
        cls = type.__new__(meta, name, bases, {key: value for key, value in names.items() if key not in parts})
        inherited = {}
        for parent in reversed(parents):
            if '_parts' in parent.__dict__:
                if not parent._meta.abstract:
                    raise NotImplementedError('not simulated: models that inherit from tables')
                inherited.update(parent._parts)
                if about is None:
                    about = type('Meta', (), {'ordering': parent._meta.ordering})
        import copy
        parts = dict({key: copy.copy(value) for key, value in inherited.items()}, **parts)
        cls._parts = parts
        cls._meta = Options(cls, name, about)
        if cls._meta.abstract:
            return cls
        cls.DoesNotExist = type('DoesNotExist', (ObjectDoesNotExist,), {'__module__': cls.__module__, '__qualname__': name + '.DoesNotExist'})
        cls.MultipleObjectsReturned = type('MultipleObjectsReturned', (MultipleObjectsReturned,), {'__module__': cls.__module__})
        own = sorted([(value.order, key, value) for key, value in parts.items() if not isinstance(value, Manager)])
        if not any([getattr(value, 'primary_key', False) for _, _, value in own]):
            from ...conf import settings
            kind = getattr(_fields, settings.DEFAULT_AUTO_FIELD.rpartition('.')[2])
            own.insert(0, (0, 'id', kind(verbose_name='ID')))
            own[0][2].isimplicit = True
        for _, key, value in own:
            if isinstance(value, Field):
                cls._meta.fields.append(value)
                if value.primary_key:
                    cls._meta.pk = value
            value.contribute(cls, key)
        managers = {key: value for key, value in parts.items() if isinstance(value, Manager)} or {'objects': Manager()}
        for key, value in managers.items():
            value.contribute(cls, key)
        cls._default_manager = getattr(cls, next(iter(managers)))
        cls._meta.known[cls._meta.label_lower] = cls
        if not cls._meta.isstate:
            apps.models.append(cls)
        for each in list(_waiting):
            if each[0] is cls._meta.known and each[1] == cls._meta.label_lower:
                _waiting.remove(each)
                each[2](cls)
        return cls
class Model(metaclass=ModelBase):
    _adding = True
    def __init__(self, *args, **kwargs):
        given = dict(zip([each.attname for each in self._meta.fields], args), **kwargs)
        for field in self._meta.fields:
            if field.name in given:
                setattr(self, field.name, given.pop(field.name))
            elif field.attname in given:
                setattr(self, field.attname, given.pop(field.attname))
            elif 'pk' in given and field.primary_key:
                setattr(self, field.attname, given.pop('pk'))
            else:
                self.__dict__[field.attname] = field.get_default()
        for name, value in given.items():
            if not isinstance(getattr(type(self), name, None), property):
                raise TypeError('%s() got unexpected keyword arguments: %s' % (type(self).__name__, ', '.join([repr(each) for each in given])))
            setattr(self, name, value)
    @property
    def pk(self):
        return getattr(self, self._meta.pk.attname)
    @pk.setter
    def pk(self, value):
        setattr(self, self._meta.pk.attname, value)
    def save(self, force_insert=False, force_update=False, using='default', update_fields=None):
        from .. import connections
        connection = connections[using or 'default']
        quote, vendor, key = connection.quote, connection.vendor, self._meta.pk
        others = [each for each in self._meta.fields if not each.primary_key and (update_fields is None or each.name in update_fields)]
        add = self._adding or force_insert
        raw = [(each, each.pre_save(self, add)) for each in others]
        if self.pk is not None and not force_insert and (not self._adding or not key.has_default()):
            if not raw or self._default_manager.filter(pk=self.pk).update(**{each.name: value for each, value in raw}):
                self._adding = False
                return
        pairs = [(each, each.to_db(value, vendor)) for each, value in raw]
        if self.pk is not None:
            pairs.insert(0, (key, key.to_db(self.pk, vendor)))
        names = ', '.join([quote(each.column) for each, _ in pairs])
        text = 'INSERT INTO %s (%s) VALUES (%s)' % (quote(self._meta.db_table), names, ', '.join(['%s'] * len(pairs))) if pairs else 'INSERT INTO %s %s' % (quote(self._meta.db_table), '() VALUES ()' if vendor == 'mysql' else 'DEFAULT VALUES')
        if vendor == 'postgresql':
            text += ' RETURNING ' + quote(key.column)
        with connection.cursor() as cursor:
            cursor.execute(text, [value for _, value in pairs])
            if self.pk is None:
                self.pk = cursor.fetchone()[0] if vendor == 'postgresql' else cursor.lastrowid
        self._adding = False
    def delete(self, using=None):
        found = self._default_manager.filter(pk=self.pk).delete()
        self.pk = None
        return found
    def refresh_from_db(self, using=None, fields=None):
        self.__dict__.update(self._default_manager.get(pk=self.pk).__dict__)
    def full_clean(self, exclude=None, validate_unique=True):
        from ...core.exceptions import ValidationError
        for field in self._meta.fields:
            value = getattr(self, field.attname)
            if value in (None, '') and not field.blank and not field.primary_key:
                raise ValidationError('This field cannot be blank.')
        self.clean()
    def clean(self):
        pass
    def __str__(self):
        return '%s object (%s)' % (type(self).__name__, self.pk)
    def __repr__(self):
        return '<%s: %s>' % (type(self).__name__, self)
    def __eq__(self, other):
        return isinstance(other, Model) and self._meta.label == other._meta.label and (self is other if self.pk is None else self.pk == other.pk)
    def __hash__(self):
        if self.pk is None:
            raise TypeError('Model instances without primary key value are unhashable')
        return hash(self.pk)
