# Runs a command with streams of its own, for tests.
#@ -
import io
import os
import shlex
import shutil
import sys
import tempfile
from contextlib import contextmanager
from . import termui
from .utils import forced_colour

class _Written:
    """A standard stream. All that is written to either also goes to `both`, in its order."""
    encoding, errors, closed = 'utf-8', 'strict', False
    def __init__(self, name, both):
        self.name, self.own, self.both, self.buffer = name, [], both, self
    def write(self, data):
        self.own.append(data.encode() if isinstance(data, str) else bytes(data))
        self.both.append(self.own[-1])
        return len(data)
    def writelines(self, lines):
        for each in lines:
            self.write(each)
    def flush(self):
        pass
    def isatty(self):
        return False

def _typed(question, is_hidden):
    sys.stdout.write(question)
    line = sys.stdin.readline()
    if not line:
        raise EOFError
    sys.stdout.write('\n' if is_hidden else line.rstrip('\r\n') + '\n')
    return line.rstrip('\r\n')

def _set_environment(values):
    for name, value in values.items():
        os.environ.pop(name, None) if value is None else os.environ.__setitem__(name, value)

class Result:
    def __init__(self, runner):
        self.runner, self.return_value, self.exit_code, self.exception, self.exc_info = runner, None, 0, None, None
    def __repr__(self):
        return '<Result %s>' % (repr(self.exception) if self.exception else 'okay')
    def _text(self, data):
        return data.decode(self.runner.charset, 'replace').replace('\r\n', '\n')
    output = property(lambda self: self._text(self.output_bytes))
    stdout = property(lambda self: self._text(self.stdout_bytes))
    stderr = property(lambda self: self._text(self.stderr_bytes))

class CliRunner:
    # mix_stderr is of versions before 8.2, which projects pin.
    def __init__(self, charset='utf-8', env=None, echo_stdin=False, catch_exceptions=True, mix_stderr=True):
        if echo_stdin:
            raise NotImplementedError('not simulated: echo_stdin of CliRunner')
        self.charset, self.env, self.catch_exceptions, self.mix_stderr = charset, env or {}, catch_exceptions, mix_stderr
    @contextmanager
    def _isolated(self, result, typed, env, color):
        typed, both = typed.read() if hasattr(typed, 'read') else typed or '', []
        out, err = _Written('<stdout>', both), _Written('<stderr>', both if self.mix_stderr else [])
        before, variables = (sys.stdin, sys.stdout, sys.stderr, termui.read_line), {name: os.environ.get(name) for name in env}
        sys.stdin = io.TextIOWrapper(io.BytesIO(typed.encode(self.charset) if isinstance(typed, str) else typed), encoding=self.charset)
        sys.stdout, sys.stderr, termui.read_line = out, err, _typed
        forced_colour.append(color)
        _set_environment(env)
        try:
            yield
        finally:
            sys.stdin, sys.stdout, sys.stderr, termui.read_line = before
            forced_colour.pop()
            _set_environment(variables)
            result.stdout_bytes, result.stderr_bytes, result.output_bytes = b''.join(out.own), b''.join(err.own), b''.join(both)
    def invoke(self, cli, args=None, input=None, env=None, catch_exceptions=None, color=False, **extra):
        result, words = Result(self), shlex.split(args) if isinstance(args, str) else args or ()
        with self._isolated(result, input, {**self.env, **(env or {})}, color):
            try:
                result.return_value = cli.main(args=words, **{'prog_name': cli.name or 'root', 'terminal_width': 80, **extra})
            except SystemExit as end:
                result.exc_info, code = sys.exc_info(), end.code or 0
                if not isinstance(code, int):
                    print(code)
                result.exit_code, result.exception = code if isinstance(code, int) else 1, end if code else None
            except Exception as error:
                if not (self.catch_exceptions if catch_exceptions is None else catch_exceptions):
                    raise
                result.exc_info, result.exit_code, result.exception = sys.exc_info(), 1, error
        return result
    @contextmanager
    def isolated_filesystem(self, temp_dir=None):
        before, folder = os.getcwd(), tempfile.mkdtemp(dir=temp_dir)
        os.chdir(folder)
        try:
            yield folder
        finally:
            os.chdir(before)
            if temp_dir is None:
                shutil.rmtree(folder, ignore_errors=True)
