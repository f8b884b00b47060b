# Our own importlib, with the interface of CPython's.
#@ -
import sys
# CPython's own frames of an import are not shown either.
__tracebackhide__ = True
def import_module(name, package=None):
    if name.startswith('.'):
        if not package:
            raise TypeError("the 'package' argument is required to perform a relative import for %r" % name)
        level = len(name) - len(name.lstrip('.'))
        name = '.'.join(package.split('.')[:len(package.split('.')) - level + 1] + [name[level:]])
    __import__(name)
    return sys.modules[name]
def invalidate_caches():
    pass
def reload(module):
    if not isinstance(module, type(sys)):
        raise TypeError('reload() argument must be a module')
    name = module.__spec__.name if getattr(module, '__spec__', None) else module.__name__
    if sys.modules.get(name) is not module:
        raise ImportError('module %s not in sys.modules' % name, name=name)
    with open(module.__file__) as file:
        exec(compile(file.read(), module.__file__, 'exec'), module.__dict__)
    return module
__import__ = __import__
def _load_by_hooks(name):
    parent = name.rpartition('.')[0]
    path = getattr(sys.modules[parent], '__path__', None) if parent else None
    if parent and path is None or name.startswith('importlib.'):
        return None
    for finder in list(sys.meta_path):
        spec = finder.find_spec(name, path, None) if hasattr(finder, 'find_spec') else None
        if spec is not None:
            from importlib.util import module_from_spec
            module = sys.modules[name] = module_from_spec(spec)
            try:
                spec.loader.exec_module(module)
            except BaseException:
                sys.modules.pop(name, None)
                raise
            return sys.modules[name]
