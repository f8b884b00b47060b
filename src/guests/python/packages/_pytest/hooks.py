# Plugins, which conftest.py files are too, and the calling of their hooks.
#@ -
import importlib
import os
import sys

CALLED = '''addoption configure unconfigure sessionstart sessionfinish report_header terminal_summary ignore_collect generate_tests make_parametrize_id itemcollected
collection_modifyitems collection_finish deselected runtest_protocol runtest_logstart runtest_logfinish runtest_setup runtest_call runtest_teardown runtest_makereport
runtest_logreport pyfunc_call assertrepr_compare exception_interact report_teststatus'''.split()

def hookimpl(function=None, **options):
    def marked(function):
        function.pytest_impl = options
        return function
    return marked(function) if function else marked

class Result:
    """What a hookwrapper is sent."""
    def __init__(self, value, error):
        self._value, self.exception = value, error
    @property
    def excinfo(self):
        return self.exception and (type(self.exception), self.exception, self.exception.__traceback__)
    def get_result(self):
        if self.exception is not None:
            raise self.exception
        return self._value
    def force_result(self, value):
        self._value, self.exception = value, None
    def force_exception(self, error):
        self._value, self.exception = None, error

def with_wanted(function, given):
    """Hooks name only the arguments that they need."""
    code = function.__code__
    return function(**{name: given[name] for name in code.co_varnames[:code.co_argcount] if name in given})

def _wrapped(wrapper, is_old, given, inner):
    steps = with_wanted(wrapper, given)
    next(steps)
    try:
        result = Result(inner(), None)
    except BaseException as error:
        result = Result(None, error)
    try:
        if is_old:
            steps.send(result)
        elif result.exception is None:
            steps.send(result.get_result())
        else:
            steps.throw(result.exception)
    except StopIteration as end:
        if not is_old:
            return end.value
    return result.get_result()

def is_installed(module):
    return any([os.path.isdir(os.path.join(folder, module)) for folder in sys.path if folder.endswith('-packages')])

class PluginManager:
    def __init__(self, config):
        self.config, self.plugins, self.blocked, self._hooks, self._is_configured = config, {}, set(), {}, False
    def register(self, plugin, name=None, folder=None):
        """With a folder, its hooks about single tests hold for those below it."""
        self.plugins[name or getattr(plugin, '__name__', str(id(plugin)))] = plugin
        for attribute in dir(plugin):
            function = getattr(plugin, attribute) if attribute.startswith('pytest_') else None
            if not hasattr(function, '__code__') or hasattr(function, '_pytestfixturefunction'):
                continue
            options = getattr(function, 'pytest_impl', {})
            hook = options.get('specname', attribute)[7:]
            if hook not in CALLED:
                if options.get('optionalhook'):
                    continue
                raise NotImplementedError('not simulated: the hook %s of pytest' % attribute)
            hooks = self._hooks.setdefault(hook, [])
            hooks.insert(0, (function, options, folder))
            hooks.sort(key=lambda each: bool(each[1].get('trylast')) - bool(each[1].get('tryfirst')))
            if hook == 'addoption':
                with_wanted(function, {'parser': self.config._parser, 'pluginmanager': self})
            elif hook == 'configure' and self._is_configured:
                with_wanted(function, {'config': self.config})
        self.load_named_by(plugin)
    def load_named_by(self, module):
        names = getattr(module, 'pytest_plugins', ())
        for name in names.split(',') if isinstance(names, str) else names:
            self.import_plugin(name)
    def import_plugin(self, name):
        from .rewrite import register_assert_rewrite
        if name == 'pytester':
            raise NotImplementedError('not simulated: the plugin pytester')
        if name not in self.plugins and name not in self.blocked:
            register_assert_rewrite(name)
            try:
                module = importlib.import_module(name)
            except ImportError as error:
                raise ImportError('Error importing plugin "%s": %s' % (name, error)) from error
            if module not in self.plugins.values():
                self.register(module, name)
    def get_plugin(self, name):
        return self.plugins.get(name)
    def has_plugin(self, name):
        return name in self.plugins
    getplugin, hasplugin = get_plugin, has_plugin
    def configure(self):
        self._is_configured = True
        self.call('configure', config=self.config)
    def call(self, hook, at=None, own=None, first=False, **given):
        """The answers of all plugins, then of `own`, which is what pytest itself does; or with `first` the first answer."""
        hooks = [each for each in self._hooks.get(hook, ()) if at is None or each[2] is None or (str(at) + '/').startswith(each[2] + '/')]
        def plain():
            answers = []
            for function, options, _ in hooks:
                if not options.get('hookwrapper') and not options.get('wrapper'):
                    answer = with_wanted(function, given)
                    if answer is not None:
                        if first:
                            return answer
                        answers.append(answer)
            answer = own() if own else None
            return answer if first else answers
        run = plain
        for function, options, _ in reversed(hooks):
            if options.get('hookwrapper') or options.get('wrapper'):
                run = lambda function=function, is_old=options.get('hookwrapper'), inner=run: _wrapped(function, is_old, given, inner)
        return run()
