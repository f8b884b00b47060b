# A run of pytest from its arguments to its exit code.
#@ -
import importlib
import os
import sys
import warnings
from . import __version__, built_in, explaining
from .cacheprovider import Cache, History
from .capture import Capture
from .collecting import Collection
from .config import Config
from .failures import short_traceback
from .importing import ConftestFailure, load_first_conftests
from .logging import Logs
from .mark import mark
from .nodes import Session
from .outcomes import Exit, ExitCode, UsageError
from .parametrize import grouped
from .recwarn import PytestConfigWarning, recording
from .rewrite import Finder
from .runner import run_test, tear_down
from .selecting import selected
from .source import frames_of
from .summary import Summary
from .terminal import TerminalReporter, counted
from .writer import Writer

# Plugins that we have, by the name under which pip installs them.
PLUGINS = {'anyio': '_pytest.awaiting', 'pytest_asyncio': 'pytest_asyncio', 'pytest_mock': 'pytest_mock'}

def _installed():
    folders = [each for each in sys.path if each.endswith('-packages') and os.path.isdir(each)]
    found = [name.removesuffix('.dist-info').rpartition('-') for folder in folders for name in sorted(os.listdir(folder)) if name.endswith('.dist-info')]
    return {name.replace('-', '_').lower(): version for name, _, version in found}

def _load_plugins(config, given):
    plugins, named, config.installed = config.pluginmanager, config.option.p or [], []
    plugins.blocked.update([each[3:] for each in named if each.startswith('no:')])
    plugins.register(built_in)
    for name, version in {} if os.environ.get('PYTEST_DISABLE_PLUGIN_AUTOLOAD') else _installed().items():
        if name in PLUGINS and name.removeprefix('pytest_') not in plugins.blocked:
            config.installed.append(('%s-%s' % (name.removeprefix('pytest_'), version), importlib.import_module(PLUGINS[name])))
            plugins.register(config.installed[-1][1], name.removeprefix('pytest_'))
    for each in named + os.environ.get('PYTEST_PLUGINS', '').split(','):
        if each and not each.startswith('no:'):
            plugins.import_plugin(each)
    for each in given or ():
        plugins.import_plugin(each) if isinstance(each, str) else plugins.register(each)

def _check_settings(config):
    least = config.getini('minversion')
    if least:
        from packaging.version import Version
        if Version(least) > Version(__version__):
            raise UsageError("%s: 'minversion' requires pytest-%s, actual pytest-%s'" % (config.inipath, least, __version__))
    for name in config.unknown_settings():
        if config.option.strict_config:
            raise UsageError('Unknown config option: %s\n' % name)
        warning = PytestConfigWarning('Unknown config option: %s\n' % name)
        warning.code = 'self._warn_or_fail_if_strict(f"Unknown config option: {key}\\n")'
        warnings.warn_explicit(warning, PytestConfigWarning, os.path.join(os.path.dirname(__file__), 'config/__init__.py'), 1441)

def _collect(session, history):
    config, terminal, plugins = session.config, session.config.terminal, session.config.pluginmanager
    def keep(kept):
        staying = set(kept)
        terminal.deselect([item for item in session.items if item not in staying])
        session.items[:] = kept
    try:
        with recording(config):
            _check_settings(config)
            session.items = history.narrowed(Collection(session, history.skips_file).run())
            terminal.collected = len(session.items)
            plugins.call('collection_modifyitems', own=lambda: keep(selected(session.items, config.option)), session=session, config=config, items=session.items)
            keep(history.chosen(grouped(session.items)))
    finally:
        terminal.tell_collected(history.note)
    session.testscollected = len(session.items)
    plugins.call('collection_finish', session=session)

def _run_tests(session):
    """Why the run was interrupted, if it was."""
    config, items = session.config, session.items
    if config.option.collectonly:
        config.terminal.list_tests(items)
    if session.shouldfail:
        return None
    if session.testsfailed and not config.option.continue_on_collection_errors:
        return 'Interrupted: %s during collection' % counted(session.testsfailed, 'error')
    if config.logs.is_live and not config.option.collectonly:
        config.option.verbose = max(config.option.verbose, 1)
    for item, following in [] if config.option.collectonly else zip(items, items[1:] + [None]):
        run_test(item, following)
        if config.option.sw and session.testsfailed:
            session.shouldstop = 'Test failed, continuing from this test next run.'
        if session.shouldfail or session.shouldstop:
            break
    config.terminal.end_tests()
    return session.shouldstop and 'Interrupted: %s' % session.shouldstop

def _session(config):
    terminal, plugins, history = config.terminal, config.pluginmanager, History(config)
    session = terminal.session = Session(config)
    plugins.call('sessionstart', session=session)
    terminal.header()
    interruption, place, refusal = None, None, None
    try:
        _collect(session, history)
        interruption = _run_tests(session)
        status = ExitCode(2 if interruption else 1 if session.testsfailed else 0 if session.testscollected else 5)
    except UsageError as error:
        status, refusal = ExitCode.USAGE_ERROR, error
    except Exit as error:
        status, interruption = ExitCode.INTERRUPTED if error.returncode is None else error.returncode, '_pytest.outcomes.Exit: ' + error.msg
    except KeyboardInterrupt as error:
        status, interruption, place = ExitCode.INTERRUPTED, 'KeyboardInterrupt', frames_of(error)[-1:]
    session.exitstatus = status
    tear_down(session, None)
    history.save(terminal)
    plugins.call('sessionfinish', session=session, exitstatus=status)
    if config.option.junitxml:
        from .junitxml import write_xml
        write_xml(config, session)
    terminal.writer.line()
    summary = Summary(terminal)
    if not config.option.no_summary:
        summary.write(status)
    if session.shouldfail:
        terminal.write_sep('!', session.shouldfail, red=True)
    if interruption:
        terminal.write_sep('!', interruption)
    for frame in place or ():
        terminal.line('%s:%d: KeyboardInterrupt' % (frame.file, frame.line))
        terminal.line('(to show a full traceback on KeyboardInterrupt use --full-trace)', yellow=True)
    summary.last_line()
    if refusal:
        raise refusal
    return session.exitstatus

def _configured(config, given):
    option, plugins = config.option, config.pluginmanager
    if option.version:
        print('pytest ' + __version__)
        return ExitCode.OK
    if option.help or option.markers:
        raise NotImplementedError('not simulated: pytest --' + ('help' if option.help else 'markers'))
    sys.path[:0] = [str(each) for each in config.getini('pythonpath')]
    if getattr(option, 'assert') == 'rewrite':
        finder = Finder(config.getini('python_files'))
        sys.meta_path.insert(0, finder)
        config.add_cleanup(lambda: sys.meta_path.remove(finder))
    _load_plugins(config, given)
    option.setup_show |= option.setup_only
    config.terminal, config.capture, config.suite_properties = TerminalReporter(config), Capture(option.capture), []
    config.add_cleanup(config.capture.close)
    config.capture.resume()
    try:
        with recording(config):
            load_first_conftests(config)
    except ConftestFailure as failure:
        for name, text in config.capture.suspend():
            getattr(sys, name).write(text)
        Writer(sys.stderr, option.color).line("ImportError while loading conftest '%s'.\n%s" % (failure.args[0], short_traceback(config, failure.args[1])), red=True)
        return ExitCode.USAGE_ERROR
    config.capture.suspend()
    config.parse_again()
    config.option.setup_show = option.setup_show
    config.cache, config.logs = None if 'cacheprovider' in plugins.blocked else Cache(config), Logs(config)
    plugins.plugins['terminalreporter'] = config.terminal
    mark._config = explaining.current.config = config
    plugins.configure()
    config.add_cleanup(lambda: plugins.call('unconfigure', config=config))
    return _session(config)

def main(args=None, plugins=None):
    if isinstance(args, str):
        raise TypeError('`args` parameter expected to be a list of strings, got: %r (type: %s)' % (args, type(args)))
    config = None
    try:
        config = Config(sys.argv[1:] if args is None else [os.fspath(each) for each in args])
        return _configured(config, plugins)
    except UsageError as error:
        for each in error.args:
            Writer(sys.stderr, 'auto').line('ERROR: %s\n' % each.removesuffix('\n'), red=True)
        return ExitCode.USAGE_ERROR
    except Exit as error:
        sys.stderr.write('Exit: %s\n' % error.msg)
        return ExitCode.INTERRUPTED if error.returncode is None else error.returncode
    finally:
        while config and config._cleanups:
            config._cleanups.pop()()
        mark._config = None

def console_main():
    return int(main())
