# The migrations of all applications, in their order; and new ones.
import datetime
import importlib
import os
from ...apps import apps
from .operations import AddField, CreateModel, DeleteModel, RemoveField
from .state import State
# Applications of Django itself have no files here: their tables are made of their models, under the real names.
OWN = {
    'contenttypes': ['0001_initial', '0002_remove_content_type_name'],
    'auth': ['0001_initial', '0002_alter_permission_name_max_length', '0003_alter_user_email_max_length', '0004_alter_user_username_opts', '0005_alter_user_last_login_null', '0006_require_contenttypes_0002', '0007_alter_validators_add_error_messages', '0008_alter_user_username_max_length', '0009_alter_user_last_name_max_length', '0010_alter_group_name_max_length', '0011_update_proxy_permissions', '0012_alter_user_first_name_max_length'],
    'admin': ['0001_initial', '0002_logentry_remove_auto_add', '0003_logentry_add_action_flag_choices'], 'sessions': ['0001_initial'],
}
def own_apps():
    return [each for each in apps.get_app_configs() if each.name.startswith('django.contrib.') and each.label in OWN]
def _names(config):
    folder = os.path.join(os.path.dirname(config.module.__file__), 'migrations')
    return folder, sorted([name[:-3] for name in os.listdir(folder) if name.endswith('.py') and name[0] != '_']) if os.path.isdir(folder) else []
def ordered():
    """(label, name, migration) one after the other; migration is None for those of Django."""
    plan, found = [], {}
    first = [('contenttypes', 1), ('auth', 1), ('admin', 3), ('contenttypes', 2), ('auth', 12)]
    for label, count in first:
        if label in apps.configs:
            plan += [(label, name, None) for name in OWN[label][:count] if (label, name, None) not in plan]
    done = {(label, name) for label, name, _ in plan}
    for config in apps.get_app_configs():
        if not config.name.startswith('django.contrib.'):
            for name in _names(config)[1]:
                module = importlib.import_module('%s.migrations.%s' % (config.name, name))
                found[(config.label, name)] = module.Migration(name, config.label)
    def visit(key):
        if key in done or key not in found:
            return
        done.add(key)
        for label, name in found[key].dependencies if found[key] else []:
            names = sorted([each for each in found if each[0] == label])
            for each in names[:1] if name == '__first__' else names if name == '__latest__' else [(label, name)]:
                visit(each)
        plan.append(key + (found[key],))
    if 'sessions' in apps.configs:
        found[('sessions', '0001_initial')] = None
    for key in sorted(found):
        visit(key)
    return plan
def start():
    """The models that are there before the first file."""
    state = State()
    for model in apps.models:
        if model._meta.app_label in OWN and model.__module__.startswith('django.'):
            state.known[model._meta.label_lower] = model
    return state
def applied(connection):
    if 'django_migrations' not in connection.tables():
        return set()
    with connection.cursor() as cursor:
        return {tuple(row) for row in cursor.execute('SELECT app, name FROM django_migrations')}
def pending(connection):
    done = applied(connection)
    return [each for each in ordered() if each[:2] not in done]
def _shown(value):
    if isinstance(value, type) or callable(value) and hasattr(value, '__module__') and hasattr(value, '__qualname__'):
        return '%s.%s' % (value.__module__, value.__qualname__)
    return repr(getattr(value, 'value', value))
def field_text(field):
    _, path, _, kwargs = field.deconstruct()
    if getattr(field, 'isimplicit', False):
        kwargs = {'auto_created': True, 'primary_key': True, 'serialize': False, 'verbose_name': 'ID'}
    given = ['%s=%s' % (key, 'django.db.models.deletion.' + value if key == 'on_delete' else _shown(value)) for key, value in sorted(kwargs.items())]
    return '%s(%s)' % (path.replace('django.db.models.', 'models.'), ', '.join(given))
def changes(config):
    """What the files of an application lack, as operations and their text."""
    state, found = start(), []
    for label, _, migration in ordered():
        for each in migration.operations if migration else []:
            each.apply(label, state, None)
    models = [each for each in config.get_models() if each._meta.managed]
    left = list(models)
    while left:
        # Tables that others point at come first.
        names = [each._meta.label_lower for each in left]
        model = next((each for each in left if not any([field.remote_field and field.remote_field is not each and field.remote_field._meta.label_lower in names for field in each._meta.fields])), left[0])
        left.remove(model)
        meta = model._meta
        every = sorted(meta.fields, key=lambda each: each.remote_field is not None) + meta.many
        if meta.label_lower not in state.specs:
            lines = ''.join(["                (%r, %s),\n" % (each.name, field_text(each)) for each in every])
            options = {key: value for key, value in (('ordering', meta.ordering), ('unique_together', meta.unique_together), ('db_table', meta.db_table if meta.db_table != '%s_%s' % (meta.app_label, meta.model_name) else None)) if value}
            found.append((CreateModel(meta.object_name, [(each.name, each) for each in every], options), '        migrations.CreateModel(\n            name=%r,\n            fields=[\n%s            ],\n%s        ),\n' % (meta.object_name, lines, '            options={\n%s            },\n' % ''.join(['                %r: %r,\n' % pair for pair in options.items()]) if options else '')))
            continue
        before = [name for name, _ in state.specs[meta.label_lower][1]]
        for each in every:
            if each.name not in before and not getattr(each, 'isimplicit', False):
                found.append((AddField(meta.model_name, each.name, each), '        migrations.AddField(\n            model_name=%r,\n            name=%r,\n            field=%s,\n        ),\n' % (meta.model_name, each.name, field_text(each))))
        for name in before:
            if name not in [each.name for each in every]:
                found.append((RemoveField(meta.model_name, name), '        migrations.RemoveField(\n            model_name=%r,\n            name=%r,\n        ),\n' % (meta.model_name, name)))
    for key, spec in state.specs.items():
        if key.startswith(config.label + '.') and key not in [each._meta.label_lower for each in models]:
            found.append((DeleteModel(spec[0]), '        migrations.DeleteModel(\n            name=%r,\n        ),\n' % spec[0]))
    return found
def write(config, found):
    """The new file's path."""
    folder, names = _names(config)
    os.makedirs(folder, exist_ok=True)
    if not os.path.exists(os.path.join(folder, '__init__.py')):
        open(os.path.join(folder, '__init__.py'), 'w').close()
    first = found[0][0]
    what = 'initial' if not names else '_'.join([str(each) for each in (getattr(first, 'model_name', ''), getattr(first, 'name', '')) if each]).lower()
    name = '%04d_%s' % (len(names) + 1, what)
    needs = [(config.label, names[-1])] if names else []
    for each, _ in found:
        for _, field in getattr(each, 'fields', []) or [(None, getattr(each, 'field', None))]:
            target = getattr(field, 'remote_field', None) or getattr(field, 'remote', None)
            if target is not None and target._meta.app_label != config.label:
                other = (target._meta.app_label, OWN[target._meta.app_label][-1] if target._meta.app_label in OWN else '__first__')
                needs += [other] if other not in needs else []
    extra = ''.join(['import %s\n' % module for module in ('django.db.models.deletion', 'django.utils.timezone', 'uuid') if module + '.' in ''.join([text for _, text in found])])
    text = '# Generated by Django %s on %s\n\nfrom django.db import migrations, models\n%s\n\nclass Migration(migrations.Migration):\n\n%s    dependencies = [\n%s    ]\n\n    operations = [\n%s    ]\n' % (
        __import__('django').get_version(), datetime.datetime.now().strftime('%Y-%m-%d %H:%M'), extra, '' if names else '    initial = True\n\n', ''.join(['        %r,\n' % (each,) for each in needs]), ''.join([text for _, text in found]))
    path = os.path.join(folder, name + '.py')
    with open(path, 'w') as file:
        file.write(text)
    return os.path.relpath(path)
