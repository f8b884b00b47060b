# The fixtures that every test may ask for.
#@ -
import re
from .capture import CaptureFixture
from .fixtures import fixture
from .logging import LogCaptureFixture
from .monkeypatch import MonkeyPatch
from .recwarn import WarningsRecorder
from .tmpdir import LocalPath, TempdirFactory, TempPathFactory

def _capturing(by_descriptor, is_binary):
    return fixture(lambda request: CaptureFixture(request, by_descriptor, is_binary))
capsys, capsysbinary, capfd, capfdbinary = _capturing(False, False), _capturing(False, True), _capturing(True, False), _capturing(True, True)

@fixture
def caplog(request):
    return LogCaptureFixture(request)

@fixture
def monkeypatch():
    with MonkeyPatch.context() as patch:
        yield patch

@fixture
def recwarn():
    import warnings
    with WarningsRecorder() as recorder:
        warnings.simplefilter('default')
        yield recorder

@fixture(scope='session')
def tmp_path_factory(request):
    return TempPathFactory(request.config)

@fixture
def tmp_path(request, tmp_path_factory):
    return tmp_path_factory.mktemp(re.sub(r'\W', '_', request.node.name)[:30])

@fixture(scope='session')
def tmpdir_factory(tmp_path_factory):
    return TempdirFactory(tmp_path_factory)

@fixture
def tmpdir(tmp_path):
    return LocalPath(tmp_path)

@fixture(scope='session')
def pytestconfig(request):
    return request.config

@fixture
def cache(request):
    return request.config.cache

@fixture
def record_property(request):
    return lambda name, value: request.node.user_properties.append((name, value))

@fixture(scope='session')
def record_testsuite_property(request):
    return lambda name, value: request.config.suite_properties.append((name, value))

@fixture
def record_xml_attribute():
    raise NotImplementedError('not simulated: the fixture record_xml_attribute')

@fixture(scope='session')
def doctest_namespace():
    raise NotImplementedError('not simulated: the fixture doctest_namespace')
