# Objects as bytes, in CPython's own format (protocol 4), with its interface.
#@ -
import io
import sys
import struct
from copyreg import dispatch_table, __newobj__

HIGHEST_PROTOCOL, DEFAULT_PROTOCOL, format_version = 5, 4, '4.0'
class PickleError(Exception):
    pass
class PicklingError(PickleError):
    pass
class UnpicklingError(PickleError):
    pass

_BUILT_IN = {
    type(''.join): lambda method: (getattr, (method.__self__, method.__name__)),
    range: lambda numbers: (range, (numbers.start, numbers.stop, numbers.step)),
    complex: lambda number: (complex, (number.real, number.imag)),
}

def _home_of(function, name):
    """The module of a built-in function, which doesn't know it here."""
    for module, names in list(sys.modules.items()):
        if not module.startswith('_') and getattr(names, '__dict__', {}).get(name) is function:
            return module

def _method(name):
    """Stands for a method such as `str.upper`, which doesn't know its type here."""
    return lambda receiver, *args, **kwargs: getattr(receiver, name)(*args, **kwargs)

class Pickler:
    def __init__(self, file, protocol=None, *, fix_imports=True, buffer_callback=None):
        self.file, self.proto = file, DEFAULT_PROTOCOL if protocol is None else HIGHEST_PROTOCOL if protocol < 0 else protocol
        self.memo = {}
    def clear_memo(self):
        self.memo.clear()
    def dump(self, obj):
        self._out = bytearray()
        self._save(obj)
        self._out += b'.'
        data = bytes(self._out)
        head = b'\x80' + bytes([max(self.proto, 4)])
        self.file.write(head + (b'\x95' + struct.pack('<Q', len(data)) if len(data) >= 4 else b'') + data)
    def persistent_id(self, obj):
        return None
    def _memoize(self, obj):
        self.memo[id(obj)] = len(self.memo), obj
        self._out += b'\x94'
    def _get(self, obj):
        n = self.memo[id(obj)][0]
        self._out += b'h' + bytes([n]) if n < 256 else b'j' + struct.pack('<I', n)
    def _save(self, obj):
        out = self._out
        kind = type(obj)
        if obj is None:
            out += b'N'
        elif kind is bool:
            out += b'\x88' if obj else b'\x89'
        elif kind is int:
            if 0 <= obj < 256:
                out += b'K' + bytes([obj])
            elif 0 <= obj < 65536:
                out += b'M' + struct.pack('<H', obj)
            elif -2147483648 <= obj < 2147483648:
                out += b'J' + struct.pack('<i', obj)
            else:
                data = obj.to_bytes((obj.bit_length() >> 3) + 1, 'little', signed=True)
                if obj < 0 and len(data) > 1 and data[-1] == 255 and data[-2] & 128:
                    data = data[:-1]
                out += (b'\x8a' + bytes([len(data)]) if len(data) < 256 else b'\x8b' + struct.pack('<i', len(data))) + data
        elif kind is float:
            out += b'G' + struct.pack('>d', obj)
        elif id(obj) in self.memo:
            self._get(obj)
        elif kind is str:
            data = obj.encode('utf-8', 'surrogatepass')
            out += (b'\x8c' + bytes([len(data)]) if len(data) < 256 else b'X' + struct.pack('<I', len(data))) + data
            self._memoize(obj)
        elif kind is bytes:
            out += (b'C' + bytes([len(obj)]) if len(obj) < 256 else b'B' + struct.pack('<I', len(obj))) + obj
            self._memoize(obj)
        elif kind is tuple:
            self._tuple(obj)
        elif kind is list:
            out += b']'
            self._memoize(obj)
            self._appends(iter(obj))
        elif kind is dict:
            out += b'}'
            self._memoize(obj)
            self._sets(list(obj.items()))
        elif kind is set:
            out += b'\x8f'
            self._memoize(obj)
            items = list(obj)
            if items:
                out += b'('
                for item in items:
                    self._save(item)
                out += b'\x90'
        elif kind is frozenset:
            out += b'('
            for item in obj:
                self._save(item)
            out += b'\x91'
            self._memoize(obj)
        elif isinstance(obj, type) or kind in (type(_f), type(len)):
            self._global(obj)
        else:
            self._reduced(obj)
    def _tuple(self, obj):
        if not obj:
            self._out += b')'
            return
        if len(obj) > 3:
            self._out += b'('
        for item in obj:
            self._save(item)
        if id(obj) in self.memo:
            self._out += b'0' * len(obj) if len(obj) <= 3 else b'1'
            self._get(obj)
            return
        self._out += {1: b'\x85', 2: b'\x86', 3: b'\x87'}.get(len(obj), b't')
        self._memoize(obj)
    def _appends(self, items):
        items = list(items)
        for at in range(0, len(items), 1000):
            part = items[at:at + 1000]
            if len(part) > 1:
                self._out += b'('
            for item in part:
                self._save(item)
            self._out += b'e' if len(part) > 1 else b'a'
    def _sets(self, items):
        for at in range(0, len(items), 1000):
            part = items[at:at + 1000]
            if len(part) > 1:
                self._out += b'('
            for key, value in part:
                self._save(key)
                self._save(value)
            self._out += b'u' if len(part) > 1 else b's'
    def _global(self, obj):
        name, module = getattr(obj, '__qualname__', None) or obj.__name__, getattr(obj, '__module__', None) or '__main__'
        found = sys.modules.get(module)
        for part in name.split('.'):
            found = getattr(found, part, None)
        is_built_in = found is not obj and type(obj) is type(len)
        if is_built_in and (home := _home_of(obj, name)):
            module = home
        elif is_built_in and any([hasattr(kind, name) for kind in (str, bytes, int, float, list, dict, set)]):
            self._save(_method)
            self._save((name,))
            self._out += b'R'
            return
        elif found is not obj:
            if '<locals>' in name or '<lambda>' in name:
                local = '<locals>' in name
                if local:
                    raise AttributeError("Can't pickle local object %r" % name)
            raise PicklingError("Can't pickle %r: attribute lookup %s on %s failed" % (obj, name, module))
        self._save(module)
        self._save(name)
        self._out += b'\x93'
        self._memoize(obj)
    def _reduced(self, obj):
        kind = type(obj)
        reduce = dispatch_table.get(kind) or _BUILT_IN.get(kind)
        if reduce:
            found = reduce(obj)
        elif '__reduce_ex__' in dir(kind) and getattr(kind, '__reduce_ex__', None):
            found = obj.__reduce_ex__(self.proto)
        elif getattr(kind, '__reduce__', None):
            found = obj.__reduce__()
        else:
            found = _reduce(obj)
        if isinstance(found, str):
            self._global(obj)
            return
        func, args, state, items, pairs = tuple(found) + (None,) * (5 - len(found))
        if func is __newobj__:
            self._save(args[0])
            self._save(tuple(args[1:]))
            self._out += b'\x81'
        else:
            self._save(func)
            self._save(args)
            self._out += b'R'
        self._memoize(obj)
        if items is not None:
            self._appends(items)
        if pairs is not None:
            self._sets(list(pairs))
        if state is not None:
            self._save(state)
            self._out += b'b'

def _f():
    pass
_REFUSED = ('generator', 'module', 'TextIOWrapper', 'coroutine', 'frame', 'traceback', 'socket', '_thread.lock')
def _reduce(obj):
    kind = type(obj)
    if kind.__name__ in _REFUSED:
        raise TypeError("cannot pickle '%s' object" % kind.__name__)
    if isinstance(obj, BaseException):
        return kind, obj.args, {name: value for name, value in obj.__dict__.items() if not name.startswith('__') and name not in ('args', 'name', 'obj')} or None
    args = (kind,)
    if hasattr(kind, '__getnewargs__'):
        args += tuple(obj.__getnewargs__())
    elif isinstance(obj, (int, float, str, bytes, tuple, complex)):
        base = [each for each in (int, float, str, bytes, tuple, complex) if isinstance(obj, each)][0]
        args += (base(obj),)
    if hasattr(kind, '__getstate__') and callable(getattr(obj, '__getstate__', None)):
        state = obj.__getstate__()
    else:
        state = getattr(obj, '__dict__', None) or None
        state = dict(state) if state else None
        slots = {name: getattr(obj, name) for each in kind.__mro__ for name in _slots(each) if hasattr(obj, name)}
        if slots:
            state = (state, slots)
    return __newobj__, args, state, iter(obj) if isinstance(obj, list) else None, iter(obj.items()) if isinstance(obj, dict) else None
def _slots(kind):
    found = kind.__dict__.get('__slots__', ())
    return [found] if isinstance(found, str) else [each for each in found if each not in ('__dict__', '__weakref__')]

class Unpickler:
    def __init__(self, file, *, fix_imports=True, encoding='ASCII', errors='strict', buffers=None):
        self.file = file
    def persistent_load(self, pid):
        raise UnpicklingError('unsupported persistent id encountered')
    def find_class(self, module, name):
        import importlib
        found = importlib.import_module({'__builtin__': 'builtins', 'copy_reg': 'copyreg'}.get(module, module))
        for part in name.split('.'):
            if not hasattr(found, part):
                raise AttributeError("Can't get attribute %r on %r" % (name, found))
            found = getattr(found, part)
        return found
    def _line(self):
        return self.file.readline()[:-1]
    def load(self):
        read, stack, marks, memo = self.file.read, [], [], []
        table = {}
        def pop():
            items = stack[marks[-1]:]
            del stack[marks.pop():]
            return items
        while True:
            code = read(1)
            if not code:
                raise EOFError('Ran out of input')
            if code == b'.':
                return stack.pop()
            if code == b'\x80': read(1)
            elif code == b'\x95': read(8)
            elif code == b'N': stack.append(None)
            elif code == b'\x88': stack.append(True)
            elif code == b'\x89': stack.append(False)
            elif code == b'K': stack.append(read(1)[0])
            elif code == b'M': stack.append(struct.unpack('<H', read(2))[0])
            elif code == b'J': stack.append(struct.unpack('<i', read(4))[0])
            elif code == b'\x8a': stack.append(int.from_bytes(read(read(1)[0]), 'little', signed=True))
            elif code == b'\x8b': stack.append(int.from_bytes(read(struct.unpack('<i', read(4))[0]), 'little', signed=True))
            elif code == b'G': stack.append(struct.unpack('>d', read(8))[0])
            elif code == b'\x8c': stack.append(read(read(1)[0]).decode())
            elif code == b'X': stack.append(read(struct.unpack('<I', read(4))[0]).decode())
            elif code == b'C': stack.append(read(read(1)[0]))
            elif code == b'B': stack.append(read(struct.unpack('<I', read(4))[0]))
            elif code == b'\x94': table[len(table)] = stack[-1]
            elif code == b'q': table[read(1)[0]] = stack[-1]
            elif code == b'h': stack.append(table[read(1)[0]])
            elif code == b'j': stack.append(table[struct.unpack('<I', read(4))[0]])
            elif code == b'(': marks.append(len(stack))
            elif code == b')': stack.append(())
            elif code == b']': stack.append([])
            elif code == b'}': stack.append({})
            elif code == b'\x8f': stack.append(set())
            elif code == b'\x85': stack[-1:] = [(stack[-1],)]
            elif code == b'\x86': stack[-2:] = [tuple(stack[-2:])]
            elif code == b'\x87': stack[-3:] = [tuple(stack[-3:])]
            elif code == b't': stack.append(tuple(pop()))
            elif code == b'l': stack.append(pop())
            elif code == b'\x91': stack.append(frozenset(pop()))
            elif code == b'\x90':
                items = pop()
                stack[-1].update(items)
            elif code == b'a':
                item = stack.pop()
                stack[-1].append(item)
            elif code == b'e':
                items = pop()
                stack[-1].extend(items)
            elif code == b's':
                value, key = stack.pop(), stack.pop()
                stack[-1][key] = value
            elif code == b'u':
                items = pop()
                for i in range(0, len(items), 2):
                    stack[-1][items[i]] = items[i + 1]
            elif code == b'\x93':
                name, module = stack.pop(), stack.pop()
                stack.append(self.find_class(module, name))
            elif code == b'c':
                module, name = self._line().decode(), self._line().decode()
                stack.append(self.find_class(module, name))
            elif code == b'R':
                args, func = stack.pop(), stack.pop()
                stack.append(func(*args))
            elif code == b'\x81':
                args, kind = stack.pop(), stack.pop()
                stack.append(kind.__new__(kind, *args))
            elif code == b'b':
                state, obj = stack.pop(), stack[-1]
                if hasattr(obj, '__setstate__'):
                    obj.__setstate__(state)
                else:
                    slots = None
                    if isinstance(state, tuple) and len(state) == 2:
                        state, slots = state
                    if state:
                        obj.__dict__.update(state)
                    for name, value in (slots or {}).items():
                        setattr(obj, name, value)
            elif code == b'0': stack.pop()
            elif code == b'1': pop()
            else:
                raise UnpicklingError('invalid load key, %r.' % chr(code[0]))

def dumps(obj, protocol=None, *, fix_imports=True, buffer_callback=None):
    file = io.BytesIO()
    Pickler(file, protocol).dump(obj)
    return file.getvalue()
def dump(obj, file, protocol=None, *, fix_imports=True, buffer_callback=None):
    file.write(dumps(obj, protocol))
def loads(data, /, *, fix_imports=True, encoding='ASCII', errors='strict', buffers=None):
    return Unpickler(io.BytesIO(bytes(data))).load()
def load(file, *, fix_imports=True, encoding='ASCII', errors='strict', buffers=None):
    return Unpickler(file).load()
