# Our own pytest: the names that tests use. The parts lie in _pytest, where type hints of projects look for them.
#@ -
from _pytest import __version__
from _pytest.approx import approx
from _pytest.cacheprovider import Cache
from _pytest.capture import CaptureFixture
from _pytest.config import Config, Parser
from _pytest.fixtures import FixtureLookupError, FixtureRequest, fixture, yield_fixture
from _pytest.hooks import hookimpl
from _pytest.logging import LogCaptureFixture
from _pytest.main import console_main, main
from _pytest.mark import Mark, MarkDecorator, MarkGenerator, mark, param
from _pytest.monkeypatch import MonkeyPatch
from _pytest.nodes import Class, Collector, Dir, Function, Item, Module, Package, Session, Stash, StashKey
from _pytest.outcomes import ExitCode, UsageError, exit, fail, importorskip, skip, xfail
from _pytest.parametrize import Metafunc
from _pytest.raises import ExceptionInfo, raises
from _pytest.recwarn import (PytestCollectionWarning, PytestConfigWarning, PytestDeprecationWarning, PytestRemovedIn9Warning, PytestReturnNotNoneWarning,
    PytestAssertRewriteWarning, PytestUnhandledCoroutineWarning, PytestUnhandledThreadExceptionWarning, PytestUnknownMarkWarning, PytestUnraisableExceptionWarning,
    PytestWarning, WarningsRecorder, deprecated_call, warns)
from _pytest.reports import CallInfo, TestReport
from _pytest.rewrite import register_assert_rewrite
from _pytest.tmpdir import TempPathFactory

version_tuple = (8, 3, 5)
_ABSENT = 'CollectReport Directory DoctestItem File FixtureDef HookRecorder LineMatcher Pytester PytestPluginManager RunResult Testdir TempdirFactory freeze_includes hookspec'

def set_trace():
    raise NotImplementedError('not simulated: the debugger')

def __getattr__(name):
    # Tests catch what they raise, so the interpreter cannot say this for us.
    if name in _ABSENT.split():
        raise NotImplementedError('not simulated: pytest.' + name)
    raise AttributeError("module 'pytest' has no attribute %r" % name)
