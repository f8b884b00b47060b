# Our own unittest.mock, with the interface of CPython's.
#@ -
import sys
import functools

class _Sentinel:
    def __init__(self, name):
        self.name = name
    def __repr__(self):
        return 'sentinel.' + self.name
class _Sentinels:
    def __getattr__(self, name):
        made = _Sentinel(name)
        setattr(self, name, made)
        return made
sentinel = _Sentinels()
DEFAULT = sentinel.DEFAULT
_missing = sentinel.MISSING
FILTER_DIR = True

class _ANY:
    def __eq__(self, other):
        return True
    def __ne__(self, other):
        return False
    def __repr__(self):
        return '<ANY>'
ANY = _ANY()

class InvalidSpecError(Exception):
    pass

def _arguments(args, kwargs):
    return ', '.join([repr(each) for each in args] + ['%s=%r' % pair for pair in kwargs.items()])

class _Call(tuple):
    def __new__(cls, value=(), name='', parent=None, two=False, from_kall=True):
        args, kwargs = (), {}
        for each in value:
            if isinstance(each, str):
                name = each
            elif isinstance(each, tuple):
                args = each
            else:
                kwargs = each
        return tuple.__new__(cls, (args, kwargs) if two else (name, args, kwargs))
    def __init__(self, value=(), name=None, parent=None, two=False, from_kall=True):
        self._mock_name, self._mock_parent, self._mock_from_kall = name, parent, from_kall
    def _parts(self):
        return ('', *self) if len(self) == 2 else tuple(self)
    def __eq__(self, other):
        if other is ANY:
            return True
        if not isinstance(other, tuple) or len(other) > 3:
            return False
        name, args, kwargs = self._parts()
        theirs = other._parts() if isinstance(other, _Call) else _Call(other)._parts()
        if name and theirs[0] and name != theirs[0]:
            return False
        return (theirs[1], theirs[2]) == (args, kwargs)
    def __ne__(self, other):
        return not self == other
    __hash__ = None
    def __call__(self, *args, **kwargs):
        if self._mock_name is None:
            return _Call(('', args, kwargs), name='()')
        return _Call((self._mock_name, args, kwargs), name=self._mock_name + '()', parent=self)
    def __getattr__(self, name):
        if name.startswith('__') and name.endswith('__'):
            raise AttributeError(name)
        return _Call(name=name if self._mock_name is None else '%s.%s' % (self._mock_name, name), parent=self, from_kall=False)
    @property
    def args(self):
        return self[-2]
    @property
    def kwargs(self):
        return self[-1]
    def call_list(self):
        found, each = [], self
        while each is not None:
            if each._mock_from_kall:
                found.append(each)
            each = each._mock_parent
        return _CallList(reversed(found))
    def __repr__(self):
        if not self._mock_from_kall:
            name = self._mock_name or 'call'
            return name if name.startswith('call') else 'call.%s' % name
        name, args, kwargs = self._parts()
        name = 'call' if not name else 'call' + name if name.startswith('()') else 'call.' + name
        return '%s(%s)' % (name, _arguments(args, kwargs))
call = _Call(from_kall=False)

class _CallList(list):
    def __contains__(self, value):
        if not isinstance(value, list):
            return list.__contains__(self, value)
        for i in range(len(self) - len(value) + 1):
            if self[i:i + len(value)] == value:
                return True
        return False
    def __repr__(self):
        import pprint
        return pprint.pformat(list(self))

_OWN = ('return_value', 'side_effect', 'called', 'call_count', 'call_args', 'call_args_list', 'mock_calls', 'method_calls', 'await_count', 'await_args', 'await_args_list')
_UNSAFE = ('assert', 'assret', 'asert', 'aseert', 'assrt')

class NonCallableMock:
    def __new__(cls, *args, **kw):
        # Each has a class of its own, for the special methods that are set on it.
        own = type(cls.__name__, (cls,), {'__doc__': cls.__doc__, '__module__': cls.__module__})
        return object.__new__(own)
    def __init__(self, spec=None, wraps=None, name=None, spec_set=None, parent=None, _spec_state=None, _new_name='', _new_parent=None, _spec_as_instance=False, _eat_self=None, unsafe=False, **kwargs):
        own = self.__dict__
        own['_mock_parent'], own['_mock_name'], own['_mock_new_name'], own['_mock_new_parent'] = parent, name, _new_name, parent if _new_parent is None else _new_parent
        own['_mock_children'], own['_mock_wraps'], own['_mock_unsafe'], own['_mock_sealed'] = {}, wraps, unsafe, False
        spec = spec_set if spec_set is not None else spec
        own['_mock_set'] = spec_set is not None
        own['_mock_methods'], own['_spec_class'] = None, None
        if spec is not None:
            own['_mock_methods'] = spec if isinstance(spec, (list, tuple)) else dir(spec)
            if not isinstance(spec, (list, tuple)):
                own['_spec_class'] = spec if isinstance(spec, type) else type(spec)
        own['_mock_return_value'], own['_mock_side_effect'] = DEFAULT, None
        self._clear()
        self.configure_mock(**kwargs)
    def _clear(self):
        own = self.__dict__
        own['called'], own['call_count'], own['call_args'] = False, 0, None
        own['call_args_list'], own['mock_calls'], own['method_calls'] = _CallList(), _CallList(), _CallList()
    @property
    def __class__(self):
        return type(self) if self._spec_class is None else self._spec_class
    def attach_mock(self, mock, attribute):
        own = mock.__dict__
        own['_mock_parent'], own['_mock_new_parent'], own['_mock_name'], own['_mock_new_name'] = None, None, '', None
        setattr(self, attribute, mock)
    def mock_add_spec(self, spec, spec_set=False):
        self.__dict__['_mock_methods'] = spec if isinstance(spec, list) else dir(spec)
    def _get_return_value(self):
        if self._mock_return_value is DEFAULT:
            self.__dict__['_mock_return_value'] = self._get_child_mock(_new_parent=self, _new_name='()')
        return self._mock_return_value
    def _set_return_value(self, value):
        self.__dict__['_mock_return_value'] = value
        self._adopt(value, None, '()')
    return_value = property(_get_return_value, _set_return_value)
    def _get_side_effect(self):
        return self._mock_side_effect
    def _set_side_effect(self, value):
        if value is not None and not callable(value) and not isinstance(value, BaseException) and hasattr(value, '__iter__'):
            value = iter(value)
        self.__dict__['_mock_side_effect'] = value
    side_effect = property(_get_side_effect, _set_side_effect)
    def reset_mock(self, visited=None, *, return_value=False, side_effect=False):
        self._clear()
        if return_value:
            self.__dict__['_mock_return_value'] = DEFAULT
        if side_effect:
            self.__dict__['_mock_side_effect'] = None
        for child in list(self._mock_children.values()):
            if isinstance(child, NonCallableMock):
                child.reset_mock(return_value=return_value, side_effect=side_effect)
        if isinstance(self._mock_return_value, NonCallableMock) and self._mock_return_value is not self:
            self._mock_return_value.reset_mock()
    def configure_mock(self, /, **kwargs):
        for name, value in sorted(kwargs.items(), key=lambda pair: pair[0].count('.')):
            *path, last = name.split('.')
            target = self
            for each in path:
                target = getattr(target, each)
            setattr(target, last, value)
    def _get_child_mock(self, /, **kw):
        kind = type(self).__mro__[1]
        if issubclass(kind, NonCallableMagicMock):
            kind = MagicMock
        elif issubclass(kind, NonCallableMock) and not issubclass(kind, CallableMixin):
            kind = Mock
        return kind(**kw)
    def __getattr__(self, name):
        if name in ('_mock_methods', '_mock_children', '_mock_unsafe'):
            raise AttributeError(name)
        if self._mock_methods is not None:
            if name not in self._mock_methods or name in ('__len__',) and False:
                raise AttributeError('Mock object has no attribute %r' % name)
        elif name.startswith('__') and name.endswith('__'):
            raise AttributeError(name)
        if not self._mock_unsafe and (self._mock_methods is None or name not in self._mock_methods) and name.startswith(_UNSAFE):
            raise AttributeError("%r is not a valid assertion. Use a spec for the mock if %r is meant to be an attribute." % (name, name))
        found = self._mock_children.get(name)
        if found is _missing:
            raise AttributeError(name)
        if found is None:
            if self._mock_sealed:
                raise AttributeError('%s.%s' % (self._path(), name))
            wraps = None if self._mock_wraps is None else getattr(self._mock_wraps, name)
            found = self._get_child_mock(parent=self, name=name, wraps=wraps, _new_name=name, _new_parent=self)
            self._mock_children[name] = found
        return found
    def _adopt(self, value, name, new_name):
        if isinstance(value, NonCallableMock) and not value._mock_name and value._mock_parent is None and value._mock_new_parent is None:
            above = self
            while above is not None:
                if above is value:
                    return
                above = above._mock_new_parent
            value.__dict__['_mock_new_parent'], value.__dict__['_mock_new_name'] = self, new_name
            if name:
                value.__dict__['_mock_parent'], value.__dict__['_mock_name'] = self, name
    def __setattr__(self, name, value):
        if name in ('return_value', 'side_effect'):
            return object.__setattr__(self, name, value)
        if name in _OWN:
            self.__dict__[name] = value
            return
        if self._mock_set and self._mock_methods is not None and name not in self._mock_methods:
            raise AttributeError("Mock object has no attribute '%s'" % name)
        if name.startswith('__') and name.endswith('__') and name not in ('__class__', '__dict__'):
            if callable(value) and not isinstance(value, NonCallableMock):
                setattr(type(self), name, value if name == '__class__' else value)
            else:
                self._adopt(value, None, name)
                setattr(type(self), name, _Special(value))
            self._mock_children[name] = value
            return
        if isinstance(value, PropertyMock):
            setattr(type(self), name, value)
            return
        self._adopt(value, name, name)
        self._mock_children[name] = value
        self.__dict__[name] = value
    def __delattr__(self, name):
        self.__dict__.pop(name, None)
        self._mock_children[name] = _missing
    def _path(self):
        parts, each, dot = [], self, ''
        while each is not None:
            name = each._mock_new_name
            if name:
                parts.append(name + dot)
                dot = '' if name == '()' else '.'
            if each._mock_new_parent is None:
                break
            each = each._mock_new_parent
        return (each._mock_name or 'mock') + (dot if parts else '') + ''.join(reversed(parts))
    def _extract_mock_name(self):
        return self._path()
    def __repr__(self):
        name = self._path()
        words = '' if name in ('mock', 'mock.') else ' name=%r' % name
        spec = '' if self._spec_class is None else (' spec_set=%r' if self._mock_set else ' spec=%r') % self._spec_class.__name__
        return "<%s%s%s id='%s'>" % (type(self).__name__, words, spec, id(self))
    def __dir__(self):
        own = self._mock_methods or dir(type(self))
        return sorted(set(list(own) + list(self.__dict__) + [name for name, each in self._mock_children.items() if each is not _missing]))

    def _says(self, args, kwargs):
        return '%s(%s)' % (self._mock_name or 'mock', _arguments(args, kwargs))
    def _history(self):
        return '\n%s: %s.' % ('Calls', _safe(self.mock_calls)) if self.mock_calls else ''
    def assert_called(self):
        if self.call_count == 0:
            raise AssertionError("Expected '%s' to have been called." % (self._mock_name or 'mock'))
    def assert_not_called(self):
        if self.call_count:
            raise AssertionError("Expected '%s' to not have been called. Called %s times.%s" % (self._mock_name or 'mock', self.call_count, self._history()))
    def assert_called_once(self):
        if self.call_count != 1:
            raise AssertionError("Expected '%s' to have been called once. Called %s times.%s" % (self._mock_name or 'mock', self.call_count, self._history()))
    def assert_called_with(self, /, *args, **kwargs):
        if self.call_args is None:
            raise AssertionError('expected call not found.\nExpected: %s\n%s' % (self._says(args, kwargs), '  Actual: not called.' if sys.version_info >= (3, 12) else 'Actual: not called.'))
        if self.call_args != _Call((args, kwargs), two=True):
            pad = '  ' if sys.version_info >= (3, 12) else ''
            raise AssertionError('expected call not found.\nExpected: %s\n%sActual: %s' % (self._says(args, kwargs), pad, self._says(*self.call_args)))
    def assert_called_once_with(self, /, *args, **kwargs):
        if self.call_count != 1:
            raise AssertionError("Expected '%s' to be called once. Called %s times.%s" % (self._mock_name or 'mock', self.call_count, self._history()))
        return self.assert_called_with(*args, **kwargs)
    def assert_has_calls(self, calls, any_order=False):
        expected = list(calls)
        if not any_order:
            if expected not in self.mock_calls:
                raise AssertionError('Calls not found.\nExpected: %s\n%sActual: %s' % (_safe(_CallList(expected)), '  ' if sys.version_info >= (3, 12) else '', _safe(self.mock_calls)))
            return
        left, missing = list(self.mock_calls), []
        for each in expected:
            if each in left:
                left.remove(each)
            else:
                missing.append(each)
        if missing:
            raise AssertionError('%r does not contain all of %r in its call list, found %r instead' % (self._mock_name or 'mock', tuple(missing), left))
    def assert_any_call(self, /, *args, **kwargs):
        if _Call((args, kwargs), two=True) not in self.call_args_list:
            raise AssertionError('%s call not found' % self._says(args, kwargs))
def _safe(calls):
    return repr(calls)

class _Special:
    """A special method that stands on the class of one mock."""
    def __init__(self, value):
        self._value = value
    def __get__(self, instance, owner=None):
        return self._value

class CallableMixin:
    def __call__(self, /, *args, **kwargs):
        self._record(args, kwargs)
        return self._answer(args, kwargs)
    def _record(self, args, kwargs):
        own = self.__dict__
        own['called'] = True
        own['call_count'] += 1
        one = _Call((args, kwargs), two=True)
        own['call_args'] = one
        self.call_args_list.append(one)
        self.mock_calls.append(_Call(('', args, kwargs)))
        name, each, method = self._mock_new_name, self._mock_new_parent, self._mock_name is not None
        parent = self._mock_parent
        path = self._mock_name
        while parent is not None:
            parent.method_calls.append(_Call((path, args, kwargs)))
            path = '%s.%s' % (parent._mock_name, path) if parent._mock_name else path
            parent = parent._mock_parent
        while each is not None and name:
            each.mock_calls.append(_Call((name, args, kwargs)))
            if each._mock_new_name:
                name = each._mock_new_name + ('' if name.startswith('()') else '.') + name
            each = each._mock_new_parent
    def _answer(self, args, kwargs):
        effect = self._mock_side_effect
        if effect is not None:
            if isinstance(effect, BaseException) or isinstance(effect, type) and issubclass(effect, BaseException):
                raise effect
            if not callable(effect):
                value = next(effect)
                if isinstance(value, BaseException) or isinstance(value, type) and issubclass(value, BaseException):
                    raise value
                return self.return_value if value is DEFAULT else value
            value = effect(*args, **kwargs)
            if value is not DEFAULT:
                return value
        if self._mock_return_value is not DEFAULT or self._mock_wraps is None:
            return self.return_value
        return self._mock_wraps(*args, **kwargs)

class Mock(CallableMixin, NonCallableMock):
    pass

_RETURNS = {'__hash__': lambda self: object.__hash__(self), '__str__': lambda self: object.__str__(self), '__sizeof__': lambda self: 48, '__int__': 1, '__contains__': False, '__len__': 0, '__exit__': False, '__complex__': 1j, '__float__': 1.0, '__bool__': True, '__index__': 1}
_MAGIC = ['__lt__', '__gt__', '__le__', '__ge__', '__int__', '__contains__', '__len__', '__enter__', '__exit__', '__complex__', '__float__', '__bool__', '__index__', '__getitem__', '__setitem__', '__delitem__', '__iter__', '__neg__', '__pos__', '__invert__', '__aenter__', '__aexit__']
for _name in 'add sub mul matmul truediv floordiv mod lshift rshift and xor or pow'.split():
    _MAGIC += ['__%s__' % _name, '__r%s__' % _name, '__i%s__' % _name]

class _Magic:
    def __init__(self, name):
        self.name = name
    def __get__(self, instance, owner=None):
        if instance is None:
            return self
        name = self.name
        found = instance._mock_children.get(name)
        if found is None:
            if instance._mock_methods is not None and name not in instance._mock_methods:
                raise AttributeError(name)
            kind = AsyncMock if name in ('__aenter__', '__aexit__') else MagicMock
            found = kind(name=name, parent=instance, _new_name=name, _new_parent=instance)
            if name in ('__lt__', '__gt__', '__le__', '__ge__'):
                found.return_value = NotImplemented
            elif name == '__iter__':
                found.side_effect = lambda: iter([]) if found._mock_return_value is DEFAULT else iter(found._mock_return_value)
            elif name in _RETURNS:
                found.return_value = _RETURNS[name]
            elif name == '__aexit__':
                found.return_value = False
            instance._mock_children[name] = found
        return found

class NonCallableMagicMock(NonCallableMock):
    pass
class MagicMock(CallableMixin, NonCallableMagicMock):
    pass
for _name in _MAGIC:
    setattr(NonCallableMagicMock, _name, _Magic(_name))

class AsyncMock(MagicMock):
    def __init__(self, *args, **kw):
        super().__init__(*args, **kw)
        own = self.__dict__
        own['await_count'], own['await_args'], own['await_args_list'] = 0, None, _CallList()
    async def _awaited(self, args, kwargs):
        own = self.__dict__
        own['await_count'] += 1
        own['await_args'] = _Call((args, kwargs), two=True)
        self.await_args_list.append(own['await_args'])
        effect = self._mock_side_effect
        if effect is not None and not callable(effect) and not isinstance(effect, BaseException):
            try:
                value = next(effect)
            except StopIteration:
                raise StopAsyncIteration
            if isinstance(value, BaseException):
                raise value
            return value
        value = self._answer(args, kwargs)
        return await value if hasattr(value, '__await__') and not isinstance(value, NonCallableMock) else value
    def __call__(self, /, *args, **kwargs):
        self._record(args, kwargs)
        return self._awaited(args, kwargs)
    def _get_child_mock(self, /, **kw):
        return MagicMock(**kw) if kw.get('_new_name') == '()' else AsyncMock(**kw)
    def assert_awaited(self):
        if self.await_count == 0:
            raise AssertionError('Expected %s to have been awaited.' % (self._mock_name or 'mock'))
    def assert_awaited_once(self):
        if self.await_count != 1:
            raise AssertionError('Expected %s to have been awaited once. Awaited %s times.' % (self._mock_name or 'mock', self.await_count))
    def assert_awaited_with(self, /, *args, **kwargs):
        if self.await_args is None:
            raise AssertionError('Expected await: %s\nNot awaited' % self._says(args, kwargs))
        if self.await_args != _Call((args, kwargs), two=True):
            raise AssertionError('expected await not found.\nExpected: %s\n  Actual: %s' % (self._says(args, kwargs), self._says(*self.await_args)))
    def assert_awaited_once_with(self, /, *args, **kwargs):
        self.assert_awaited_once()
        self.assert_awaited_with(*args, **kwargs)
    def assert_not_awaited(self):
        if self.await_count:
            raise AssertionError('Expected %s to not have been awaited. Awaited %s times.' % (self._mock_name or 'mock', self.await_count))

class PropertyMock(Mock):
    def __get__(self, obj, obj_type=None):
        return self()
    def __set__(self, obj, value):
        self(value)

def seal(mock):
    mock.__dict__['_mock_sealed'] = True
    for child in mock._mock_children.values():
        if isinstance(child, NonCallableMock) and child._mock_new_parent is mock:
            seal(child)

def create_autospec(spec, spec_set=False, instance=False, _parent=None, _name=None, *, unsafe=False, **kwargs):
    import inspect
    if inspect.isfunction(spec):
        signature = inspect.signature(spec)
        mock = MagicMock(name=_name or spec.__name__, **kwargs)
        def checked(*args, **kw):
            signature.bind(*args, **kw)
            return mock(*args, **kw)
        functools.update_wrapper(checked, spec)
        checked.mock = mock
        for name in dir(NonCallableMock):
            if name.startswith('assert_') or name == 'reset_mock':
                setattr(checked, name, getattr(mock, name))
        return mock if kwargs.get('_plain') else _CheckedFunction(mock, signature, spec)
    mock = MagicMock(spec=None if spec_set else spec, spec_set=spec if spec_set else None, name=_name, **kwargs)
    if isinstance(spec, type) and not instance:
        mock.return_value = create_autospec(spec, spec_set, instance=True, _name='()')
    for name in dir(spec):
        if name.startswith('__'):
            continue
        each = getattr(spec, name)
        if inspect.isfunction(each):
            signature = inspect.signature(each)
            parameters = list(signature.parameters.values())
            if isinstance(spec, type) and instance:
                signature = signature.replace(parameters=parameters[1:])
            child = getattr(mock, name)
            mock._mock_children[name] = mock.__dict__[name] = _Checked(child, signature, each)
    return mock
class _Checked:
    def __init__(self, mock, signature, spec):
        self.__dict__.update(mock=mock, _signature=signature, __name__=spec.__name__)
    def __call__(self, *args, **kwargs):
        self._signature.bind(*args, **kwargs)
        return self.mock(*args, **kwargs)
    def __getattr__(self, name):
        return getattr(self.mock, name)
    def __setattr__(self, name, value):
        setattr(self.mock, name, value)
    def __repr__(self):
        return '<function %s at 0x%x>' % (self.__name__, id(self))
class _CheckedFunction(_Checked):
    # Put into a class it is a method, as the function was.
    def __get__(self, instance, owner=None):
        return self if instance is None else _Bound(self, instance)
class _Bound:
    def __init__(self, function, instance):
        self.__func__, self.__self__ = function, instance
    def __call__(self, *args, **kwargs):
        return self.__func__(self.__self__, *args, **kwargs)
    def __getattr__(self, name):
        return getattr(self.__func__, name)

def _place(target):
    try:
        where, name = target.rsplit('.', 1)
    except (TypeError, ValueError, AttributeError):
        raise TypeError('Need a valid target to patch. You supplied: %r' % (target,))
    def get():
        import pkgutil
        return pkgutil.resolve_name(where)
    return get, name

class _patch:
    def __init__(self, getter, attribute, new, spec, create, spec_set, autospec, new_callable, kwargs):
        self.getter, self.attribute, self.new, self.spec, self.create = getter, attribute, new, spec, create
        self.spec_set, self.autospec, self.new_callable, self.kwargs, self.more = spec_set, autospec, new_callable, kwargs, []
        self.attribute_name = None
    def __call__(self, item):
        if isinstance(item, type):
            for name in dir(item):
                if name.startswith(patch.TEST_PREFIX) and callable(getattr(item, name)):
                    setattr(item, name, _again(self)(getattr(item, name)))
            return item
        if hasattr(item, 'patchings'):
            item.patchings.append(self)
            return item
        import inspect
        if inspect.iscoroutinefunction(item):
            @functools.wraps(item)
            async def patched(*args, **kw):
                entered, more = _enter(patched.patchings)
                try:
                    return await item(*args, *more, **kw)
                finally:
                    _leave(entered)
        else:
            @functools.wraps(item)
            def patched(*args, **kw):
                entered, more = _enter(patched.patchings)
                try:
                    return item(*args, *more, **kw)
                finally:
                    _leave(entered)
        patched.patchings = [self]
        return patched
    def __enter__(self):
        self.target = self.getter()
        name, target = self.attribute, self.target
        self.local = name in getattr(target, '__dict__', {})
        original = target.__dict__[name] if self.local else getattr(target, name, DEFAULT)
        if original is DEFAULT and not self.create:
            if isinstance(target, type(sys)) and hasattr(sys.modules['builtins'], name):
                original, self.local = getattr(sys.modules['builtins'], name), False
            else:
                raise AttributeError('%r does not have the attribute %r' % (target, name))
        self.original = original
        new = self.new
        if new is DEFAULT:
            if self.autospec:
                new = create_autospec(original if self.autospec is True else self.autospec, _name=name, **self.kwargs)
            else:
                import inspect
                kind = self.new_callable or (AsyncMock if inspect.iscoroutinefunction(original) else MagicMock)
                kw = dict(self.kwargs)
                if self.spec is not None:
                    kw['spec'] = original if self.spec is True else self.spec
                if self.spec_set is not None:
                    kw['spec_set'] = original if self.spec_set is True else self.spec_set
                if isinstance(kind, type) and issubclass(kind, NonCallableMock):
                    kw['name'] = name
                new = kind(**kw)
        self.temporary = new
        setattr(target, name, new)
        if self.attribute_name is not None:
            return {self.attribute_name: new, **{key: value for each in self.more for key, value in each.__enter__().items()}}
        return new
    def __exit__(self, *info):
        for each in reversed(self.more):
            each.__exit__(*info)
        if self.original is not DEFAULT and self.local:
            setattr(self.target, self.attribute, self.original)
        else:
            delattr(self.target, self.attribute)
            if self.original is not DEFAULT and not hasattr(self.target, self.attribute):
                setattr(self.target, self.attribute, self.original)
        return False
    _active = []
    def start(self):
        made = self.__enter__()
        _patch._active.append(self)
        return made
    def stop(self):
        if self not in _patch._active:
            return None
        _patch._active.remove(self)
        return self.__exit__(None, None, None)
def _again(one):
    return _patch(one.getter, one.attribute, one.new, one.spec, one.create, one.spec_set, one.autospec, one.new_callable, one.kwargs)
def _enter(patchings):
    entered, more = [], []
    for each in patchings:
        made = each.__enter__()
        entered.append(each)
        if each.new is DEFAULT:
            more.append(made)
    return entered, more
def _leave(entered):
    for each in reversed(entered):
        each.__exit__(None, None, None)

def patch(target, new=DEFAULT, spec=None, create=False, spec_set=None, autospec=None, new_callable=None, *, unsafe=False, **kwargs):
    getter, attribute = _place(target)
    return _patch(getter, attribute, new, spec, create, spec_set, autospec, new_callable, kwargs)
def _patch_object(target, attribute, new=DEFAULT, spec=None, create=False, spec_set=None, autospec=None, new_callable=None, *, unsafe=False, **kwargs):
    return _patch(lambda: target, attribute, new, spec, create, spec_set, autospec, new_callable, kwargs)
def _patch_multiple(target, spec=None, create=False, spec_set=None, autospec=None, new_callable=None, **kwargs):
    getter = (lambda: __import__('pkgutil').resolve_name(target)) if isinstance(target, str) else lambda: target
    made = [_patch(getter, name, new, spec, create, spec_set, autospec, new_callable, {}) for name, new in kwargs.items()]
    for each in made:
        each.attribute_name = each.attribute
    made[0].more = made[1:]
    return made[0]
class _patch_dict:
    def __init__(self, in_dict, values=(), clear=False, **kwargs):
        self.in_dict, self.clear = in_dict, clear
        self.values = dict(values)
        self.values.update(kwargs)
    def __call__(self, item):
        if isinstance(item, type):
            for name in dir(item):
                if name.startswith(patch.TEST_PREFIX) and callable(getattr(item, name)):
                    setattr(item, name, self(getattr(item, name)))
            return item
        @functools.wraps(item)
        def within(*args, **kw):
            with self:
                return item(*args, **kw)
        return within
    def __enter__(self):
        if isinstance(self.in_dict, str):
            self.in_dict = __import__('pkgutil').resolve_name(self.in_dict)
        self.original = dict(self.in_dict)
        if self.clear:
            for key in list(self.in_dict):
                del self.in_dict[key]
        self.in_dict.update(self.values)
        return self.in_dict
    def __exit__(self, *info):
        for key in list(self.in_dict):
            del self.in_dict[key]
        self.in_dict.update(self.original)
        return False
    def start(self):
        made = self.__enter__()
        _patch._active.append(self)
        return made
    def stop(self):
        _patch._active.remove(self)
        return self.__exit__()
def _stopall():
    for each in reversed(list(_patch._active)):
        each.stop()
patch.object, patch.dict, patch.multiple, patch.stopall, patch.TEST_PREFIX = _patch_object, _patch_dict, _patch_multiple, _stopall, 'test'

def mock_open(mock=None, read_data=''):
    import io
    mock = MagicMock(name='open') if mock is None else mock
    handle = MagicMock()
    state = [None]
    def fresh(*args, **kwargs):
        state[0] = io.BytesIO(read_data) if isinstance(read_data, bytes) else io.StringIO(read_data)
        return DEFAULT
    fresh()
    handle.__enter__.return_value = handle
    handle.write.return_value = None
    handle.read.side_effect = lambda *args: state[0].read(*args)
    handle.readline.side_effect = lambda *args: state[0].readline(*args)
    handle.readlines.side_effect = lambda *args: state[0].readlines(*args)
    handle.__iter__.side_effect = lambda: iter(state[0])
    handle.__next__ = lambda self: next(state[0])
    mock.side_effect = fresh
    mock.return_value = handle
    return mock
