# The older ways to set up, as fixtures that nobody has to ask for; and the running of unittest's cases.
#@ -
from .fixtures import add_fixture
from .nodes import UnitTestCase
from .outcomes import Failed, Skipped, XFailed

def _first(holder, names):
    for name in names.split():
        found = getattr(holder, name, None)
        if callable(found) and not hasattr(found, '_pytestfixturefunction'):
            return found

def _call(function, argument):
    """It may take what it is for, or nothing."""
    if function:
        takes = function.__code__.co_argcount - hasattr(function, '__self__') if hasattr(function, '__code__') else 0
        function(argument) if takes else function()

def _around(node, scope, before, after, holder, argument):
    def around(request):
        if scope == 'function' and holder(request) is None:
            yield
            return
        _call(_first(holder(request), before), argument(request))
        yield
        _call(_first(holder(request), after), argument(request))
    if _first(node.obj, before + ' ' + after):
        add_fixture(node, '_xunit_%s_fixture_%s' % (before.split()[-1], node.obj.__name__), around, scope)

def for_module(node):
    module = lambda request: node.obj
    _around(node, 'module', 'setUpModule setup_module', 'tearDownModule teardown_module', module, module)
    _around(node, 'function', 'setup_function', 'teardown_function', lambda request: None if request.instance else node.obj, lambda request: request.function)

def for_class(node):
    kind = node.obj
    if getattr(kind, '__unittest_skip__', False):
        return
    def around_case():
        try:
            kind.setUpClass()
            yield
            kind.tearDownClass()
        finally:
            kind.doClassCleanups()
    if isinstance(node, UnitTestCase):
        add_fixture(node, '_unittest_setUpClass_fixture_' + kind.__name__, around_case, 'class')
    _around(node, 'class', 'setup_class', 'teardown_class', lambda request: kind, lambda request: kind)
    _around(node, 'function', 'setup_method', 'teardown_method', lambda request: request.instance, lambda request: request.node.obj)

class _Result:
    """Takes what a case tells. Its first error is the test's, a second one that of its teardown."""
    failfast = True
    def __init__(self):
        self.errors = []
    def addError(self, case, info):
        self.errors.append(info[1].with_traceback(info[2]))
    addFailure = addError
    def addSubTest(self, case, part, info):
        if info:
            self.addError(case, info)
    def addSkip(self, case, reason):
        self.errors.append(Skipped(reason))
        self.errors[-1].is_of_mark = True
    def addExpectedFailure(self, case, info):
        self.errors.append(XFailed(''))
    def addUnexpectedSuccess(self, case):
        self.errors.append(Failed('Unexpected success', pytrace=False))
    def _ignore(self, *told):
        pass
    startTest = stopTest = addSuccess = addDuration = _ignore

def run_case(item):
    result = _Result()
    item.instance(result=result)
    def raising(error):
        raise error
    for error in result.errors[1:2]:
        item.addfinalizer(lambda error=error: raising(error))
    if result.errors:
        raise result.errors[0]
