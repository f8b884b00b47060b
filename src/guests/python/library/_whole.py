# Data that a module here holds at once, although the real module streams it. A notice says so when it matters.
#@ -
from _unsimulated import held

_LARGE = 1 << 20

def check(module, size):
    if size >= _LARGE:
        held(module)

def read(module, file):
    if not getattr(file, 'seekable', bool)():
        held(module)
    data = file.read(_LARGE)
    check(module, len(data))
    return data + file.read()
