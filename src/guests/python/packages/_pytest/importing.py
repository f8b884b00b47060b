# Imports test modules and conftest.py files by their paths.
#@ -
import importlib
import importlib.util
import os
import sys
from .rewrite import Loader, wanted_paths

class Mismatch(Exception):
    pass
class ConftestFailure(Exception):
    pass

def import_path(path, config):
    wanted_paths.add(str(path))
    if config.option.import_mode == 'importlib':
        name = os.path.relpath(path, config.rootpath)[:-3].replace('.', '_').replace('/', '.')
        if name not in sys.modules:
            loader = Loader(str(path)) if getattr(config.option, 'assert') == 'rewrite' else None
            spec = importlib.util.spec_from_file_location(name, str(path), loader=loader)
            sys.modules[name] = importlib.util.module_from_spec(spec)
            spec.loader.exec_module(sys.modules[name])
        return sys.modules[name]
    top, names = path.parent, [] if path.stem == '__init__' else [path.stem]
    while (top / '__init__.py').is_file() and top.name.isidentifier():
        top, names = top.parent, [top.name] + names
    if config.option.import_mode == 'append':
        if str(top) not in sys.path:
            sys.path.append(str(top))
    elif sys.path[:1] != [str(top)]:
        sys.path.insert(0, str(top))
    if names == ['conftest']:
        sys.modules.pop('conftest', None)
    name = '.'.join(names)
    module = importlib.import_module(name)
    if os.path.realpath(getattr(module, '__file__', None) or '') != os.path.realpath(path):
        raise Mismatch(name, getattr(module, '__file__', None), path)
    return module

def conftest_in(folder, config):
    path, plugins = folder / 'conftest.py', config.pluginmanager
    if config.option.noconftest or not path.is_file():
        return None
    if str(path) not in plugins.plugins:
        try:
            module = import_path(path, config)
        except Exception as error:
            raise ConftestFailure(path, error) from None
        plugins.register(module, str(path), str(folder).rstrip('/'))
    return plugins.plugins[str(path)]

def folders_down_to(folder, config):
    """From the one where the search for conftest.py ends."""
    top = type(folder)(os.path.abspath(config.option.confcutdir)) if config.option.confcutdir else config.rootpath
    return [each for each in [*reversed(folder.parents), folder] if each not in top.parents] or [folder]

def load_first_conftests(config):
    """Those that may add options: on the way to what is named, and in its folders test*."""
    here = config.invocation_params.dir
    paths = [type(here)(os.path.abspath(each.partition('::')[0])) for each in config.args]
    for path in [each for each in paths if each.exists()] or [here]:
        below = sorted([each for each in path.glob('test*') if each.is_dir()]) if path.is_dir() else []
        for folder in folders_down_to(path if path.is_dir() else path.parent, config) + below:
            conftest_in(folder, config)
