# Marks methods of a schema that run before or after its fields.
from ._release import IS_3

def _marking(kind):
    def decorator(fn=None, **options):
        if 'pass_many' in options and not IS_3:
            raise TypeError("%s() got an unexpected keyword argument 'pass_many'" % kind)
        options.setdefault('pass_collection', options.get('pass_many', False))
        def mark(method):
            method._hooks = [*getattr(method, '_hooks', ()), (kind, options)]
            return method
        return mark(fn) if fn else mark
    return decorator

pre_load, post_load, pre_dump, post_dump, validates_schema = map(_marking, ('pre_load', 'post_load', 'pre_dump', 'post_dump', 'validates_schema'))

def validates(*field_names):
    return _marking('validates')(field_names=field_names)
