# Fixtures: how they are declared, which of them a test sees, and how long a value lives.
#@ -
import functools
import inspect
import sys
from types import FunctionType, SimpleNamespace
from .nodes import Class, Module, Package, place_of, unwrapped
from .outcomes import Outcome, fail

SCOPES = ('session', 'package', 'module', 'class', 'function')
NO_PARAM = object()

def fixture(fixture_function=None, *, scope='function', params=None, autouse=False, ids=None, name=None):
    def declared(function):
        if isinstance(function, type):
            raise ValueError('class fixtures not supported (maybe in the future)')
        if hasattr(function, '_pytestfixturefunction'):
            raise ValueError('@pytest.fixture is being applied more than once to the same function %r' % function.__name__)
        own = name or function.__name__
        if own == 'request':
            fail("'request' is a reserved word for fixtures, use another name:\n  %s:%d" % place_of(function), pytrace=False)
        @functools.wraps(function)
        def refusing(*args, **kwargs):
            fail('Fixture "%s" called directly. Fixtures are not meant to be called directly,\nbut are created automatically when test functions request them as parameters.\n'
                'See https://docs.pytest.org/en/stable/explanation/fixtures.html for more information about fixtures, and\n'
                'https://docs.pytest.org/en/stable/deprecations.html#calling-fixtures-directly about how to update your code.' % own, pytrace=False)
        refusing._pytestfixturefunction = SimpleNamespace(function=function, name=own, scope=scope, params=None if params is None else list(params), autouse=autouse, ids=ids)
        return refusing
    return declared(fixture_function) if fixture_function else declared
yield_fixture = fixture

def argument_names(function, is_method):
    """Those that fixtures have to fill: without defaults, and not given by mock.patch."""
    names = [each.name for each in inspect.signature(function).parameters.values() if each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY) and each.default is each.empty]
    default = getattr(sys.modules.get('unittest.mock'), 'DEFAULT', None)
    mocks = [each for each in getattr(function, 'patchings', ()) if not getattr(each, 'attribute_name', None) and each.new is default]
    return tuple(names[is_method + len(mocks):])

class FixtureDef:
    def __init__(self, node, name, function, scope='function', params=None, ids=None, is_method=False):
        scope = scope(fixture_name=name, config=node.config) if callable(scope) else scope
        if scope not in SCOPES:
            fail("Fixture '%s' from %s got an unexpected scope value '%s'" % (function.__name__, node.nodeid, scope), pytrace=False)
        self.node, self.argname, self.func, self.scope, self.params, self.ids, self.is_method = node, name, function, scope, params, ids, is_method
        self.argnames, self.finalizers, self.made = argument_names(function, is_method), [], None
    def finish(self):
        try:
            run_all(self.finalizers)
        finally:
            if self.made:
                self.node.config.terminal.show_fixture('TEARDOWN', self, self.made.param)
            self.made = None

def run_all(finalizers):
    """The latest first, and each even if another fails."""
    errors = []
    while finalizers:
        try:
            finalizers.pop()()
        except (Exception, Outcome) as error:
            errors.append(error)
    if errors:
        raise errors[0] if len(errors) == 1 else BaseExceptionGroup('errors during test teardown', errors[::-1])

def add_fixture(node, name, function, scope, autouse=True, **more):
    node.fixtures.setdefault(name, []).append(FixtureDef(node, name, function, scope, **more))
    if autouse:
        node.autouse.append(name)

def find_fixtures(node, holder):
    is_class = isinstance(holder, type)
    is_object = not is_class and not inspect.ismodule(holder)
    for attribute in dir(holder):
        found = getattr(type(holder) if is_object else holder, attribute, None)
        declared = vars(found).get('_pytestfixturefunction') if type(found) is FunctionType else None
        if declared:
            function = declared.function.__get__(holder) if is_object else declared.function
            is_method = is_class and not isinstance(inspect.getattr_static(holder, attribute), staticmethod)
            name = attribute if declared.name == declared.function.__name__ else declared.name
            add_fixture(node, name, function, declared.scope, declared.autouse, params=declared.params, ids=declared.ids, is_method=is_method)

def definitions(item, name):
    return [each for node in item.listchain() for each in node.fixtures.get(name, ())]

def needed_by(item, given):
    """All fixtures that a test needs, in the order of their setting up. `given` are names that parametrize fills."""
    names = item.config.getini('usefixtures') + [name for node in item.listchain() for name in node.autouse]
    names = list(dict.fromkeys(names + [name for each in item.iter_markers('usefixtures') for name in each.args] + list(item.argnames)))
    widths = {}
    for name in names:
        found = [] if name in given else definitions(item, name)
        widths[name] = SCOPES.index(found[-1].scope if found else 'function')
        for each in reversed(found):
            names += [other for other in each.argnames if other not in names]
            if name not in each.argnames:
                break
    return sorted(names, key=widths.get)

class FixtureLookupError(LookupError):
    def __init__(self, argname, request):
        self.argname, self.item, self.askers = argname, request._item, request._askers()

def _is_same(one, other):
    try:
        return one is other or bool(one == other)
    except (ValueError, RuntimeError):
        return False

class FixtureRequest:
    def __init__(self, item, parent=None, definition=None):
        self._item, self._parent, self._definition = item, parent, definition
        self.config, self.session, self.path = item.config, item.session, item.path
        self.scope, self.fixturename = (definition.scope, definition.argname) if definition else ('function', None)
        # The definitions that are in use for this test, by name.
        self._active = parent._active if parent else {}
    def __repr__(self):
        return '<SubRequest %r for %r>' % (self.fixturename, self._item) if self._parent else '<FixtureRequest for %r>' % self._item
    def _askers(self):
        return self._parent._askers() + [self._definition] if self._parent else []
    def _of_item(self, name, widest):
        if SCOPES.index(self.scope) < SCOPES.index(widest):
            raise AttributeError('%s not available in %s-scoped context' % (name, self.scope))
        return getattr(self._item, name)
    function = property(lambda self: self._of_item('function', 'function'))
    cls = property(lambda self: self._of_item('cls', 'class'))
    module = property(lambda self: self._of_item('module', 'module'))
    instance = property(lambda self: self._item.instance if self.scope == 'function' else None)
    keywords = property(lambda self: self.node.keywords)
    fspath = property(lambda self: self._item.fspath)
    fixturenames = property(lambda self: list(dict.fromkeys(self._item.fixturenames + list(self._active))))
    @property
    def node(self):
        item = self._item
        if self.scope == 'package':
            return self._definition.node if isinstance(self._definition.node, Package) else item.session
        return {'session': item.session, 'module': item.getparent(Module), 'class': item.getparent(Class) or item}.get(self.scope, item)
    def addfinalizer(self, finalizer):
        self._definition.finalizers.append(finalizer) if self._definition else self._item.addfinalizer(finalizer)
    def applymarker(self, marker):
        self.node.add_marker(marker)
    def getfixturevalue(self, argname):
        if argname == 'request':
            return self
        spec = getattr(self._item, 'callspec', None)
        if spec and argname in spec.direct:
            self._check_scope(argname, spec.scopes[argname], None)
            return spec.params[argname]
        definition = self._active.get(argname)
        if definition is None or definition.made is None:
            # A fixture that asks for its own name means the one that it overrides.
            found = [each for each in definitions(self._item, argname) if each not in self._askers()]
            if not found:
                raise FixtureLookupError(argname, self)
            definition = found[-1]
            inner = SubRequest(self._item, self, definition)
            if spec and argname in spec.params:
                inner.param, inner.param_index, inner.scope = spec.params[argname], spec.indices[argname], spec.scopes[argname]
            elif definition.params is not None:
                fail('The requested fixture has no parameter defined for test:\n    %s' % self._item.nodeid, pytrace=False)
            self._check_scope(argname, inner.scope, definition)
            inner._make()
            self._active[argname] = definition
        else:
            self._check_scope(argname, spec.scopes.get(argname, definition.scope) if spec else definition.scope, definition)
        if definition.made.error is not None:
            raise definition.made.error.with_traceback(definition.made.trace)
        return definition.made.value
    def _check_scope(self, name, scope, definition):
        if SCOPES.index(scope) <= SCOPES.index(self.scope):
            return
        def line(each):
            from .source import short_path
            file, number = place_of(each.func)
            return '%s:%d:  def %s%s' % (short_path(file, self.config.rootpath), number, each.func.__name__, inspect.signature(each.func))
        fail('ScopeMismatch: You tried to access the %s scoped fixture %s with a %s scoped request object. Requesting fixture stack:\n%s\nRequested fixture:\n%s'
            % (scope, name, self.scope, '\n'.join([line(each) for each in self._askers()]), line(definition) if definition else name), pytrace=False)

class SubRequest(FixtureRequest):
    def _make(self):
        definition, param = self._definition, getattr(self, 'param', NO_PARAM)
        arguments = {name: self.getfixturevalue(name) for name in definition.argnames}
        if definition.made:
            if _is_same(definition.made.param, param):
                return
            definition.finish()
        # It ends before those that it stands on.
        for name in definition.argnames:
            if name in self._active:
                self._active[name].finalizers.append(definition.finish)
        made = SimpleNamespace(param=param, value=None, error=None)
        try:
            made.value = self._call(definition.func.__get__(self._item.instance) if definition.is_method else definition.func, arguments)
        except (Exception, Outcome) as error:
            made.error, made.trace = error, error.__traceback__
        definition.made = made
        self.config.terminal.show_fixture('SETUP', definition, param)
        self.node.addfinalizer(definition.finish)
    def _call(self, function, arguments):
        awaiting = getattr(self._item, 'awaiting', None) or getattr(function, '_awaiting', None)
        if awaiting and inspect.iscoroutinefunction(function):
            return awaiting(function(**arguments))
        if awaiting and inspect.isasyncgenfunction(function):
            steps = function(**arguments)
            step = lambda: awaiting(_next_of(steps))
        elif inspect.isgeneratorfunction(function):
            steps = function(**arguments)
            step = lambda: next(steps, NO_PARAM)
        else:
            return function(**arguments)
        value = step()
        if value is NO_PARAM:
            raise ValueError('%s did not yield a value' % self.fixturename)
        def end():
            if step() is not NO_PARAM:
                source = ''.join(['    ' + line for line in inspect.getsourcelines(unwrapped(function))[0]])
                fail("fixture function has more than one 'yield':\n\n%s%s:%d" % (source, *place_of(function)), pytrace=False)
        self.addfinalizer(end)
        return value

async def _next_of(steps):
    try:
        return await steps.__anext__()
    except StopAsyncIteration:
        return NO_PARAM
