# Our own dbm, with the interface of CPython's; its files are dbm.dumb's.
#@ -
import ast
import os
import builtins
class error(OSError):
    pass
def _bytes(value):
    return value.encode() if isinstance(value, str) else value
class _Database:
    def __init__(self, name, flag):
        self._name, self._values = os.fspath(name), {}
        there = os.path.exists(self._name + '.dir')
        if flag in 'rw' and not there:
            raise error(2, "db file doesn't exist; use 'c' or 'n' flag to create a new db")
        self._read, self._changed = flag == 'r', not there or flag == 'n'
        if there and flag != 'n':
            with builtins.open(self._name + '.dat', 'rb') as file:
                data = file.read()
            with builtins.open(self._name + '.dir', encoding='latin-1') as file:
                for line in file:
                    key, (at, size) = ast.literal_eval(line)
                    self._values[key.encode('latin-1')] = data[at:at + size]
        self.sync()
    def sync(self):
        if not self._changed or self._values is None:
            return
        body, lines = b'', []
        for key, value in self._values.items():
            lines.append('%r, (%d, %d)\n' % (key.decode('latin-1'), len(body), len(value)))
            body += value + bytes(-len(value) % 512)
        with builtins.open(self._name + '.dat', 'wb') as file:
            file.write(body)
            file.flush()
            os.fsync(file)
        with builtins.open(self._name + '.dir', 'w', encoding='latin-1') as file:
            file.write(''.join(lines))
            file.flush()
            os.fsync(file)
        self._changed = False
    def _all(self):
        if self._values is None:
            raise error('DBM object has already been closed')
        return self._values
    def __getitem__(self, key):
        return self._all()[_bytes(key)]
    def __setitem__(self, key, value):
        if self._read:
            raise error('The database is opened for reading only')
        if not isinstance(value, (str, bytes, bytearray)):
            raise TypeError('values must be bytes or strings')
        self._all()[_bytes(key)] = bytes(_bytes(value))
        self._changed = True
    def __delitem__(self, key):
        del self._all()[_bytes(key)]
        self._changed = True
    def __contains__(self, key):
        return _bytes(key) in self._all()
    def __len__(self):
        return len(self._all())
    def __iter__(self):
        return iter(self._all())
    def keys(self):
        return list(self._all())
    def items(self):
        return list(self._all().items())
    def values(self):
        return list(self._all().values())
    def get(self, key, default=None):
        return self._all().get(_bytes(key), default)
    def setdefault(self, key, default=b''):
        if key not in self:
            self[key] = default
        return self[key]
    def close(self):
        self.sync()
        self._values = None
    def __enter__(self):
        return self
    def __exit__(self, *info):
        self.close()
def open(file, flag='r', mode=0o666):
    if flag not in ('r', 'w', 'c', 'n'):
        raise ValueError("Flag must be one of 'r', 'w', 'c', or 'n'")
    return _Database(file, flag)
def whichdb(filename):
    return 'dbm.dumb' if os.path.exists(os.fspath(filename) + '.dir') else None
