# Built-in names that are written in Python: memoryview, help, and what stands for types with parameters.
#@ -
import sys
from types import GenericAlias, UnionType

def union(a, b):
    return UnionType(a, b)

def type_parameter(kind, name):
    import typing
    return getattr(typing, kind)(name)

class TypeAliasType:
    def __init__(self, name, value, *, type_params=()):
        self.__name__, self._late, self.__type_params__ = name, lambda: value, type_params
    @property
    def __value__(self):
        return self._late()
    def __repr__(self):
        return self.__name__
    def __getitem__(self, args):
        return GenericAlias(self, args)
    def __or__(self, other):
        return UnionType(self, other)
    def __ror__(self, other):
        return UnionType(other, self)

def type_alias(name, late):
    made = TypeAliasType(name, None)
    made._late = late
    return made

class memoryview:
    def __init__(self, of, _start=0, _stop=None, _step=1):
        if isinstance(of, memoryview):
            of, _start, _stop = of._of, of._start, of._stop
        if not isinstance(of, (bytes, bytearray)):
            raise TypeError("memoryview: a bytes-like object is required, not '%s'" % type(of).__name__)
        self._of = of
        self._start, self._stop, self._step = _start, len(of) if _stop is None else _stop, _step
        self.readonly, self.format, self.itemsize, self.ndim = isinstance(of, bytes), 'B', 1, 1
    @property
    def obj(self):
        return self._of
    @property
    def nbytes(self):
        return len(self)
    @property
    def shape(self):
        return (len(self),)
    def _range(self):
        return range(self._start, self._stop, self._step)
    def __len__(self):
        return len(self._range())
    def __getitem__(self, at):
        if isinstance(at, slice):
            part = self._range()[at]
            return memoryview(self._of, part.start, part.stop, part.step)
        if not -len(self) <= at < len(self):
            raise IndexError('index out of bounds on dimension 1')
        return self._of[self._range()[at]]
    def __setitem__(self, at, value):
        if self.readonly:
            raise TypeError('cannot modify read-only memory')
        if isinstance(at, slice):
            places = self._range()[at]
            if len(places) != len(value):
                raise ValueError('memoryview assignment: lvalue and rvalue have different structures')
            for place, byte in zip(places, value):
                self._of[place] = byte
        else:
            self._of[self._range()[at]] = value
    def __iter__(self):
        return iter(self.tobytes())
    def __bytes__(self):
        return bytes([self._of[i] for i in self._range()])
    def tobytes(self, order=None):
        return self.__bytes__()
    def tolist(self):
        return list(self.tobytes())
    def hex(self, *args):
        return self.tobytes().hex(*args)
    def cast(self, format, shape=None):
        return self
    def toreadonly(self):
        return memoryview(self.tobytes())
    def release(self):
        pass
    def __eq__(self, other):
        return bytes(self) == bytes(other)
    def __hash__(self):
        return hash(self.tobytes())
    def __enter__(self):
        return self
    def __exit__(self, *args):
        pass
    def __repr__(self):
        return '<memory at 0x%x>' % id(self)
memoryview.__module__ = 'builtins'

class _Printer:
    def __init__(self, name, text):
        self._name, self._text = name, text
    def __repr__(self):
        return self._text
    def __call__(self):
        print(self._text)
copyright = _Printer('copyright', '''Copyright (c) 2001-2023 Python Software Foundation.
All Rights Reserved.

Copyright (c) 2000 BeOpen.com.
All Rights Reserved.

Copyright (c) 1995-2001 Corporation for National Research Initiatives.
All Rights Reserved.

Copyright (c) 1991-1995 Stichting Mathematisch Centrum, Amsterdam.
All Rights Reserved.''')
credits = _Printer('credits', '''    Thanks to CWI, CNRI, BeOpen.com, Zope Corporation and a cast of thousands
    for supporting Python development.  See www.python.org for more information.''')
license = _Printer('license', 'Type license() to see the full license text')

class _Helper:
    def __repr__(self):
        return 'Type help() for interactive help, or help(object) for help about object.'
    def __call__(self, *args):
        if not args:
            raise NotImplementedError('not simulated: interactive help')
        import pydoc
        pydoc.help(*args)
help = _Helper()

def breakpoint(*args, **kw):
    raise NotImplementedError('not simulated: the debugger')

def aiter(of):
    return type(of).__aiter__(of)

async def anext(it, *default):
    try:
        return await type(it).__anext__(it)
    except StopAsyncIteration:
        if default:
            return default[0]
        raise
