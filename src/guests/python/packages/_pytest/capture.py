# Keeps what tests print: of Python's own streams, or of the descriptors, which other programs inherit.
#@ -
import io
import os
import sys
import tempfile
from collections import namedtuple
from contextlib import contextmanager

CaptureResult = namedtuple('CaptureResult', 'out err')

class _NoInput:
    encoding, closed = 'utf-8', False
    def read(self, size=-1):
        raise OSError('pytest: reading from stdin while output is captured!  Consider using `-s`.')
    readline = readlines = __next__ = read
    buffer = property(lambda self: self)
    def __iter__(self):
        return self
    def fileno(self):
        raise io.UnsupportedOperation('redirected stdin is pseudofile, has no fileno()')
    def isatty(self):
        return False
    def close(self):
        pass

class _Stream:
    def __init__(self, name, by_descriptor):
        self.name, self.number = name, by_descriptor and {'stdout': 1, 'stderr': 2}[name]
        self.bytes = tempfile.TemporaryFile(buffering=0) if self.number else io.BytesIO()
        self.text = io.TextIOWrapper(self.bytes, encoding='utf-8', errors='replace', newline='', write_through=True)
        self.before = getattr(sys, name)
        self.saved = os.dup(self.number) if self.number else None
    def resume(self):
        if self.number:
            self.before.flush()
            os.dup2(self.bytes.fileno(), self.number)
        setattr(sys, self.name, self.text)
    def suspend(self):
        if self.number:
            self.before.flush()
            os.dup2(self.saved, self.number)
        setattr(sys, self.name, self.before)
    def take(self):
        self.text.flush()
        self.bytes.seek(0)
        data = self.bytes.read()
        if data:
            self.bytes.seek(0)
            self.bytes.truncate()
        return data
    def close(self):
        if self.number:
            os.close(self.saved)
            self.text.close()

class Capture:
    """Of the whole run. `fixture` is the capsys or capfd of the present test, which lies over it."""
    def __init__(self, method):
        self.streams = [] if method == 'no' else [_Stream(name, method == 'fd') for name in ('stdout', 'stderr')]
        self.is_tee, self.stdin, self.fixture, self.is_on = method == 'tee-sys', sys.stdin, None, False
    def _switch(self, is_on):
        self.is_on, layers = is_on, self.streams + (self.fixture._streams if self.fixture else [])
        for each in layers if is_on else reversed(layers):
            each.resume() if is_on else each.suspend()
        if self.streams:
            sys.stdin = _NoInput() if is_on else self.stdin
    def resume(self):
        self._switch(True)
    def suspend(self):
        """What was printed since, by stream."""
        if self.fixture:
            self.fixture._pass_on()
        self._switch(False)
        printed = [(each.name, each.take().decode('utf-8', 'replace')) for each in self.streams]
        for name, text in printed if self.is_tee else ():
            getattr(sys, name).write(text)
        return printed
    @contextmanager
    def disabled(self):
        was_on = self.is_on
        self._switch(False)
        try:
            yield
        finally:
            self._switch(was_on)
    def close(self):
        self._switch(False)
        for each in self.streams:
            each.close()

class CaptureFixture:
    def __class_getitem__(cls, kind):
        return cls
    def __init__(self, request, by_descriptor, is_binary):
        self._capture, self._is_binary, self._name = request.config.capture, is_binary, request.fixturename
        if self._capture.fixture:
            from .outcomes import fail
            fail('cannot use %s and %s at the same time' % (self._name, self._capture.fixture._name), pytrace=False)
        self._streams, self._unread = [_Stream(name, by_descriptor) for name in ('stdout', 'stderr')], [b'', b'']
        self._capture.fixture = self
        for each in self._streams:
            each.resume()
        request.addfinalizer(self._close)
    def _pass_on(self):
        """What the test has not read shows in its report, and can still be read."""
        for at, each in enumerate(self._streams):
            data = each.take()
            self._unread[at] += data
            each.suspend()
            each.before.write(data.decode('utf-8', 'replace'))
    def _close(self):
        self._pass_on()
        self._capture.fixture = None
        for each in self._streams:
            each.close()
    def readouterr(self):
        taken, self._unread = [before + each.take() for before, each in zip(self._unread, self._streams)], [b'', b'']
        return CaptureResult(*[each if self._is_binary else each.decode('utf-8', 'replace') for each in taken])
    def disabled(self):
        return self._capture.disabled()
