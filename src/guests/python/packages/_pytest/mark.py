# Marks, sets of parameters, and what the marks skip, skipif and xfail say about a test.
#@ -
import os
import sys
import warnings
from collections import namedtuple
from .outcomes import fail
from .recwarn import PytestUnknownMarkWarning

BUILT_IN = ('skip', 'skipif', 'xfail', 'parametrize', 'usefixtures', 'filterwarnings', 'tryfirst', 'trylast')

class Mark:
    def __init__(self, name, args, kwargs):
        self.name, self.args, self.kwargs = name, args, kwargs
    def __eq__(self, other):
        return isinstance(other, Mark) and vars(self) == vars(other)
    def __repr__(self):
        return 'Mark(name=%r, args=%r, kwargs=%r)' % (self.name, self.args, self.kwargs)

def _listed(marks):
    return [getattr(each, 'mark', each) for each in (marks if isinstance(marks, (list, tuple)) else [marks])]

def marks_of(thing):
    if isinstance(thing, type):
        return [each for kind in reversed(thing.__mro__) for each in _listed(vars(kind).get('pytestmark', []))]
    return _listed(getattr(thing, 'pytestmark', []))

class MarkDecorator:
    def __init__(self, mark):
        self.mark, self.name, self.args, self.kwargs = mark, mark.name, mark.args, mark.kwargs
    def __repr__(self):
        return 'MarkDecorator(mark=%r)' % self.mark
    def with_args(self, *args, **kwargs):
        return MarkDecorator(Mark(self.name, self.args + args, {**self.kwargs, **kwargs}))
    def __call__(self, *args, **kwargs):
        if len(args) != 1 or kwargs:
            return self.with_args(*args, **kwargs)
        marked = args[0].__func__ if isinstance(args[0], (staticmethod, classmethod)) else args[0]
        if not callable(marked) or getattr(marked, '__name__', '<lambda>') == '<lambda>':
            return self.with_args(*args)
        before = _listed(vars(marked).get('pytestmark', [])) if isinstance(marked, type) else marks_of(marked)
        marked.pytestmark = before + [self.mark]
        return args[0]

class MarkGenerator:
    _config = None
    def __getattr__(self, name):
        if name.startswith('_'):
            raise AttributeError('Marker name must NOT start with underscore')
        config = self._config
        if config and name not in BUILT_IN and name not in [line.split(':')[0].split('(')[0].strip() for line in config.getini('markers')]:
            if config.option.strict_markers:
                fail('%r not found in `markers` configuration option' % name, pytrace=False)
            if name in ('parameterize', 'parametrise', 'parameterise'):
                fail("Unknown '%s' mark, did you mean 'parametrize'?" % name)
            warnings.warn(PytestUnknownMarkWarning('Unknown pytest.mark.%s - is this a typo?  You can register custom marks to avoid this warning - '
                'for details, see https://docs.pytest.org/en/stable/how-to/mark.html' % name), stacklevel=2)
        return MarkDecorator(Mark(name, (), {}))
mark = MarkGenerator()

ParameterSet = namedtuple('ParameterSet', 'values marks id')
def param(*values, marks=(), id=None):
    if id is not None and not isinstance(id, str):
        raise TypeError('Expected id to be a string, got %s: %r' % (type(id), id))
    return ParameterSet(values, _listed(marks), id)

def _reason(item, mark):
    """Why the mark holds, or None where none of its conditions does."""
    conditions = [mark.kwargs['condition']] if 'condition' in mark.kwargs else mark.args
    if not conditions:
        return mark.kwargs.get('reason', '')
    for each in conditions:
        if isinstance(each, str):
            import platform
            if eval(each, {'os': os, 'sys': sys, 'platform': platform, 'config': item.config, **vars(item.module)}):
                return mark.kwargs.get('reason', 'condition: ' + each)
        elif mark.kwargs.get('reason') is None:
            fail('Error evaluating %r: you need to specify reason=STRING when using booleans as conditions.' % mark.name, pytrace=False)
        elif each:
            return mark.kwargs['reason']

def skip_reason(item):
    for each in item.iter_markers('skipif'):
        reason = _reason(item, each)
        if reason is not None:
            return reason
    for each in item.iter_markers('skip'):
        return each.args[0] if each.args else each.kwargs.get('reason', 'unconditional skip')

Expected = namedtuple('Expected', 'reason run strict raises')
def expected_failure(item):
    if item.config.option.runxfail:
        return None
    for each in item.iter_markers('xfail'):
        reason, given = _reason(item, each), each.kwargs
        if reason is not None:
            return Expected(reason, given.get('run', True), given.get('strict', item.config.getini('xfail_strict')), given.get('raises'))
