# Our own colorama, as it is on Linux: after `init`, colours are taken out of what goes to no terminal.
import atexit
import contextlib
import re
import sys
from .ansi import Back, Cursor, Fore, Style
__version__ = '0.4.6'
_plain = _wrapped = None

class _Filter:
    def __init__(self, stream, strip, autoreset):
        self._stream, self._strip, self._autoreset = stream, not stream.isatty() if strip is None else strip, autoreset
    def __getattr__(self, name):
        return getattr(self._stream, name)
    def write(self, text):
        self._stream.write(re.sub('\033\\[[0-9;]*[a-zA-Z]|\033\\][^\a]*\a', '', text) if self._strip else text + Style.RESET_ALL * self._autoreset)
        self._stream.flush()

class AnsiToWin32:
    def __init__(self, wrapped, convert=None, strip=None, autoreset=False):
        self.stream = _Filter(wrapped, strip, bool(autoreset))

def _reset():
    if not _plain[0].closed and _plain[0].isatty():
        _plain[0].write(Style.RESET_ALL)

def init(autoreset=False, convert=None, strip=None, wrap=True):
    global _plain, _wrapped
    if not wrap and (autoreset or convert or strip):
        raise ValueError('wrap=False conflicts with any other arg=True')
    if _plain is None:
        atexit.register(_reset)
    _plain = sys.stdout, sys.stderr
    filters = [_Filter(stream, strip, bool(autoreset)) for stream in _plain]
    _wrapped = [each if wrap and (each._strip or autoreset) else each._stream for each in filters]
    reinit()
def deinit():
    if _plain:
        sys.stdout, sys.stderr = _plain
def reinit():
    if _wrapped:
        sys.stdout, sys.stderr = _wrapped
def just_fix_windows_console():
    """There is nothing to mend on Linux."""

@contextlib.contextmanager
def colorama_text(*args, **options):
    init(*args, **options)
    try:
        yield
    finally:
        deinit()
