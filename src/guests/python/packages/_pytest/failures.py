# An exception as the report shows it, in the styles of --tb.
#@ -
import os
import pprint
import sys
import traceback
from types import SimpleNamespace
from .config import refuse_if_of_plugin
from .fixtures import FixtureLookupError
from .importing import Mismatch
from .nodes import TestCaseFunction, place_of
from .outcomes import Failed, Skipped
from .reprs import safe_repr
from .source import error_text, frames_of, lines_of, short_path
from .writer import Writer, terminal_width

RED = {'bold': True, 'red': True}

class Failure:
    """Lines as pieces of text, each with its colours; None stands for the rule between two frames."""
    def __init__(self, text=None):
        self.lines, self.reprcrash = [] if text is None else [[(text, {})]], None
    def add(self, text='', **colours):
        self.lines.append([(text, colours)])
    def add_place(self, path, line, words):
        self.lines.append([(path, RED), (':%d: %s' % (line, words), {})])
    def toterminal(self, writer):
        for line in self.lines:
            writer.sep('_ ') if line is None else writer.line(''.join([writer.markup(text, **colours) for text, colours in line]))
    def __str__(self):
        import io
        writer = Writer(io.StringIO(), 'no')
        self.toterminal(writer)
        return writer.file.getvalue().strip()

class _Telling:
    def __init__(self, config, style, choose):
        self.option, self.style, self.choose, self.failure = config.option, style, choose, Failure()
        self.start = config.invocation_params.dir
    def chain(self, error, seen=()):
        cause = error.__cause__ or (None if error.__suppress_context__ else error.__context__)
        if cause is not None and not any([cause is each for each in seen]):
            self.chain(cause, seen + (error,))
            self.failure.add()
            self.failure.add('The above exception was the direct cause of the following exception:' if error.__cause__ else 'During handling of the above exception, another exception occurred:', yellow=True)
        if self.style == 'value':
            self.failure.add(str(error))
        elif self.style in ('line', 'no'):
            self._error(error, 0)
        else:
            self._frames(error, self.choose(error))
        return self.failure
    def _frames(self, error, frames):
        again = _recursion(frames) if isinstance(error, RecursionError) else None
        is_long = [self.style == 'long' or self.style == 'auto' and at in (0, len(frames) - 1) for at in range(len(frames))]
        frames = frames[:again + 1] if again else frames
        for at, frame in enumerate(frames):
            if at and (is_long[at] or is_long[at - 1]):
                self.failure.lines.append(None)
            (self._long if is_long[at] else self._short)(frame, error if at == len(frames) - 1 else None)
        if not frames:
            self._error(error, 0)
        if again:
            self.failure.add('!!! Recursion detected (same locals & position)')
    def _error(self, error, indent):
        for line in error_text(error).split('\n') if error is not None else ():
            self.failure.add('E   ' + ' ' * indent + line, **RED)
    def _value(self, value):
        return safe_repr(value, None if self.option.verbose > 2 else 240)
    def _short(self, frame, error):
        self.failure.add_place(short_path(frame.file, self.start), frame.line, 'in ' + frame.name)
        self.failure.add('    ' + frame.text)
        self._error(error, 0)
        self._locals(frame, ' ' * 8)
    def _long(self, frame, error):
        add, rows = self.failure.add, []
        for name, value in frame.arguments():
            text = '%s = %s' % (name, self._value(value))
            if rows and len(rows[-1]) + len(text) + 2 <= terminal_width():
                rows[-1] += ', ' + text
            else:
                rows.append(text)
        for row in [''] + rows + [''] * bool(rows):
            add(row)
        lines, failing, indent = frame.listing()
        for at, line in enumerate(lines):
            add(('>   ' if at == failing else '    ') + line)
        self._error(error, indent)
        if self.option.showlocals:
            add()
            self._locals(frame, '')
        add()
        self.failure.add_place(short_path(frame.file, self.start), frame.line, '' if error is None else type(error).__name__)
    def _locals(self, frame, indent):
        for name in sorted(frame.locals) if self.option.showlocals else ():
            if not name.startswith('@'):
                value = frame.locals[name]
                self.failure.add('%s%-10s = %s' % (indent, name, '<builtins>' if name == '__builtins__' else pprint.pformat(value) if self.option.verbose > 1 else safe_repr(value)))

def _recursion(frames):
    seen = {}
    for at, frame in enumerate(frames):
        before = seen.setdefault((frame.file, frame.line), [])
        if frame.locals in before:
            return at
        before.append(frame.locals)

def _from_file(frames, file):
    return next((frames[at:] for at, frame in enumerate(frames) if frame.file == file), frames)

def _with_crash(failure, error):
    frames = frames_of(error)
    if not hasattr(error, 'has_no_headline'):
        place = (frames[-1].file, frames[-1].line) if frames else ('', 0)
        failure.reprcrash = SimpleNamespace(path=place[0], lineno=place[1], message=error_text(error))
    return failure

def _missing_fixture(error):
    failure, item = Failure(), error.item
    for function in [item.function] + [each.func for each in error.askers]:
        file, first = place_of(function)
        failure.add('file %s, line %d' % (file, first))
        for line in lines_of(file)[first - 1:]:
            failure.add('  ' + line.rstrip())
            if line.lstrip().startswith(('def', 'async def')):
                break
    if error.argname in [each.argname for each in error.askers]:
        failure.add("E       recursive dependency involving fixture '%s' detected" % error.argname, red=True)
    else:
        failure.add("E       fixture '%s' not found" % error.argname, red=True)
    failure.add('>       available fixtures: ' + ', '.join(sorted({name for node in item.listchain() for name in node.fixtures})), red=True)
    failure.add(">       use 'pytest --fixtures [testpath]' for help on them.", red=True)
    failure.add()
    failure.add('%s:%d' % (file, first))
    return failure

def describe(item, error):
    if isinstance(error, FixtureLookupError):
        try:
            refuse_if_of_plugin(error.argname)
        except NotImplementedError as refusal:
            return _with_crash(Failure(str(refusal)), refusal)
        return _missing_fixture(error)
    def choose(each):
        frames = _from_file(frames_of(each), place_of(item.function)[0])
        return isinstance(item, TestCaseFunction) and [frame for frame in frames if '__unittest' not in frame.globals] or frames
    style = 'value' if isinstance(error, Failed) and not error.pytrace else item.config.option.tb
    if style == 'native' or isinstance(error, BaseExceptionGroup):
        return _with_crash(Failure(''.join(traceback.format_exception(type(error), error, error.__traceback__)).rstrip('\n')), error)
    return _with_crash(_Telling(item.config, style, choose).chain(error), error)

def short_traceback(config, error):
    return _Telling(config, 'short', frames_of).chain(error)

def _import_frame(config):
    """The frame of importlib with which the real one begins."""
    path = '%s/lib/python3.%d/importlib/__init__.py' % (sys.base_prefix, sys.version_info[1])
    line = 127 if sys.version_info < (3, 10) else 126 if sys.version_info < (3, 12) else 90 if sys.version_info < (3, 13) else 88
    return '%s:%d: in import_module\n    return _bootstrap._gcd_import(name[level:], package, level)\n' % (short_path(path, config.invocation_params.dir), line)

def describe_collection(node, error):
    config, failure = node.config, Failure()
    if isinstance(error, Mismatch):
        text = ('import file mismatch:\nimported module %r has this __file__ attribute:\n  %s\nwhich is not the same as the test file we want to collect:\n  %s\n'
            'HINT: remove __pycache__ / .pyc files and/or use a unique basename for your test file modules' % error.args)
    elif isinstance(error, Skipped):
        text = ("Using pytest.skip outside of a test will skip the entire module. If that's your intention, pass `allow_module_level=True`. "
            'If you want to skip a specific test or an entire class, use the @pytest.mark.skip or @pytest.mark.skipif decorators.')
    elif isinstance(error, ImportError) and os.path.isfile(node.path):
        text = "ImportError while importing test module '%s'.\nHint: make sure your test modules/packages have valid Python names.\nTraceback:\n%s%s" % (
            node.path, _import_frame(config), short_traceback(config, error))
    elif isinstance(error, SyntaxError):
        text = str(short_traceback(config, error))
    else:
        style = 'value' if isinstance(error, Failed) and not error.pytrace else 'long' if config.option.tb == 'long' else 'short'
        return _with_crash(_Telling(config, style, lambda each: _from_file(frames_of(each), str(node.path))).chain(error), error)
    failure.add(text, red=True)
    return failure
