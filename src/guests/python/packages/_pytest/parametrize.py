# One test function becomes many tests: their parameters, their ids, and the order that spares wide fixtures.
#@ -
import enum
import inspect
import re
from .fixtures import SCOPES, definitions
from .mark import ParameterSet, mark
from .nodes import place_of
from .outcomes import fail

class CallSpec:
    def __init__(self, before=None):
        self.params, self.indices, self.scopes = [dict(getattr(before, name, {})) for name in ('params', 'indices', 'scopes')]
        self.direct, self.ids, self.marks = [list(getattr(before, name, [])) for name in ('direct', 'ids', 'marks')]
    @property
    def id(self):
        return '-'.join(self.ids)
    def getparam(self, name):
        return self.params[name]

def _word_for(value):
    if isinstance(value, bytes):
        value = value.decode('latin-1')
    if isinstance(value, str):
        return ''.join([each if ' ' <= each <= '~' and each != '\\' else ascii(each)[1:-1] for each in value])
    if value is None or isinstance(value, (int, float, complex, enum.Enum)):
        return str(value)
    if isinstance(value, re.Pattern):
        return _word_for(value.pattern)
    name = getattr(value, '__name__', None)
    return name if isinstance(name, str) else None

def _unique(ids):
    taken, counts, result = set(ids), {}, []
    for each in ids:
        name = each
        while ids.count(each) > 1 and name in taken:
            counts[each] = counts.get(each, -1) + 1
            name = '%s%s%d' % (each, '_' if each[-1:].isdigit() else '', counts[each])
        taken.add(name)
        result.append(name)
    return result

def names_in(argnames):
    return [each.strip() for each in argnames.split(',') if each.strip()] if isinstance(argnames, str) else list(argnames)

def directly_given(item):
    names = []
    for each in item.iter_markers('parametrize'):
        indirect = each.kwargs.get('indirect', False)
        if indirect is not True:
            names += [name for name in names_in(each.args[0] if each.args else each.kwargs['argnames']) if name not in (indirect or ())]
    return names

class Metafunc:
    def __init__(self, item):
        self.definition, self.config, self.function, self.fixturenames = item, item.config, item.function, item.fixturenames
        self.module, self.cls, self.calls = item.module, item.cls, []
    def _refuse(self, why):
        fail('In %s: %s' % (self.function.__name__, why), pytrace=False)
    def _id(self, ids, names, each, index):
        if each.id is not None:
            return _word_for(each.id)
        if isinstance(ids, list) and index < len(ids) and ids[index] is not None:
            return _word_for(ids[index])
        words = []
        for name, value in zip(names, each.values):
            given = ids(value) if callable(ids) else None
            word = None if given is None else _word_for(given)
            if word is None:
                word = self.config.pluginmanager.call('make_parametrize_id', first=True, config=self.config, val=value, argname=name) or _word_for(value)
            words.append(name + str(index) if word is None else word)
        return '-'.join(words)
    def _sets(self, argnames, argvalues):
        names = names_in(argnames)
        is_single = isinstance(argnames, str) and len(names) == 1
        sets = [each if isinstance(each, ParameterSet) else ParameterSet((each,) if is_single else each, [], None) for each in argvalues]
        for each in sets:
            if len(each.values) != len(names):
                fail('%s: in "parametrize" the number of names (%d):\n  %s\nmust be equal to the number of values (%d):\n  %s'
                    % (self.definition.nodeid, len(names), names if isinstance(argnames, str) else argnames, len(each.values), each.values), pytrace=False)
        return sets
    def _check(self, names):
        for name in names:
            if name == 'request':
                fail("'request' is a reserved name and cannot be used in @pytest.mark.parametrize", pytrace=False)
            if name not in self.fixturenames:
                has_default = name in inspect.signature(self.function).parameters
                self._refuse(("function already takes an argument '%s' with a default value" if has_default else "function uses no argument '%s'") % name)
            if self.calls and name in self.calls[0].params:
                raise ValueError('duplicate parametrization of %r' % name)
    def _for_none(self, names):
        file, line = place_of(self.function)
        reason, how = 'got empty parameter set %r, function %s at %s:%d' % (names, self.function.__name__, file, line - 1), self.config.getini('empty_parameter_set_mark')
        if how == 'fail_at_collect':
            fail("Empty parameter set in '%s' at line %d" % (self.function.__name__, line), pytrace=False)
        return ParameterSet([object()] * len(names), [(mark.xfail(reason=reason, run=False) if how == 'xfail' else mark.skip(reason=reason)).mark], None)
    def parametrize(self, argnames, argvalues, indirect=False, ids=None, scope=None):
        names, sets = names_in(argnames), self._sets(argnames, argvalues)
        self._check(names)
        if ids is not None and not callable(ids):
            if hasattr(ids, '__len__') and len(ids) not in (0, len(sets)):
                self._refuse('%d parameter sets specified, with different number of ids: %d' % (len(sets), len(ids)))
            ids = [each for _, each in zip(sets, ids)]
        sets = sets or [self._for_none(names)]
        direct = [] if indirect is True else [name for name in names if name not in (indirect or ())]
        if scope is None:
            found = [] if direct else [each.scope for name in names for each in definitions(self.definition, name)[-1:]]
            scope = max(found, key=SCOPES.index, default='function')
        words, calls = _unique([self._id(ids, names, each, index) for index, each in enumerate(sets)]), []
        for before in self.calls or [None]:
            for index, each in enumerate(sets):
                call = CallSpec(before)
                for name, value in zip(names, each.values):
                    call.params[name], call.indices[name], call.scopes[name] = value, index, scope
                call.direct += direct
                call.marks += each.marks
                call.ids.append(words[index])
                calls.append(call)
        self.calls = calls
    def by_fixtures(self):
        marked = [name for each in self.definition.iter_markers('parametrize') for name in names_in(each.args[0] if each.args else each.kwargs['argnames'])]
        for name in self.fixturenames:
            for each in [] if name in marked or self.calls and name in self.calls[0].params else reversed(definitions(self.definition, name)):
                if each.params is not None:
                    self.parametrize(name, each.params, True, each.ids, each.scope)
                if each.params is not None or name not in each.argnames:
                    break

def _shared(item, scope):
    spec = getattr(item, 'callspec', None)
    where = {'session': None, 'package': item.path.parent, 'module': item.path, 'class': (item.path, item.cls)}[scope] if spec else None
    return [(name, index, where) for name, index in spec.indices.items() if spec.scopes[name] == scope] if spec else []

def grouped(items, scopes=SCOPES[:-1]):
    """Tests that share a parameter of a wide fixture move up to the first of them."""
    if not scopes or len(items) < 3:
        return items
    keys = {item: _shared(item, scopes[0]) for item in items}
    waiting, settled, run, result = list(items), set(), [], []
    while waiting:
        fresh = [key for key in keys[waiting[0]] if key not in settled]
        if fresh:
            settled.add(fresh[-1])
            waiting.sort(key=lambda item: fresh[-1] not in keys[item])
            result, run = result + grouped(run, scopes[1:]), []
        else:
            run.append(waiting.pop(0))
    return result + grouped(run, scopes[1:])
