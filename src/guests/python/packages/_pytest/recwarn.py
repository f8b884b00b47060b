# Warnings: pytest's own, those that a test expects, and the recording of all others for the summary.
#@ -
import builtins
import re
import warnings
from contextlib import contextmanager
from .outcomes import UsageError, fail

def _kind(name, *bases):
    return type(name, bases, {'__module__': 'pytest'})
PytestWarning = _kind('PytestWarning', UserWarning)
PytestDeprecationWarning = _kind('PytestDeprecationWarning', PytestWarning, DeprecationWarning)
PytestRemovedIn9Warning = _kind('PytestRemovedIn9Warning', PytestDeprecationWarning)
(PytestAssertRewriteWarning, PytestCollectionWarning, PytestConfigWarning, PytestReturnNotNoneWarning, PytestUnhandledCoroutineWarning, PytestUnhandledThreadExceptionWarning,
    PytestUnknownMarkWarning, PytestUnraisableExceptionWarning) = [_kind('Pytest%sWarning' % each, PytestWarning)
    for each in 'AssertRewrite Collection Config ReturnNotNone UnhandledCoroutine UnhandledThreadException UnknownMark UnraisableException'.split()]

def _apply(text, is_literal):
    action, message, category, module, line = ([each.strip() for each in text.split(':')] + [''] * 4)[:5]
    home, _, name = (category or 'Warning').rpartition('.')
    actions = [each for each in ('default', 'always', 'ignore', 'module', 'once', 'error') if each.startswith(action)]
    try:
        if not actions:
            raise ValueError('invalid action: %r' % action)
        kind = getattr(__import__(home, None, None, [name]) if home else builtins, name)
    except (ValueError, ImportError, AttributeError) as error:
        raise UsageError('while parsing the following warning configuration:\n\n  %s\n\nThis error occurred:\n\n%s\n' % (text, error))
    if is_literal:
        message, module = re.escape(message), module and re.escape(module) + r'\Z'
    warnings.filterwarnings(actions[0], message, kind, module, int(line or 0))

@contextmanager
def recording(config, item=None):
    if 'warnings' in config.pluginmanager.blocked:
        yield
        return
    with warnings.catch_warnings(record=True) as log:
        for kind in (DeprecationWarning, PendingDeprecationWarning):
            warnings.filterwarnings('always', category=kind)
        for each in config.getini('filterwarnings'):
            _apply(each, False)
        for each in config.option.pythonwarnings or ():
            _apply(each, True)
        for mark in item.iter_markers('filterwarnings') if item else ():
            for each in mark.args:
                _apply(each, False)
        try:
            yield
        finally:
            for each in log:
                config.terminal.warned(each, item)

class WarningsRecorder:
    def __enter__(self):
        self._catching = warnings.catch_warnings(record=True)
        self.list = self._catching.__enter__()
        warnings.simplefilter('always')
        return self
    def __exit__(self, *info):
        self._catching.__exit__(*info)
    def __getitem__(self, at):
        return self.list[at]
    def __iter__(self):
        return iter(self.list)
    def __len__(self):
        return len(self.list)
    def pop(self, cls=Warning):
        fitting = [each for each in self.list if each.category is cls] or [each for each in self.list if issubclass(each.category, cls)]
        if not fitting:
            raise AssertionError('%r not found in warning list' % cls)
        self.list.remove(fitting[0])
        return fitting[0]
    def clear(self):
        self.list[:] = []

class WarningsChecker(WarningsRecorder):
    def __init__(self, expected, match):
        self.expected, self.match = expected if isinstance(expected, tuple) else (expected,), match
        for each in self.expected:
            if not isinstance(each, type) or not issubclass(each, Warning):
                raise TypeError('exceptions must be derived from Warning, not %s' % type(each))
    def __exit__(self, kind, error, trace):
        super().__exit__(kind, error, trace)
        if error is not None and not isinstance(error, Exception):
            return
        of_kind = [each for each in self if issubclass(each.category, self.expected)]
        fitting = [each for each in of_kind if self.match is None or re.search(self.match, str(each.message))]
        for each in self:
            if each not in fitting:
                warnings.warn_explicit(each.message, each.category, each.filename, each.lineno)
        if not fitting:
            which = ' matching the regex were emitted.\n Regex: %s' % self.match if of_kind else ' were emitted.'
            fail('DID NOT WARN. No warnings of type %s%s\n Emitted warnings: %s.' % (self.expected, which, [each.message for each in self]))

def warns(expected_warning=Warning, *args, match=None, **kwargs):
    if not args:
        return WarningsChecker(expected_warning, match)
    with WarningsChecker(expected_warning, None):
        return args[0](*args[1:], **kwargs)

def deprecated_call(*args, **kwargs):
    return warns((DeprecationWarning, PendingDeprecationWarning, FutureWarning), *args, **kwargs)
