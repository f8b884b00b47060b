# Our own doctest, with the interface of CPython's.
#@ -
import re
import sys
import io
import traceback
from collections import namedtuple

TestResults = namedtuple('TestResults', 'failed attempted')
_flags = 'DONT_ACCEPT_TRUE_FOR_1 DONT_ACCEPT_BLANKLINE NORMALIZE_WHITESPACE ELLIPSIS SKIP IGNORE_EXCEPTION_DETAIL REPORT_UDIFF REPORT_CDIFF REPORT_NDIFF REPORT_ONLY_FIRST_FAILURE FAIL_FAST'.split()
OPTIONFLAGS_BY_NAME = {name: 1 << i for i, name in enumerate(_flags)}
globals().update(OPTIONFLAGS_BY_NAME)
BLANKLINE_MARKER, ELLIPSIS_MARKER = '<BLANKLINE>', '...'

class Example:
    def __init__(self, source, want, exc_msg=None, lineno=0, indent=0, options=None):
        self.source, self.want, self.exc_msg, self.lineno, self.indent, self.options = source, want, exc_msg, lineno, indent, options or {}
class DocTest:
    def __init__(self, examples, globs, name, filename, lineno, docstring):
        self.examples, self.globs, self.name, self.filename, self.lineno, self.docstring = examples, globs.copy(), name, filename, lineno, docstring
    def __repr__(self):
        n = len(self.examples)
        words = 'no examples' if n == 0 else '1 example' if n == 1 else '%d examples' % n
        return '<DocTest %s from %s:%s (%s)>' % (self.name, self.filename, self.lineno, words)
class DocTestFailure(Exception):
    def __init__(self, test, example, got):
        self.test, self.example, self.got = test, example, got
class UnexpectedException(Exception):
    def __init__(self, test, example, exc_info):
        self.test, self.example, self.exc_info = test, example, exc_info

class DocTestParser:
    def get_examples(self, string, name='<string>'):
        lines, found, i = string.expandtabs().split('\n'), [], 0
        while i < len(lines):
            match = re.match(r'( *)>>>(?: (.*))?$', lines[i])
            if not match:
                i += 1
                continue
            at, indent = i, len(match[1])
            source = [match[2] or '']
            i += 1
            while i < len(lines) and re.match(' ' * indent + r'\.\.\.(?: |$)', lines[i]):
                source.append(lines[i][indent + 4:])
                i += 1
            want = []
            while i < len(lines) and lines[i].strip() and not lines[i].lstrip().startswith('>>>'):
                if lines[i][:indent].strip():
                    raise ValueError('line %r of the docstring for %s has inconsistent leading whitespace: %r' % (i + 1, name, lines[i]))
                want.append(lines[i][indent:])
                i += 1
            want = '\n'.join(want) + '\n' if want else ''
            error = re.match(r'Traceback \((?:most recent call last|innermost last)\):\s*$(?:.*?)^(\w+.*)', want, re.M | re.S)
            options = {}
            for words in re.findall(r'#\s*doctest:\s*([^\n]*)', '\n'.join(source)):
                for word in words.replace(',', ' ').split():
                    if word[1:] not in OPTIONFLAGS_BY_NAME:
                        raise ValueError('line %r of the doctest for %s has an invalid option: %r' % (at + 1, name, word))
                    options[OPTIONFLAGS_BY_NAME[word[1:]]] = word[0] == '+'
            if all([not each.strip() or each.strip()[0] == '#' for each in source]):
                continue
            found.append(Example('\n'.join(source) + '\n', want, error[1] if error else None, at, indent, options))
        return found
    def get_doctest(self, string, globs, name, filename, lineno):
        return DocTest(self.get_examples(string, name), globs, name, filename, lineno, string)

class DocTestFinder:
    def __init__(self, verbose=False, parser=None, recurse=True, exclude_empty=True):
        self._parser, self._recurse, self._exclude = parser or DocTestParser(), recurse, exclude_empty
    def find(self, obj, name=None, module=None, globs=None, extraglobs=None):
        name = name or obj.__name__
        if module is None:
            module = obj if isinstance(obj, type(sys)) else sys.modules.get(getattr(obj, '__module__', None))
        if globs is None:
            globs = dict(module.__dict__) if module else {}
        globs.update(extraglobs or {})
        globs.setdefault('__name__', '__main__')
        found = []
        self._within(found, obj, name, module, globs, set())
        return sorted(found, key=lambda test: test.name)
    def _within(self, found, obj, name, module, globs, seen):
        if id(obj) in seen:
            return
        seen.add(id(obj))
        doc = getattr(obj, '__doc__', None)
        doc = doc if isinstance(doc, str) else ''
        if doc or not self._exclude:
            test = self._parser.get_doctest(doc, globs, name, getattr(module, '__file__', None), self._line(obj, module, doc))
            if test.examples or not self._exclude:
                found.append(test)
        if not self._recurse or not isinstance(obj, (type, type(sys))):
            return
        for key, value in list(obj.__dict__.items()):
            if isinstance(value, (staticmethod, classmethod)):
                value = value.__func__
            if isinstance(value, property) or isinstance(value, type) or callable(value) and hasattr(value, '__code__'):
                if getattr(value, '__module__', module and module.__name__) == (module and module.__name__):
                    self._within(found, value, name + '.' + key, module, globs, seen)
        for key, value in getattr(obj, '__test__', {}).items() if isinstance(obj, type(sys)) else ():
            if isinstance(value, str):
                found.append(self._parser.get_doctest(value, globs, '%s.__test__.%s' % (name, key), getattr(module, '__file__', None), None))
    def _line(self, obj, module, doc):
        try:
            with open(module.__file__) as file:
                lines = file.read().split('\n')
        except Exception:
            return None
        at = 0
        if isinstance(obj, property):
            obj = obj.fget
        if isinstance(obj, type):
            at = next((i for i, line in enumerate(lines) if re.match(r'\s*class\s+%s\b' % obj.__name__, line)), 0)
        elif hasattr(obj, '__code__'):
            at = obj.__code__.co_firstlineno - 1
        first = doc.split('\n')[0]
        for i in range(at, len(lines)):
            if ('"""' in lines[i] or "'''" in lines[i]) and first.strip() in lines[i]:
                return i
        return at

class OutputChecker:
    def check_output(self, want, got, optionflags):
        if got == want:
            return True
        if not optionflags & DONT_ACCEPT_TRUE_FOR_1 and (got, want) in (('True\n', '1\n'), ('False\n', '0\n')):
            return True
        if not optionflags & DONT_ACCEPT_BLANKLINE:
            want = re.sub(r'(?m)^%s\s*?$' % re.escape(BLANKLINE_MARKER), '', want)
            got = re.sub(r'(?m)^[^\S\n]+$', '', got)
            if got == want:
                return True
        if optionflags & NORMALIZE_WHITESPACE:
            got, want = ' '.join(got.split()), ' '.join(want.split())
            if got == want:
                return True
        if optionflags & ELLIPSIS and '...' in want:
            return re.fullmatch('.*'.join([re.escape(part) for part in want.split('...')]), got, re.S) is not None
        return False
    def output_difference(self, example, got, optionflags):
        want = example.want
        if not optionflags & DONT_ACCEPT_BLANKLINE:
            got = re.sub(r'(?m)^[ ]*(?=\n)', BLANKLINE_MARKER, got)
        shown = lambda text: ''.join(['    ' + line + '\n' if line else '\n' for line in text.rstrip('\n').split('\n')])
        if want and got:
            return 'Expected:\n%sGot:\n%s' % (shown(want), shown(got))
        return 'Expected:\n%sGot nothing\n' % shown(want) if want else 'Expected nothing\nGot:\n%s' % shown(got) if got else 'Expected nothing\nGot nothing\n'

class DocTestRunner:
    DIVIDER = '*' * 70
    def __init__(self, checker=None, verbose=None, optionflags=0):
        self._checker, self.optionflags = checker or OutputChecker(), optionflags
        self._verbose = '-v' in sys.argv if verbose is None else verbose
        self.tries = self.failures = 0
        self._told = []
    def _head(self, test, example):
        place = test.filename or test.name
        if test.filename and test.lineno is not None:
            line = 'File "%s", line %s, in %s' % (test.filename, test.lineno + example.lineno + 1, test.name)
        elif test.filename:
            line = 'File "%s", line ?, in %s' % (test.filename, test.name)
        else:
            line = 'Line %s, in %s' % (example.lineno + 1, test.name)
        return self.DIVIDER + '\n' + line + '\nFailed example:\n' + ''.join(['    ' + each + '\n' if each else '\n' for each in example.source.rstrip('\n').split('\n')])
    def report_failure(self, out, test, example, got):
        out(self._head(test, example) + self._checker.output_difference(example, got, self.optionflags))
    def report_unexpected_exception(self, out, test, example, exc_info):
        told = ''.join(traceback.format_exception(*exc_info))
        out(self._head(test, example) + 'Exception raised:\n' + ''.join(['    ' + each + '\n' if each else '\n' for each in told.rstrip('\n').split('\n')]))
    def run(self, test, compileflags=None, out=None, clear_globs=True):
        stdout = sys.stdout
        out = out or stdout.write
        failures = tries = 0
        for number, example in enumerate(test.examples):
            flags = self.optionflags
            for flag, on in example.options.items():
                flags = flags | flag if on else flags & ~flag
            if flags & SKIP:
                continue
            tries += 1
            if self._verbose:
                out('Trying:\n%sExpecting%s\n' % (''.join(['    ' + each + '\n' for each in example.source.rstrip('\n').split('\n')]), ':\n' + ''.join(['    ' + each + '\n' for each in example.want.rstrip('\n').split('\n')]).rstrip('\n') if example.want else ' nothing'))
            error, sys.stdout = None, io.StringIO()
            try:
                exec(compile(example.source, '<doctest %s[%d]>' % (test.name, number), 'single'), test.globs)
            except KeyboardInterrupt:
                raise
            except BaseException as caught:
                error = caught
            finally:
                got, sys.stdout = sys.stdout.getvalue(), stdout
            if error is None:
                good, told = self._checker.check_output(example.want, got, flags), None
            else:
                last = ''.join(traceback.format_exception_only(type(error), error))
                told = ''.join(traceback.format_exception(type(error), error, error.__traceback__))
                if example.exc_msg is None:
                    good = False
                else:
                    wanted = example.exc_msg + '\n' if not example.exc_msg.endswith('\n') else example.exc_msg
                    good, got = self._checker.check_output(wanted, last, flags), told
                    if not good and flags & IGNORE_EXCEPTION_DETAIL:
                        short = lambda text: text.partition(':')[0].rpartition('.')[2].strip()
                        good = short(wanted) == short(last)
                    if not good:
                        got = got + told if got != told else told
            if good:
                if self._verbose:
                    out('ok\n')
                continue
            failures += 1
            if error is not None and example.exc_msg is None:
                self.report_unexpected_exception(out, test, example, (type(error), error, error.__traceback__))
            else:
                usual, self.optionflags = self.optionflags, flags
                self.report_failure(out, test, example, got)
                self.optionflags = usual
            if flags & FAIL_FAST:
                break
        self.tries += tries
        self.failures += failures
        self._told.append((test.name, failures, tries))
        return TestResults(failures, tries)
    def summarize(self, verbose=None):
        verbose = self._verbose if verbose is None else verbose
        told = sorted(self._told)
        none = [name for name, _, tries in told if tries == 0]
        passed = [(name, tries) for name, failures, tries in told if tries and not failures]
        failed = [each for each in told if each[1]]
        if verbose:
            if none:
                print(len(none), 'items had no tests:')
                print('\n'.join(['    ' + name for name in sorted(none)]))
            if passed:
                print(len(passed), 'items passed all tests:')
                print('\n'.join([' %3d tests in %s' % (tries, name) for name, tries in passed]))
        if failed:
            print(self.DIVIDER)
            print(len(failed), 'items had failures:')
            print('\n'.join([' %3d of %3d in %s' % (failures, tries, name) for name, failures, tries in failed]))
        if verbose:
            print(self.tries, 'tests in', len(told), 'items.')
            print(self.tries - self.failures, 'passed and', self.failures, 'failed.')
        if self.failures:
            print('***Test Failed***', self.failures, 'failures.')
        elif verbose:
            print('Test passed.')
        return TestResults(self.failures, self.tries)

def testmod(m=None, name=None, globs=None, verbose=None, report=True, optionflags=0, extraglobs=None, raise_on_error=False, exclude_empty=False):
    m = sys.modules['__main__'] if m is None else m
    runner = DocTestRunner(verbose=verbose, optionflags=optionflags)
    for test in DocTestFinder(exclude_empty=exclude_empty).find(m, name or m.__name__, globs=globs, extraglobs=extraglobs):
        runner.run(test)
    if report:
        runner.summarize()
    return TestResults(runner.failures, runner.tries)
def testfile(filename, module_relative=True, name=None, package=None, globs=None, verbose=None, report=True, optionflags=0, **kw):
    with open(filename) as file:
        text = file.read()
    runner = DocTestRunner(verbose=verbose, optionflags=optionflags)
    runner.run(DocTestParser().get_doctest(text, {**(globs or {}), '__name__': '__main__'}, name or filename.rpartition('/')[2], filename, 0))
    if report:
        runner.summarize()
    return TestResults(runner.failures, runner.tries)
def run_docstring_examples(f, globs, verbose=False, name='NoName', compileflags=None, optionflags=0):
    runner = DocTestRunner(verbose=verbose, optionflags=optionflags)
    for test in DocTestFinder(recurse=False).find(f, name, globs=globs):
        runner.run(test)
def DocTestSuite(module=None, globs=None, **kw):
    import unittest
    module = __import__(module) if isinstance(module, str) else module
    suite = unittest.TestSuite()
    for test in DocTestFinder().find(module, globs=globs):
        def check(test=test):
            said = io.StringIO()
            if DocTestRunner(verbose=False).run(test, out=said.write).failed:
                raise AssertionError('Failed doctest test for %s\n%s' % (test.name, said.getvalue()))
        suite.addTest(unittest.FunctionTestCase(check, description=test.name))
    return suite
def _main():
    args = [each for each in sys.argv[1:] if each != '-v']
    for name in args:
        if name.endswith('.py'):
            import os
            sys.path.insert(0, os.path.dirname(name))
            found = testmod(__import__(os.path.basename(name)[:-3]), verbose='-v' in sys.argv)
        else:
            found = testfile(name, verbose='-v' in sys.argv)
        if found.failed:
            sys.exit(1)
if __name__ == '__main__':
    _main()
