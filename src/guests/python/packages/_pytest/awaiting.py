# Tests that are coroutines, as anyio's plugin runs them: those marked anyio, on asyncio.
#@ -
import inspect
from .fixtures import fixture
from .hooks import hookimpl

_loops = []
def run_on_loop(coroutine):
    """One loop serves all tests, so that a wide fixture can hold what belongs to it."""
    import asyncio
    if not _loops or _loops[0].is_closed():
        _loops[:] = [asyncio.new_event_loop()]
    asyncio.set_event_loop(_loops[0])
    return _loops[0].run_until_complete(coroutine)

@fixture(scope='module', params=['asyncio'])
def anyio_backend(request):
    return request.param

@fixture
def anyio_backend_name(anyio_backend):
    return anyio_backend if isinstance(anyio_backend, str) else anyio_backend[0]

@fixture
def anyio_backend_options(anyio_backend):
    return {} if isinstance(anyio_backend, str) else anyio_backend[1]

def pytest_configure(config):
    config.addinivalue_line('markers', 'anyio: mark the (coroutine function) test to be run asynchronously via anyio.')

def prepare(item):
    if inspect.iscoroutinefunction(item.function) and item.get_closest_marker('anyio'):
        from .mark import mark
        item.add_marker(mark.usefixtures('anyio_backend'))

@hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    if 'anyio_backend' in item.fixturenames:
        if 'trio' in str(getattr(getattr(item, 'callspec', None), 'params', {}).get('anyio_backend')):
            raise NotImplementedError('not simulated: trio')
        item.awaiting = run_on_loop
