# The command line and the settings of a run.
#@ -
import argparse
import os
import shlex
from pathlib import Path
from types import SimpleNamespace
from . import settings
from .hooks import PluginManager, is_installed
from .nodes import Stash
from .outcomes import ExitCode, UsageError

SWITCHES = '''--strict-markers,--strict --strict-config --runxfail --no-header --no-summary --disable-warnings,--disable-pytest-warnings -l,--showlocals
--continue-on-collection-errors --noconftest --lf,--last-failed --ff,--failed-first --nf,--new-first --sw,--stepwise --cache-clear --setup-show --setup-only --markers
--collectonly,--collect-only,--co -h,--help --no-fold-skipped --keep-duplicates --collect-in-virtualenv --doctest-modules'''
LISTS = '--ignore --ignore-glob --deselect -p -W,--pythonwarnings -o,--override-ini --log-disable'
VALUES = '''-c,--config-file --rootdir --confcutdir --basetemp --junitxml,--junit-xml --junit-prefix,--junitprefix --log-level --log-format --log-date-format --log-cli-level
--log-cli-format --log-cli-date-format --log-file --log-file-level --log-file-format --log-file-date-format --code-highlight'''
CHOICES = {'--tb': 'auto long short no line native', '--capture': 'fd sys no tee-sys', '--color': 'auto yes no', '--show-capture': 'all no stdout stderr log',
    '--import-mode': 'prepend append importlib', '--assert': 'rewrite plain', '--lfnf': 'all none'}
ABSENT = '''--pdb --pdbcls --trace --full-trace --fulltrace --fixtures --funcargs --fixtures-per-test --setup-plan --pyargs --pastebin --cache-show --debug --trace-config
--doctest-glob --doctest-report --doctest-continue-on-failure --doctest-ignore-import-errors --sw-skip --stepwise-skip --xfail-tb --log-auto-indent --log-file-mode'''.split()
# Of plugins that pip installs by name only: how their options and settings begin, and their fixtures.
PLUGINS = {'pytest_cov': '--cov --no-cov', 'xdist': '-n --numprocesses --dist', 'pytest_xdist': '-n --numprocesses --dist', 'pytest_html': '--html --self-contained-html',
    'pytest_django': '--ds --reuse-db --create-db --nomigrations --no-migrations DJANGO_ db client admin_ rf settings django_ live_server transactional_db',
    'pytest_timeout': '--timeout timeout', 'pytest_flask': 'client live_server config', 'pytest_env': 'env', 'pytest_rerunfailures': '--reruns',
    'pytest_benchmark': '--benchmark benchmark', 'pytest_httpx': 'httpx_mock', 'requests_mock': 'requests_mock', 'faker': 'faker'}
LOG_FORMAT = '%(levelname)-8s %(name)s:%(filename)s:%(lineno)d %(message)s'
SETTINGS = {
    'args': {'addopts': [], 'testpaths': [], 'python_files': ['test_*.py', '*_test.py'], 'python_classes': ['Test'], 'python_functions': ['test'], 'usefixtures': [],
        'norecursedirs': ['*.egg', '.*', '_darcs', 'build', 'CVS', 'dist', 'node_modules', 'venv', '{arch}'], 'required_plugins': [], 'doctest_optionflags': ['ELLIPSIS']},
    'linelist': {'markers': [], 'filterwarnings': []},
    'paths': {'pythonpath': []},
    'bool': {'xfail_strict': False, 'log_cli': False},
    'string': {'minversion': '', 'cache_dir': '.pytest_cache', 'console_output_style': 'progress', 'junit_suite_name': 'pytest', 'junit_family': 'xunit2',
        'empty_parameter_set_mark': 'skip', 'log_format': LOG_FORMAT, 'log_date_format': '%H:%M:%S', 'faulthandler_timeout': '', 'tmp_path_retention_count': '3',
        'tmp_path_retention_policy': 'all', **dict.fromkeys('log_level log_cli_level log_cli_format log_cli_date_format log_file log_file_level log_file_format log_file_date_format'.split())},
}
ABSENT_SETTINGS = '''verbosity_assertions verbosity_test_cases junit_logging junit_duration_report junit_log_passing_tests log_auto_indent log_file_mode doctest_encoding
consider_namespace_packages enable_assertion_pass_hook disable_test_id_escaping_and_forfeit_all_rights_to_community_support'''.split()

def refuse_if_of_plugin(word):
    for module, starts in PLUGINS.items():
        if word.startswith(tuple(starts.split())) and is_installed(module):
            raise NotImplementedError('not simulated: the plugin %s (%s)' % (module.replace('_', '-'), word))

class _Arguments(argparse.ArgumentParser):
    def error(self, message):
        raise UsageError('usage: %s [options] [file_or_dir] [file_or_dir] [...]\n%s: error: %s' % (self.prog, self.prog, message))

class Parser:
    def __init__(self):
        self._arguments, self.names = _Arguments(add_help=False, allow_abbrev=False), {}
        self.settings = {name: (kind, value) for kind, values in SETTINGS.items() for name, value in values.items()}
        add = self.addoption
        for table, action in ((SWITCHES, 'store_true'), (LISTS, 'append'), (VALUES, 'store')):
            for each in table.split():
                add(*each.split(','), action=action)
        for flag, choices in CHOICES.items():
            add(flag, choices=choices.split(), default=choices.split()[0])
        add('--last-failed-no-failures', dest='lfnf', choices=['all', 'none'], default='all')
        add('-s', action='store_const', const='no', dest='capture', default='fd')
        add('--maxfail', type=int, default=0)
        add('-x', '--exitfirst', action='store_const', const=1, dest='maxfail', default=0)
        for flags in (('-v', '--verbose'), ('-q', '--quiet'), ('-V', '--version')):
            add(*flags, action='count', default=0)
        add('--verbosity', dest='verbose', type=int, default=0)
        add('--no-showlocals', action='store_false', dest='showlocals', default=False)
        add('-k', dest='keyword', default='')
        add('-m', dest='markexpr', default='')
        add('-r', dest='reportchars', default='fE')
        add('--durations', type=int)
        add('--durations-min', type=float, default=0.005)
    def addoption(self, *flags, **how):
        dest = self._arguments.add_argument(*flags, **how).dest
        self.names.update(dict.fromkeys(flags, dest))
    def getgroup(self, name, description='', after=None):
        return self
    def addini(self, name, help, type=None, default=...):
        empty = {'bool': False, 'string': ''}.get(type or 'string', [])
        self.settings[name] = (type or 'string', empty if default is ... else default)
    def parse(self, args):
        """The options, with the paths among them, and the flags that nobody knows."""
        option, rest = self._arguments.parse_known_args(args)
        option.file_or_dir = [each for each in rest if not each.startswith('-')]
        option.verbose -= option.quiet
        return option, [each for each in rest if each.startswith('-') and each != '--']

class _Hooks:
    def __init__(self, config):
        self._config = config
    def __getattr__(self, name):
        if name == 'pytest_deselected':
            return lambda items: self._config.terminal.deselect(items)
        raise NotImplementedError('not simulated: calling the hook %s of pytest' % name)

class Config:
    def __init__(self, args):
        self._parser, self._values, self._cleanups = Parser(), {}, []
        self.pluginmanager, self.stash, self.hook = PluginManager(self), Stash(), _Hooks(self)
        self.invocation_params = SimpleNamespace(args=tuple(args), dir=Path.cwd(), plugins=None)
        args = shlex.split(os.environ.get('PYTEST_ADDOPTS', '')) + args
        self.option, _ = self._parser.parse(args)
        self.rootpath, self.inipath, self.inicfg = settings.locate(self.option.file_or_dir, self.option.config_file)
        if self.option.rootdir:
            self.rootpath = Path(os.path.abspath(self.option.rootdir))
            if not self.rootpath.is_dir():
                raise UsageError("Directory '%s' not found. Check your '--rootdir' option." % self.rootpath)
        self._override()
        self._words = self.getini('addopts') + args
        self.option, _ = self._parser.parse(self._words)
        self._override()
        self._choose_paths()
    def _override(self):
        for each in self.option.override_ini or ():
            if '=' not in each:
                raise UsageError('-o/--override-ini expects option=value style (got: %r).' % each)
            name, _, self.inicfg[name] = each.partition('=')
        self._values.clear()
    def _choose_paths(self):
        self.args, self.has_testpaths = self.option.file_or_dir, False
        if not self.args and self.invocation_params.dir == self.rootpath and self.getini('testpaths'):
            import glob
            self.args = [path for pattern in self.getini('testpaths') for path in sorted(glob.glob(pattern, recursive=True))]
            self.has_testpaths = bool(self.args)
        self.args = self.args or [str(self.invocation_params.dir)]
    def parse_again(self):
        """Now that conftest.py files have added their options."""
        self.option, unknown = self._parser.parse(self._words)
        for each in unknown:
            refuse_if_of_plugin(each)
            if each.partition('=')[0] in ABSENT:
                raise NotImplementedError('not simulated: pytest ' + each)
        if unknown:
            self._parser._arguments.error('unrecognized arguments: %s\n  inifile: %s\n  rootdir: %s' % (' '.join(unknown), self.inipath, self.rootpath))
        self._choose_paths()
    def unknown_settings(self):
        unknown = sorted([name for name in self.inicfg if name not in self._parser.settings])
        for name in unknown:
            refuse_if_of_plugin(name)
            if name in ABSENT_SETTINGS:
                raise NotImplementedError('not simulated: the setting %s of pytest' % name)
        return unknown
    @property
    def rootdir(self):
        from .tmpdir import LocalPath
        return LocalPath(self.rootpath)
    def getini(self, name):
        if name not in self._values:
            if name not in self._parser.settings:
                raise ValueError('unknown configuration value: %r' % name)
            kind, default = self._parser.settings[name]
            self._values[name] = self._converted(kind, self.inicfg[name]) if name in self.inicfg else list(default) if isinstance(default, list) else default
        return self._values[name]
    def _converted(self, kind, value):
        if kind == 'bool':
            return value.strip().lower() in ('y', 'yes', 't', 'true', 'on', '1')
        if isinstance(value, str) and kind != 'string':
            value = [line.strip() for line in value.split('\n') if line.strip()] if kind == 'linelist' else shlex.split(value)
        return [(self.inipath.parent if self.inipath else self.invocation_params.dir) / each for each in value] if kind == 'paths' else value
    def addinivalue_line(self, name, line):
        self.getini(name).append(line)
    def getoption(self, name, default=..., skip=False):
        value = getattr(self.option, self._parser.names.get(name, name), ...)
        if value is not ... and not (value is None and skip):
            return value
        if default is not ...:
            return default
        if skip:
            from .outcomes import Skipped
            raise Skipped('no %r option found' % name)
        raise ValueError('no option named %r' % name)
    getvalue = getoption
    def get_verbosity(self, kind=None):
        return self.option.verbose
    def get_terminal_writer(self):
        return self.terminal.writer
    def add_cleanup(self, function):
        self._cleanups.append(function)
    def relative(self, nodeid):
        """A test's id as seen from where pytest was started."""
        here = self.invocation_params.dir
        if here == self.rootpath:
            return nodeid
        path, colons, rest = nodeid.partition('::')
        return os.path.relpath(self.rootpath / path, here) + colons + rest
