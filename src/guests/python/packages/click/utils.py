# Writing to the terminal, and opening files of which "-" is a standard stream.
#@ -
import os
import re
import sys

# The contexts of the commands that run now, the innermost last; and what CliRunner says of colours.
contexts, forced_colour = [], []

def unstyle(text):
    return re.sub(r'\x1b\[[;?0-9]*[a-zA-Z]', '', text)

def is_terminal(file):
    return hasattr(file, 'isatty') and file.isatty()

def echo(message=None, file=None, nl=True, err=False, color=None):
    file = file or (sys.stderr if err else sys.stdout)
    if isinstance(message, (bytes, bytearray)):
        file.flush()
        file, text = getattr(file, 'buffer', file), bytes(message) + b'\n' * nl
    else:
        text = ('' if message is None else str(message)) + '\n' * nl
        if color is None and contexts:
            color = contexts[-1].color
        if '\x1b' in text and not ((forced_colour[-1] if forced_colour else is_terminal(file)) if color is None else color):
            text = unstyle(text)
    file.write(text)
    file.flush()

def get_text_stream(name, encoding=None, errors='strict'):
    if name not in ('stdin', 'stdout', 'stderr'):
        raise TypeError("Unknown standard stream '%s'" % name)
    return getattr(sys, name)

def get_binary_stream(name):
    return get_text_stream(name).buffer

def format_filename(filename, shorten=False):
    name = os.fsdecode(filename)
    return os.path.basename(name) if shorten else name

def get_app_dir(app_name, roaming=True, force_posix=False):
    name = '-'.join(app_name.lower().split())
    return os.path.expanduser('~/.' + name) if force_posix else os.path.join(os.environ.get('XDG_CONFIG_HOME', os.path.expanduser('~/.config')), name)

class LazyFile:
    """Opened when it is first used, so that a command that fails earlier empties no file."""
    def __init__(self, name, *how):
        self.name, self.mode, self._how, self._file = name, how[0], how, None
    def open(self):
        if self._file is None:
            try:
                self._file = open_file(self.name, *self._how)
            except OSError as error:
                from .exceptions import FileError
                raise FileError(self.name, error.strerror) from error
        return self._file
    def __getattr__(self, name):
        return getattr(self.open(), name)
    def __iter__(self):
        return iter(self.open())
    def __repr__(self):
        return "<unopened file '%s' %s>" % (self.name, self.mode) if self._file is None else repr(self._file)
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()
    def close(self):
        if self._file is not None and self.name != '-':
            self._file.close()

class _Standard(LazyFile):
    def __init__(self, file):
        self._file = file
    def close(self):
        self._file.flush()

def open_file(filename, mode='r', encoding=None, errors='strict', lazy=False, atomic=False):
    if atomic:
        raise NotImplementedError('not simulated: atomic files in click')
    if os.fspath(filename) == '-':
        return _Standard((get_binary_stream if 'b' in mode else get_text_stream)('stdin' if 'r' in mode else 'stdout'))
    if lazy:
        return LazyFile(os.fspath(filename), mode, encoding, errors)
    return open(filename, mode) if 'b' in mode else open(filename, mode, encoding=encoding, errors=errors)
