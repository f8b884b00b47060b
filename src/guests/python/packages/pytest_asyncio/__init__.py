# Our own pytest-asyncio: tests and fixtures that are coroutines. Knowingly different: one loop serves all of them.
#@ -
import inspect
import pytest
from _pytest.awaiting import run_on_loop
__version__ = '1.3.0'

def fixture(fixture_function=None, *, loop_scope=None, **how):
    def declared(function):
        function._awaiting = run_on_loop
        return pytest.fixture(function, **how)
    return declared(fixture_function) if fixture_function else declared

def _mode(config):
    mode = config.getoption('asyncio_mode') or config.getini('asyncio_mode')
    if mode not in ('auto', 'strict'):
        raise pytest.UsageError('%r is not a valid asyncio_mode. Valid modes: auto, strict.' % mode)
    return mode

def header(config):
    scopes = ['%s=%s' % (name, config.getini(name)) for name in ('asyncio_default_fixture_loop_scope', 'asyncio_default_test_loop_scope')]
    return 'asyncio: mode=Mode.%s, debug=False, %s' % (_mode(config).upper(), ', '.join(scopes))

def prepare(item):
    if _mode(item.config) == 'auto' and inspect.iscoroutinefunction(item.function):
        item.add_marker('asyncio')

def pytest_addoption(parser):
    parser.addoption('--asyncio-mode')
    for name, usual in (('mode', 'strict'), ('default_fixture_loop_scope', None), ('default_test_loop_scope', 'function')):
        parser.addini('asyncio_' + name, '', default=usual)

def pytest_configure(config):
    config.addinivalue_line('markers', 'asyncio: mark the test as a coroutine')

@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    if _mode(item.config) == 'auto':
        item.awaiting = run_on_loop

@pytest.hookimpl(tryfirst=True)
def pytest_runtest_call(item):
    # In strict mode plain fixtures that are coroutines are not waited for.
    if item.get_closest_marker('asyncio'):
        item.awaiting = run_on_loop
