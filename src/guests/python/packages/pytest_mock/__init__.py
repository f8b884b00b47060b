# Our own pytest-mock: the fixture mocker, whose patches end with the test.
#@ -
import inspect
from unittest import mock
import pytest

class _Patching:
    def __init__(self, mocker):
        self._mocker = mocker
    def _started(self, patch):
        made = patch.start()
        self._mocker._patches.append((made, patch))
        return made
    def __call__(self, *args, **kwargs):
        return self._started(mock.patch(*args, **kwargs))
    def object(self, *args, **kwargs):
        return self._started(mock.patch.object(*args, **kwargs))
    context_manager = object
    def multiple(self, *args, **kwargs):
        return self._started(mock.patch.multiple(*args, **kwargs))
    def dict(self, *args, **kwargs):
        return self._started(mock.patch.dict(*args, **kwargs))

class MockerFixture:
    mock_module = mock
    def __init__(self, config=None):
        self._patches, self.patch = [], _Patching(self)
    def __getattr__(self, name):
        if name not in 'Mock MagicMock AsyncMock NonCallableMock NonCallableMagicMock PropertyMock call ANY DEFAULT sentinel mock_open seal create_autospec'.split():
            raise AttributeError("'MockerFixture' object has no attribute %r" % name)
        return getattr(mock, name)
    def stop(self, made):
        found = [each for each in self._patches if each[0] is made]
        if not found:
            raise ValueError('This mock object is not registered')
        self._patches = [each for each in self._patches if each is not found[0]]
        found[0][1].stop()
    def stopall(self):
        while self._patches:
            self._patches.pop()[1].stop()
    def resetall(self, **how):
        for made, _ in self._patches:
            if hasattr(made, 'reset_mock'):
                made.reset_mock(**how)
    def stub(self, name=None):
        return mock.MagicMock(spec=lambda *args, **kwargs: None, name=name)
    def async_stub(self, name=None):
        return mock.AsyncMock(name=name)
    def spy(self, obj, name):
        real = getattr(obj, name)
        def noted(result):
            spy.spy_return = result
            spy.spy_return_list.append(result)
            return result
        def watching(*args, **kwargs):
            spy.spy_return = spy.spy_exception = None
            try:
                return noted(real(*args, **kwargs))
            except BaseException as error:
                spy.spy_exception = error
                raise
        async def awaiting(*args, **kwargs):
            spy.spy_return = spy.spy_exception = None
            try:
                return noted(await real(*args, **kwargs))
            except BaseException as error:
                spy.spy_exception = error
                raise
        spy = self.patch.object(obj, name, side_effect=awaiting if inspect.iscoroutinefunction(real) else watching, autospec=inspect.ismethod(real) or inspect.isfunction(real) or None)
        spy.spy_return, spy.spy_exception, spy.spy_return_list = None, None, []
        return spy
MockerFixture.__module__ = 'pytest_mock.plugin'
MockFixture, MockType, AsyncMockType = MockerFixture, mock.MagicMock, mock.AsyncMock

def _for(scope):
    @pytest.fixture(scope=scope)
    def _mocker():
        made = MockerFixture()
        yield made
        made.stopall()
    return _mocker
mocker, class_mocker, module_mocker, package_mocker, session_mocker = [_for(each) for each in ('function', 'class', 'module', 'package', 'session')]
