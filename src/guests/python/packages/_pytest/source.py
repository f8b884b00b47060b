# The frames that an exception passed, and their lines of source.
#@ -
import ast
import linecache
import os
import textwrap
import traceback

_OWN = os.path.dirname(__file__) + '/'

def short_path(path, start=None):
    if not os.path.isabs(path):
        return path
    relative = os.path.relpath(path, start or os.getcwd())
    return relative if len(relative) < len(path) else path

def lines_of(file):
    return [line.rstrip('\r\n').lstrip('\ufeff').partition(' #@ ')[0] for line in linecache.getlines(file)]

_starts = {}
def _statement_starts(file):
    if file not in _starts:
        starts, waiting = set(), []
        try:
            waiting = list(ast.parse('\n'.join(lines_of(file))).body)
        except SyntaxError:
            pass
        while waiting:
            node = waiting.pop()
            starts.update([each.lineno for each in [node, *getattr(node, 'decorator_list', ())] if hasattr(each, 'lineno')])
            for field in ('body', 'handlers', 'cases', 'orelse', 'finalbody'):
                waiting += getattr(node, field, None) or []
            # The lines of `else:` and `finally:` have no node.
            starts.update([getattr(node, field)[0].lineno - 1 for field in ('orelse', 'finalbody') if getattr(node, field, None)
                and lines_of(file)[getattr(node, field)[0].lineno - 2].strip() in ('else:', 'finally:')])
        _starts[file] = sorted(starts)
    return _starts[file]

class Frame:
    def __init__(self, trace):
        frame = trace.tb_frame
        self.code, self.line, self.locals, self.globals = frame.f_code, trace.tb_lineno, frame.f_locals, frame.f_globals
        self.file, self.name = self.code.co_filename, self.code.co_name
        self.path, self.lineno = self.file, self.line - 1
    @property
    def is_hidden(self):
        is_machinery = self.file.startswith((_OWN, '<frozen importlib')) or self.file.endswith(('/importlib/__init__.py', '/importlib.py', '/ast.py'))
        # CPython's warn() is built in, and leaves no frames.
        is_machinery = is_machinery or self.globals.get('__name__') == 'warnings'
        return is_machinery or self.locals.get('__tracebackhide__', self.globals.get('__tracebackhide__', False))
    @property
    def text(self):
        return ''.join(lines_of(self.file)[self.line - 1:self.line]).strip() or '???'
    def arguments(self):
        code = self.code
        count = getattr(code, 'co_argcount', 0) + getattr(code, 'co_kwonlyargcount', 0) + bin(getattr(code, 'co_flags', 0) & 12).count('1')
        return [(name, self.locals[name]) for name in getattr(code, 'co_varnames', ())[:count] if name in self.locals]
    def listing(self):
        """The function down to the end of the statement that failed, which of its lines that is, and how far that statement is indented."""
        lines, first = lines_of(self.file), min(max(self.code.co_firstlineno, 1), self.line)
        if self.line > len(lines):
            return ['???'], 0, 0
        starts = _statement_starts(self.file) or [self.line, self.line + 1]
        start = max([each for each in starts if first <= each <= self.line], default=self.line)
        end = min([each for each in starts if each > self.line], default=len(lines) + 1) - 1
        while end > self.line and lines[end - 1].strip()[:1] in ('', '#'):
            end -= 1
        shown = textwrap.dedent('\n'.join(lines[first - 1:end])).split('\n')
        return shown, self.line - first, len(shown[start - first]) - len(shown[start - first].lstrip())

def frames_of(error, with_hidden=False):
    frames, trace = [], error.__traceback__
    while trace is not None:
        frames.append(Frame(trace))
        trace = trace.tb_next
    return frames if with_hidden else [each for each in frames if not each.is_hidden]

def error_text(error, is_short=True):
    text = ''.join(traceback.format_exception_only(type(error), error)).rstrip()
    # As in the real one, an explanation with a single quote in it keeps the name before it.
    return text[len('AssertionError: '):] if is_short and isinstance(error, AssertionError) and repr(error).startswith("AssertionError('assert ") else text
