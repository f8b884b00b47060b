# What came of one phase of a test, or of collecting a file.
#@ -
import time
from .outcomes import Exit
from .raises import ExceptionInfo
from .source import frames_of

class CallInfo:
    def __init__(self, function, when):
        self.when, self.excinfo, self.start = when, None, time.time()
        began = time.perf_counter()
        try:
            self.result = function()
        except (Exit, KeyboardInterrupt):
            raise
        except BaseException as error:
            self.excinfo = ExceptionInfo(error)
        self.duration, self.stop = time.perf_counter() - began, time.time()

def skip_place(error):
    frames = frames_of(error)
    return (frames[-1].file, frames[-1].line) if frames else ('', 0)

class TestReport:
    __test__ = False
    def __init__(self, node, when, duration=0):
        self.node, self.nodeid, self.when, self.duration = node, node.nodeid, when, duration
        self.outcome, self.longrepr, self.keywords = 'passed', None, node.keywords
        self.sections, self.user_properties = list(getattr(node, 'sections', ())), list(getattr(node, 'user_properties', ()))
    def __repr__(self):
        return '<TestReport %r when=%r outcome=%r>' % (self.nodeid, self.when, self.outcome)
    def _captured(self, name):
        return ''.join([text for title, text in self.sections if title.startswith('Captured ' + name)])
    passed = property(lambda self: self.outcome == 'passed')
    failed = property(lambda self: self.outcome == 'failed')
    skipped = property(lambda self: self.outcome == 'skipped')
    location = property(lambda self: self.node.location)
    fspath = property(lambda self: self.nodeid.partition('::')[0])
    head_line = property(lambda self: getattr(self.node, 'title', self.nodeid))
    longreprtext = property(lambda self: '' if self.longrepr is None else str(self.longrepr).strip())
    capstdout = property(lambda self: self._captured('stdout'))
    capstderr = property(lambda self: self._captured('stderr'))
    caplog = property(lambda self: self._captured('log'))
    @property
    def status(self):
        """Under what it is counted, its letter and its word."""
        if hasattr(self, 'wasxfail') and not self.failed:
            return ('xfailed', 'x', 'XFAIL') if self.skipped else ('xpassed', 'X', 'XPASS')
        if self.when != 'call' and not self.skipped:
            return ('error', 'E', 'ERROR') if self.failed else ('', '', '')
        return self.outcome, {'passed': '.', 'failed': 'F', 'skipped': 's'}[self.outcome], self.outcome.upper()
