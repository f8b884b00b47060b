# Runs one test: its setup, its call and its teardown, each with a report.
#@ -
import inspect
import os
import warnings
from . import explaining
from .failures import Failure, describe
from .fixtures import FixtureRequest, run_all
from .mark import expected_failure, skip_reason
from .nodes import Class, TestCaseFunction, place_of
from .outcomes import Skipped, XFailed, is_skip
from .recwarn import PytestReturnNotNoneWarning, PytestUnhandledCoroutineWarning, recording
from .reports import CallInfo, TestReport, skip_place
from .xunit import run_case

def _refuse_marked(item):
    reason = skip_reason(item)
    if reason is not None:
        error = Skipped(reason)
        error.is_of_mark = True
        raise error
    expected = expected_failure(item)
    if expected and not expected.run:
        raise XFailed('[NOTRUN] ' + expected.reason)

def _set_up(item):
    for node in item.listchain():
        item.session.finalizers.setdefault(node, [])
    if isinstance(item.parent, Class):
        item.instance = item.cls(item.name) if isinstance(item, TestCaseFunction) else item.cls()
        item.obj = getattr(item.instance, item.originalname)
    item._request = FixtureRequest(item)
    for name in item.fixturenames:
        item.funcargs[name] = item._request.getfixturevalue(name)

def _call_function(item):
    arguments, awaiting = {name: item.funcargs[name] for name in item.argnames}, getattr(item, 'awaiting', None)
    is_async = inspect.iscoroutinefunction(item.obj)
    if is_async and not awaiting or inspect.isasyncgenfunction(item.obj):
        text = ('async def functions are not natively supported and have been skipped.\nYou need to install a suitable plugin for your async framework, for example:\n'
            '  - anyio\n  - pytest-asyncio\n  - pytest-tornasync\n  - pytest-trio\n  - pytest-twisted')
        _warn_from_inside(PytestUnhandledCoroutineWarning(text), 148, 'warnings.warn(PytestUnhandledCoroutineWarning(msg.format(nodeid)))')
        error = Skipped('async def function and no async plugin installed (see warnings)')
        error.place = (_INSIDE, 149)
        raise error
    result = awaiting(item.obj(**arguments)) if is_async else item.obj(**arguments)
    if result is not None:
        _warn_from_inside(PytestReturnNotNoneWarning('Expected None, but %s returned %r, which will be an error in a future version of pytest.  '
            'Did you mean to use `assert` instead of `return`?' % (item.nodeid, result)), 163, 'warnings.warn(')
    return True

# The real one names a place in this file of its own.
_INSIDE = os.path.join(os.path.dirname(__file__), 'python.py')
def _warn_from_inside(warning, line, code):
    warning.code = code
    warnings.warn_explicit(warning, type(warning), _INSIDE, line)

def _call(item):
    if isinstance(item, TestCaseFunction):
        return run_case(item)
    item.config.pluginmanager.call('pyfunc_call', item.path, lambda: _call_function(item), True, pyfuncitem=item)

def tear_down(session, following):
    """All that the next test does not stand in."""
    kept, finalizers = following.listchain() if following else [], session.finalizers
    def leave(node):
        try:
            run_all(finalizers[node])
        finally:
            del finalizers[node]
    run_all([lambda node=node: leave(node) for node in finalizers if node not in kept])

def _report(item, call):
    report, error = TestReport(item, call.when, call.duration), call.excinfo and call.excinfo.value
    if is_skip(error):
        is_own = getattr(error, 'is_of_mark', False) or call.when == 'setup' and isinstance(error, Skipped)
        place = getattr(error, 'place', None) or (place_of(item.function) if is_own else skip_place(error))
        report.outcome, report.longrepr = 'skipped', (*place, 'Skipped: %s' % error if str(error) else 'Skipped')
        return report
    if error is not None:
        report.outcome, report.longrepr = 'failed', describe(item, error)
    if isinstance(error, XFailed) and not item.config.option.runxfail:
        report.outcome, report.wasxfail = 'skipped', 'reason: ' + error.msg
        return report
    expected = item.is_begun and (error is not None or call.when == 'call') and expected_failure(item)
    if not expected:
        return report
    if error is not None:
        if expected.raises is None or isinstance(error, expected.raises):
            report.outcome, report.wasxfail = 'skipped', expected.reason
    elif expected.strict:
        report.outcome, report.longrepr = 'failed', Failure('[XPASS(strict)] ' + expected.reason)
    else:
        report.wasxfail = expected.reason
    return report

def _phase(item, when, own, **given):
    config, plugins = item.config, item.config.pluginmanager
    def run():
        if when == 'setup':
            _refuse_marked(item)
            item.is_begun = True
        plugins.call('runtest_' + when, item.path, own, item=item, **given)
    os.environ['PYTEST_CURRENT_TEST'] = '%s (%s)' % (item.nodeid, when)
    config.logs.begin(when)
    config.capture.resume()
    try:
        call = CallInfo(run, when)
    finally:
        for name, text in config.capture.suspend() + [('log', config.logs.end())]:
            item.add_report_section(when, name, text)
    report = plugins.call('runtest_makereport', item.path, lambda: _report(item, call), True, item=item, call=call)
    plugins.call('runtest_logreport', item.path, report=report)
    config.terminal.report(report)
    if report.failed:
        plugins.call('exception_interact', item.path, node=item, call=call, report=report)
    return report

def run_test(item, following):
    config, session, plugins = item.config, item.session, item.config.pluginmanager
    def phases():
        config.terminal.begin_test(item)
        plugins.call('runtest_logstart', item.path, nodeid=item.nodeid, location=item.location)
        if _phase(item, 'setup', lambda: _set_up(item)).passed:
            config.terminal.show_test(item)
            if not config.option.setup_only:
                _phase(item, 'call', lambda: _call(item))
        after = None if session.shouldfail or session.shouldstop else following
        _phase(item, 'teardown', lambda: tear_down(session, after), nextitem=after)
        plugins.call('runtest_logfinish', item.path, nodeid=item.nodeid, location=item.location)
        return True
    item.is_begun, explaining.current.item = False, item
    with recording(config, item):
        plugins.call('runtest_protocol', item.path, phases, True, item=item, nextitem=following)
    os.environ.pop('PYTEST_CURRENT_TEST', None)
    item.funcargs, item.instance, item.obj, explaining.current.item = {}, None, item.function, None
