# Our own unittest, with the interface of CPython's.
#@ -
import sys
import time
import traceback

__unittest = True
class SkipTest(Exception):
    pass
class _ShouldStop(Exception):
    pass

def _short(value):
    return repr(value)
def _without(text, start, end):
    skipped = len(text) - start - end
    return '%s[%d chars]%s' % (text[:start], skipped, text[len(text) - end:]) if skipped > 12 else text
def _cut(first, second):
    """Both, with what they share at the start left out where they are long."""
    a, b = repr(first), repr(second)
    most = max(len(a), len(b))
    if most <= 80:
        return a, b
    n = 0
    while n < min(len(a), len(b)) and a[n] == b[n]:
        n += 1
    room = 80 - (most - n + 17)
    if room > 5:
        head = _without(a[:n], 5, room)
        return head + a[n:], head + b[n:]
    head = _without(a[:n], 5, 5)
    return head + _without(a[n:], 41, 5), head + _without(b[n:], 41, 5)

class _Raises:
    def __init__(self, test, kind, pattern=None, msg=None):
        self.test, self.expected, self.msg = test, kind, msg
        if isinstance(pattern, (str, bytes)):
            import re
            pattern = re.compile(pattern)
        self.pattern = pattern
    def _raise(self, text):
        raise self.test.failureException(self.test._formatMessage(self.msg, text))
    def _name(self):
        try:
            return self.expected.__name__
        except AttributeError:
            return str(self.expected)
    def __enter__(self):
        return self
    def __exit__(self, kind, value, trace):
        if kind is None:
            self._raise(self._name() + ' not raised')
        if not issubclass(kind, self.expected):
            return False
        self.exception = value.with_traceback(None)
        if self.pattern and not self.pattern.search(str(value)):
            self._raise('"%s" does not match "%s"' % (self.pattern.pattern, str(value)))
        return True

class _Warns(_Raises):
    def __enter__(self):
        import warnings
        self._caught = warnings.catch_warnings(record=True)
        self.warnings = self._caught.__enter__()
        warnings.simplefilter('always')
        return self
    def __exit__(self, kind, value, trace):
        self._caught.__exit__(kind, value, trace)
        if kind is not None:
            return False
        first = None
        for each in self.warnings:
            if issubclass(each.category, self.expected):
                first = first or each.message
                if self.pattern is None or self.pattern.search(str(each.message)):
                    self.warning, self.filename, self.lineno = each.message, each.filename, each.lineno
                    return
        if first is not None:
            self._raise('"%s" does not match "%s"' % (self.pattern.pattern, str(first)))
        self._raise(self._name() + ' not triggered')

class _Logs:
    def __init__(self, test, logger, level, none):
        self.test, self.none = test, none
        self.logger_name, self.level = logger, level
    def __enter__(self):
        import logging
        self.output, self.records = [], []
        outer = self
        class Keep(logging.Handler):
            def emit(self, record):
                outer.records.append(record)
                outer.output.append(self.format(record))
        level = logging.INFO if self.level is None else self.level
        self.level = getattr(logging, level) if isinstance(level, str) else level
        named = self.logger_name
        self.logger = named if isinstance(named, logging.Logger) else logging.getLogger(named)
        handler = Keep()
        handler.setLevel(self.level)
        handler.setFormatter(logging.Formatter('%(levelname)s:%(name)s:%(message)s'))
        self._old = self.logger.handlers[:], self.logger.level, self.logger.propagate
        self.logger.handlers = [handler]
        self.logger.setLevel(self.level)
        self.logger.propagate = False
        return None if self.none else self
    def __exit__(self, kind, value, trace):
        import logging
        self.logger.handlers, level, self.logger.propagate = self._old
        self.logger.setLevel(level)
        if kind is not None:
            return False
        name = logging.getLevelName(self.level)
        if self.none:
            if self.records:
                self.test.fail(self.test._formatMessage(None, 'Unexpected logs found: %r' % self.output))
        elif not self.records:
            self.test.fail('no logs of level %s or higher triggered on %s' % (name, self.logger.name))

class _SubTest:
    def __init__(self, test, message, params):
        self.test_case, self._message, self.params = test, message, params
        self.failureException = test.failureException
    def _words(self):
        words = [] if self._message is None else ['[%s]' % self._message]
        if self.params:
            words.append('(%s)' % ', '.join(['%s=%r' % pair for pair in self.params.items()]))
        return ' '.join(words) or '(<subtest>)'
    def id(self):
        return self.test_case.id() + ' ' + self._words()
    def shortDescription(self):
        return self.test_case.shortDescription()
    def __str__(self):
        return '%s %s' % (self.test_case, self._words())
class _InSubTest:
    def __init__(self, test, part):
        self.test, self.part = test, part
    def __enter__(self):
        test = self.test
        self.outer, test._subtest = test._subtest, self.part
        if self.outer is not None:
            self.part.params = {**self.outer.params, **self.part.params}
    def __exit__(self, kind, value, trace):
        self.test._subtest = self.outer
        if kind is None:
            return False
        result = self.test._result
        if issubclass(kind, SkipTest):
            result.addSkip(self.part, str(value))
            return True
        if result is None or not issubclass(kind, Exception) or issubclass(kind, _ShouldStop):
            return False
        self.test._passed = False
        result.addSubTest(self.test, self.part, (kind, value, trace))
        if result.failfast:
            raise _ShouldStop
        return True

class TestCase:
    failureException = AssertionError
    longMessage = True
    maxDiff = 640
    _classSetupFailed = False
    _class_cleanups = ()
    def __init__(self, methodName='runTest'):
        self._testMethodName, self._result, self._subtest, self._cleanups = methodName, None, None, []
        self._kinds = {dict: 'assertDictEqual', list: 'assertListEqual', tuple: 'assertTupleEqual', set: 'assertSetEqual', frozenset: 'assertSetEqual', str: 'assertMultiLineEqual'}
        method = getattr(self, methodName, None)
        if method is None and methodName != 'runTest':
            raise ValueError('no such test method in %s: %s' % (self.__class__, methodName))
        self._testMethodDoc = getattr(method, '__doc__', None)
    def addTypeEqualityFunc(self, typeobj, function):
        self._kinds[typeobj] = function
    def setUp(self):
        pass
    def tearDown(self):
        pass
    @classmethod
    def setUpClass(cls):
        pass
    @classmethod
    def tearDownClass(cls):
        pass
    def addCleanup(self, function, /, *args, **kwargs):
        self._cleanups.append((function, args, kwargs))
    def enterContext(self, cm):
        value = cm.__enter__()
        self.addCleanup(cm.__exit__, None, None, None)
        return value
    @classmethod
    def addClassCleanup(cls, function, /, *args, **kwargs):
        cls._class_cleanups = list(cls._class_cleanups) + [(function, args, kwargs)]
    @classmethod
    def doClassCleanups(cls):
        waiting, cls._class_cleanups = list(cls._class_cleanups), ()
        while waiting:
            function, args, kwargs = waiting.pop()
            function(*args, **kwargs)
    def countTestCases(self):
        return 1
    def defaultTestResult(self):
        return TestResult()
    def shortDescription(self):
        return self._testMethodDoc.strip().split('\n')[0].strip() if self._testMethodDoc else None
    def id(self):
        return '%s.%s' % (_named(self.__class__), self._testMethodName)
    def __eq__(self, other):
        return type(self) is type(other) and self._testMethodName == other._testMethodName
    def __hash__(self):
        return hash((type(self), self._testMethodName))
    def __str__(self):
        name = _named(self.__class__)
        return '%s (%s)' % (self._testMethodName, name + '.' + self._testMethodName if sys.version_info >= (3, 11) else name)
    def __repr__(self):
        return '<%s testMethod=%s>' % (_named(self.__class__), self._testMethodName)
    def subTest(self, msg=None, **params):
        return _InSubTest(self, _SubTest(self, msg, params))
    def _call(self, method):
        return method()
    def _attempt(self, method):
        try:
            self._call(method)
            return True
        except KeyboardInterrupt:
            raise
        except SkipTest as why:
            self._result.addSkip(self, str(why))
        except _ShouldStop:
            pass
        except BaseException as error:
            if self._expects:
                self._expected = (type(error), error, error.__traceback__)
            elif isinstance(error, self.failureException):
                self._result.addFailure(self, (type(error), error, error.__traceback__))
            else:
                self._result.addError(self, (type(error), error, error.__traceback__))
        self._passed = False
        return False
    def run(self, result=None):
        own = result is None
        if own:
            result = self.defaultTestResult()
            result.startTestRun()
        result.startTest(self)
        try:
            method = getattr(self, self._testMethodName)
            kind = self.__class__
            if getattr(kind, '__unittest_skip__', False) or getattr(method, '__unittest_skip__', False):
                result.addSkip(self, getattr(kind, '__unittest_skip_why__', '') or getattr(method, '__unittest_skip_why__', ''))
                if sys.version_info[:3] == (3, 12, 1):
                    result.testsRun -= 1  # that version alone
                return result
            fails = getattr(kind, '__unittest_expecting_failure__', False) or getattr(method, '__unittest_expecting_failure__', False)
            self._result, self._passed, self._expected, self._expects = result, True, None, False
            started = time.perf_counter()
            if self._attempt(self.setUp):
                self._expects = fails
                self._attempt(method)
                self._expects = False
                self._attempt(self.tearDown)
            self.doCleanups()
            if hasattr(result, 'addDuration'):
                result.addDuration(self, time.perf_counter() - started)
            if fails and self._expected:
                result.addExpectedFailure(self, self._expected)
            elif fails and self._passed:
                result.addUnexpectedSuccess(self)
            elif self._passed:
                result.addSuccess(self)
            return result
        finally:
            result.stopTest(self)
            self._result = None
            if own:
                result.stopTestRun()
    def doCleanups(self):
        while self._cleanups:
            function, args, kwargs = self._cleanups.pop()
            if self._result is None:
                function(*args, **kwargs)
            else:
                self._attempt(lambda: function(*args, **kwargs))
        return self._result is None or self._passed
    def __call__(self, *args, **kw):
        return self.run(*args, **kw)
    def debug(self):
        self.setUp()
        getattr(self, self._testMethodName)()
        self.tearDown()
        self.doCleanups()
    def skipTest(self, reason):
        raise SkipTest(reason)
    def fail(self, msg=None):
        raise self.failureException(msg)
    def _formatMessage(self, msg, text):
        if not self.longMessage:
            return msg or text
        return text if msg is None else '%s : %s' % (text, msg)
    def _check(self, holds, text, msg):
        if not holds:
            raise self.failureException(self._formatMessage(msg, text))

    def assertTrue(self, expr, msg=None):
        if not expr:
            raise self.failureException(self._formatMessage(msg, '%s is not true' % _short(expr)))
    def assertFalse(self, expr, msg=None):
        if expr:
            raise self.failureException(self._formatMessage(msg, '%s is not false' % _short(expr)))
    def assertEqual(self, first, second, msg=None):
        if type(first) is type(second) and type(first) in self._kinds:
            function = self._kinds[type(first)]
            if isinstance(function, str):
                function = getattr(self, function)
            return function(first, second, msg=msg)
        if not first == second:
            raise self.failureException(self._formatMessage(msg, '%s != %s' % _cut(first, second)))
    def assertNotEqual(self, first, second, msg=None):
        if not first != second:
            raise self.failureException(self._formatMessage(msg, '%s == %s' % (_short(first), _short(second))))
    def _near(self, first, second, places, delta):
        if places is not None and delta is not None:
            raise TypeError('specify delta or places not both')
        diff = abs(first - second)
        if delta is not None:
            return diff <= delta, diff, '%s delta' % _short(delta)
        places = 7 if places is None else places
        return round(diff, places) == 0, diff, '%r places' % places
    def assertAlmostEqual(self, first, second, places=None, msg=None, delta=None):
        if first == second:
            return
        near, diff, within = self._near(first, second, places, delta)
        self._check(near, '%s != %s within %s (%s difference)' % (_short(first), _short(second), within, _short(diff)), msg)
    def assertNotAlmostEqual(self, first, second, places=None, msg=None, delta=None):
        near, diff, within = self._near(first, second, places, delta)
        end = ' (%s difference)' % _short(diff) if delta is not None else ''
        self._check(first != second and not near, '%s == %s within %s%s' % (_short(first), _short(second), within, end), msg)
    def _cutMessage(self, message, diff):
        if self.maxDiff is None or len(diff) <= self.maxDiff:
            return message + diff
        return message + '\nDiff is %s characters long. Set self.maxDiff to None to see it.' % len(diff)
    def assertSequenceEqual(self, first, second, msg=None, seq_type=None):
        name = 'sequence'
        if seq_type is not None:
            name = seq_type.__name__
            for each, word in ((first, 'First'), (second, 'Second')):
                if not isinstance(each, seq_type):
                    raise self.failureException('%s sequence is not a %s: %s' % (word, name, _short(each)))
        if first == second:
            return
        differing = '%ss differ: %s != %s\n' % ((name.capitalize(),) + _cut(first, second))
        shorter = min(len(first), len(second))
        for i in range(shorter):
            if first[i] != second[i]:
                differing += '\nFirst differing element %d:\n%s\n%s\n' % (i, *_cut(first[i], second[i]))
                break
        else:
            if len(first) == len(second) and seq_type is None and type(first) != type(second):
                return
        for one, other, word in ((first, second, 'First'), (second, first, 'Second')):
            if len(one) > len(other):
                differing += '\n%s %s contains %d additional elements.\n' % (word, name, len(one) - len(other))
                differing += 'First extra element %d:\n%s\n' % (len(other), _short(one[len(other)]))
        raise self.failureException(self._formatMessage(msg, self._cutMessage(differing, self._diff(first, second))))
    def _diff(self, first, second):
        import difflib, pprint
        return '\n' + '\n'.join(difflib.ndiff(pprint.pformat(first).splitlines(), pprint.pformat(second).splitlines()))
    def assertListEqual(self, list1, list2, msg=None):
        self.assertSequenceEqual(list1, list2, msg, seq_type=list)
    def assertTupleEqual(self, tuple1, tuple2, msg=None):
        self.assertSequenceEqual(tuple1, tuple2, msg, seq_type=tuple)
    def assertSetEqual(self, set1, set2, msg=None):
        lines = []
        for extra, word in ((set1 - set2, 'first'), (set2 - set1, 'second')):
            if extra:
                lines.append('Items in the %s set but not the %s:' % (word, 'second' if word == 'first' else 'first'))
                lines += [repr(each) for each in extra]
        if lines:
            raise self.failureException(self._formatMessage(msg, '\n'.join(lines)))
    def assertDictEqual(self, d1, d2, msg=None):
        self.assertIsInstance(d1, dict, 'First argument is not a dictionary')
        self.assertIsInstance(d2, dict, 'Second argument is not a dictionary')
        if d1 != d2:
            raise self.failureException(self._formatMessage(msg, self._cutMessage('%s != %s' % _cut(d1, d2), self._diff(d1, d2))))
    def assertMultiLineEqual(self, first, second, msg=None):
        self.assertIsInstance(first, str, 'First argument is not a string')
        self.assertIsInstance(second, str, 'Second argument is not a string')
        if first != second:
            import difflib
            a, b = first, second
            if '\n' not in first.strip('\n') and '\n' not in second.strip('\n'):
                a, b = a + '\n', b + '\n'
            a, b = a.splitlines(keepends=True), b.splitlines(keepends=True)
            ended = a[-1:] and not a[-1].endswith('\n') and b[-1:] and not b[-1].endswith('\n')
            if ended:
                a[-1] += '\n'
                b[-1] += '\n'
            diff = '\n' + ''.join(difflib.ndiff(a, b))
            raise self.failureException(self._formatMessage(msg, self._cutMessage('%s != %s' % _cut(first, second), diff)))
    def assertCountEqual(self, first, second, msg=None):
        a, b = list(first), list(second)
        told = []
        for each in a + b:
            if each not in [one for _, _, one in told]:
                told.append((a.count(each), b.count(each), each))
        told = [each for each in told if each[0] != each[1]]
        if told:
            lines = ['First has %d, Second has %d:  %r' % each for each in told]
            raise self.failureException(self._formatMessage(msg, 'Element counts were not equal:\n' + '\n'.join(lines)))
    def assertIn(self, member, container, msg=None):
        if member not in container:
            raise self.failureException(self._formatMessage(msg, '%s not found in %s' % (_short(member), _short(container))))
    def assertNotIn(self, member, container, msg=None):
        if member in container:
            raise self.failureException(self._formatMessage(msg, '%s unexpectedly found in %s' % (_short(member), _short(container))))
    def assertIs(self, expr1, expr2, msg=None):
        self._check(expr1 is expr2, '%s is not %s' % (_short(expr1), _short(expr2)), msg)
    def assertIsNot(self, expr1, expr2, msg=None):
        self._check(expr1 is not expr2, 'unexpectedly identical: %s' % _short(expr1), msg)
    def assertIsNone(self, obj, msg=None):
        self._check(obj is None, '%s is not None' % _short(obj), msg)
    def assertIsNotNone(self, obj, msg=None):
        self._check(obj is not None, 'unexpectedly None', msg)
    def assertIsInstance(self, obj, cls, msg=None):
        if not isinstance(obj, cls):
            raise self.failureException(self._formatMessage(msg, '%s is not an instance of %r' % (_short(obj), cls)))
    def assertNotIsInstance(self, obj, cls, msg=None):
        self._check(not isinstance(obj, cls), '%s is an instance of %r' % (_short(obj), cls), msg)
    def assertLess(self, a, b, msg=None):
        self._check(a < b, '%s not less than %s' % (_short(a), _short(b)), msg)
    def assertLessEqual(self, a, b, msg=None):
        self._check(a <= b, '%s not less than or equal to %s' % (_short(a), _short(b)), msg)
    def assertGreater(self, a, b, msg=None):
        self._check(a > b, '%s not greater than %s' % (_short(a), _short(b)), msg)
    def assertGreaterEqual(self, a, b, msg=None):
        self._check(a >= b, '%s not greater than or equal to %s' % (_short(a), _short(b)), msg)
    def assertRegex(self, text, expected_regex, msg=None):
        import re
        found = re.compile(expected_regex)
        self._check(found.search(text), "Regex didn't match: %r not found in %r" % (found.pattern, text), msg)
    def assertNotRegex(self, text, unexpected_regex, msg=None):
        import re
        regex = re.compile(unexpected_regex)
        match = regex.search(text)
        self._check(not match, 'Regex matched: %r matches %r in %r' % (match and match.group(0), regex.pattern, text), msg)
    def _within(self, context, args, kwargs):
        if not args:
            context.msg = kwargs.pop('msg', None)
            return context
        with context:
            args[0](*args[1:], **kwargs)
    def assertRaises(self, expected_exception, *args, **kwargs):
        return self._within(_Raises(self, expected_exception), args, kwargs)
    def assertRaisesRegex(self, expected_exception, expected_regex, *args, **kwargs):
        return self._within(_Raises(self, expected_exception, expected_regex), args, kwargs)
    def assertWarns(self, expected_warning, *args, **kwargs):
        return self._within(_Warns(self, expected_warning), args, kwargs)
    def assertWarnsRegex(self, expected_warning, expected_regex, *args, **kwargs):
        return self._within(_Warns(self, expected_warning, expected_regex), args, kwargs)
    def assertLogs(self, logger=None, level=None):
        return _Logs(self, logger, level, False)
    def assertNoLogs(self, logger=None, level=None):
        return _Logs(self, logger, level, True)

class IsolatedAsyncioTestCase(TestCase):
    async def asyncSetUp(self):
        pass
    async def asyncTearDown(self):
        pass
    def addAsyncCleanup(self, func, /, *args, **kwargs):
        self.addCleanup(func, *args, **kwargs)
    def _call(self, method):
        import asyncio
        async def all():
            if method == self.setUp:
                self.setUp()
                await self.asyncSetUp()
            elif method == self.tearDown:
                await self.asyncTearDown()
                self.tearDown()
            else:
                value = method()
                if hasattr(value, '__await__'):
                    await value
        if not hasattr(self, '_loop'):
            self._loop = asyncio.new_event_loop()
        return self._loop.run_until_complete(all())

class FunctionTestCase(TestCase):
    def __init__(self, testFunc, setUp=None, tearDown=None, description=None):
        super().__init__()
        self._function, self._before, self._after, self._description = testFunc, setUp, tearDown, description
    def setUp(self):
        if self._before:
            self._before()
    def tearDown(self):
        if self._after:
            self._after()
    def runTest(self):
        self._function()
    def id(self):
        return self._function.__name__
    def __str__(self):
        return '%s (%s)' % (_named(self.__class__), self._function.__name__)

def _named(kind):
    return '%s.%s' % (kind.__module__, kind.__qualname__)

class _ErrorHolder:
    failureException = None
    def __init__(self, description):
        self.description = description
    def id(self):
        return self.description
    def shortDescription(self):
        return None
    def __str__(self):
        return self.description
    def countTestCases(self):
        return 0

class TestSuite:
    def __init__(self, tests=()):
        self._tests = []
        self.addTests(tests)
    def __repr__(self):
        return '<%s tests=%s>' % (_named(self.__class__), list(self))
    def __iter__(self):
        return iter(self._tests)
    def addTest(self, test):
        if not callable(test):
            raise TypeError('%r is not callable' % repr(test))
        self._tests.append(test)
    def addTests(self, tests):
        if isinstance(tests, str):
            raise TypeError('tests must be an iterable of tests, not a string')
        for test in tests:
            self.addTest(test)
    def countTestCases(self):
        return sum([each.countTestCases() for each in self])
    def _all(self):
        for each in self:
            if isinstance(each, TestSuite):
                yield from each._all()
            else:
                yield each
    def _fixture(self, result, owner, name, where):
        try:
            getattr(owner, name, lambda: None)()
            return True
        except SkipTest as why:
            result.addSkip(_ErrorHolder('%s (%s)' % (name, where)), str(why))
        except Exception as error:
            result.addError(_ErrorHolder('%s (%s)' % (name, where)), (type(error), error, error.__traceback__))
        return False
    def run(self, result, debug=False):
        last = module = None
        kind_works = module_works = True
        def leave():
            if last is not None and kind_works:
                self._fixture(result, last, 'tearDownClass', _named(last))
                last.doClassCleanups()
        for test in list(self._all()):
            if result.shouldStop:
                break
            kind = test.__class__
            if kind is not last and isinstance(test, TestCase):
                leave()
                if kind.__module__ != module:
                    if module is not None and module_works:
                        self._fixture(result, sys.modules.get(module), 'tearDownModule', module)
                    module = kind.__module__
                    module_works = self._fixture(result, sys.modules.get(module), 'setUpModule', module)
                last = kind
                skipped = getattr(kind, '__unittest_skip__', False)
                kind_works = module_works and (skipped or self._fixture(result, kind, 'setUpClass', _named(kind)))
            if kind_works and module_works:
                test(result)
        leave()
        if module is not None and module_works:
            self._fixture(result, sys.modules.get(module), 'tearDownModule', module)
        return result
    def __call__(self, *args, **kw):
        return self.run(*args, **kw)

class TestResult:
    def __init__(self, stream=None, descriptions=None, verbosity=None):
        self.failfast = self.shouldStop = self.buffer = self.tb_locals = False
        self.failures, self.errors, self.skipped, self.expectedFailures, self.unexpectedSuccesses = [], [], [], [], []
        self.testsRun, self.collectedDurations = 0, []
    def startTest(self, test):
        self.testsRun += 1
    def stopTest(self, test):
        pass
    def startTestRun(self):
        pass
    def stopTestRun(self):
        pass
    def printErrors(self):
        pass
    def _text(self, error):
        return ''.join(traceback.format_exception(*error))
    def _failed(self):
        if self.failfast:
            self.stop()
    def addError(self, test, err):
        self.errors.append((test, self._text(err)))
        self._failed()
    def addFailure(self, test, err):
        self.failures.append((test, self._text(err)))
        self._failed()
    def addSubTest(self, test, subtest, err):
        if err is not None:
            into = self.failures if issubclass(err[0], test.failureException) else self.errors
            into.append((subtest, self._text(err)))
            self._failed()
    def addSuccess(self, test):
        pass
    def addSkip(self, test, reason):
        self.skipped.append((test, reason))
    def addExpectedFailure(self, test, err):
        self.expectedFailures.append((test, self._text(err)))
    def addUnexpectedSuccess(self, test):
        self.unexpectedSuccesses.append(test)
        self._failed()
    def addDuration(self, test, elapsed):
        self.collectedDurations.append((str(test), elapsed))
    def wasSuccessful(self):
        return not (self.failures or self.errors or self.unexpectedSuccesses)
    def stop(self):
        self.shouldStop = True
    def __repr__(self):
        return '<%s run=%i errors=%i failures=%i>' % (_named(self.__class__), self.testsRun, len(self.errors), len(self.failures))

class _Lines:
    def __init__(self, stream):
        self.stream = stream
    def __getattr__(self, name):
        return getattr(self.stream, name)
    def writeln(self, text=''):
        self.stream.write(text + '\n')

class TextTestResult(TestResult):
    separator1, separator2 = '=' * 70, '-' * 70
    def __init__(self, stream, descriptions, verbosity, *, durations=None):
        super().__init__(stream, descriptions, verbosity)
        self.stream, self.descriptions = stream, descriptions
        self.showAll, self.dots, self._newline = verbosity > 1, verbosity == 1, True
    def getDescription(self, test):
        first = test.shortDescription()
        return '\n'.join((str(test), first)) if self.descriptions and first else str(test)
    def startTest(self, test):
        super().startTest(test)
        if self.showAll:
            self.stream.write(self.getDescription(test) + ' ... ')
            self._newline = False
    def _say(self, test, mark, word):
        if self.dots:
            self.stream.write(mark)
        elif self.showAll:
            part = isinstance(test, _SubTest)
            if part or self._newline:
                if not self._newline:
                    self.stream.writeln()
                self.stream.write(('  ' if part else '') + self.getDescription(test) + ' ... ')
            self.stream.writeln(word)
            self._newline = True
    def addSubTest(self, test, subtest, err):
        if err is not None:
            failed = issubclass(err[0], subtest.failureException)
            self._say(subtest, 'F' if failed else 'E', 'FAIL' if failed else 'ERROR')
        super().addSubTest(test, subtest, err)
    def addSuccess(self, test):
        super().addSuccess(test)
        self._say(test, '.', 'ok')
    def addError(self, test, err):
        super().addError(test, err)
        self._say(test, 'E', 'ERROR')
    def addFailure(self, test, err):
        super().addFailure(test, err)
        self._say(test, 'F', 'FAIL')
    def addSkip(self, test, reason):
        super().addSkip(test, reason)
        self._say(test, 's', 'skipped %r' % reason)
    def addExpectedFailure(self, test, err):
        super().addExpectedFailure(test, err)
        self._say(test, 'x', 'expected failure')
    def addUnexpectedSuccess(self, test):
        super().addUnexpectedSuccess(test)
        self._say(test, 'u', 'unexpected success')
    def printErrors(self):
        if self.dots or self.showAll:
            self.stream.writeln()
        self.printErrorList('ERROR', self.errors)
        self.printErrorList('FAIL', self.failures)
        if self.unexpectedSuccesses:
            self.stream.writeln(self.separator1)
            for test in self.unexpectedSuccesses:
                self.stream.writeln('UNEXPECTED SUCCESS: ' + self.getDescription(test))
    def printErrorList(self, flavour, errors):
        for test, err in errors:
            self.stream.writeln(self.separator1)
            self.stream.writeln('%s: %s' % (flavour, self.getDescription(test)))
            self.stream.writeln(self.separator2)
            self.stream.writeln('%s' % err)

class TextTestRunner:
    resultclass = TextTestResult
    def __init__(self, stream=None, descriptions=True, verbosity=1, failfast=False, buffer=False, resultclass=None, warnings=None, *, tb_locals=False, durations=None):
        self.stream = _Lines(sys.stderr if stream is None else stream)
        self.descriptions, self.verbosity, self.failfast, self.buffer = descriptions, verbosity, failfast, buffer
        if resultclass is not None:
            self.resultclass = resultclass
    def _makeResult(self):
        return self.resultclass(self.stream, self.descriptions, self.verbosity)
    def run(self, test):
        result = self._makeResult()
        result.failfast, result.buffer = self.failfast, self.buffer
        started = time.perf_counter()
        result.startTestRun()
        try:
            test(result)
        finally:
            result.stopTestRun()
        taken = time.perf_counter() - started
        result.printErrors()
        if hasattr(result, 'separator2'):
            self.stream.writeln(result.separator2)
        run = result.testsRun
        self.stream.writeln('Ran %d test%s in %.3fs' % (run, run != 1 and 's' or '', taken))
        self.stream.writeln()
        counts = [(word, len(each)) for word, each in (('failures', result.failures), ('errors', result.errors), ('skipped', result.skipped), ('expected failures', result.expectedFailures), ('unexpected successes', result.unexpectedSuccesses))]
        if not result.wasSuccessful():
            word = 'FAILED'
        elif run == 0 and not result.skipped and sys.version_info >= (3, 12):
            word = 'NO TESTS RAN'
        else:
            word = 'OK'
        words = ['%s=%d' % pair for pair in counts if pair[1]]
        self.stream.writeln(word + (' (%s)' % ', '.join(words) if words else ''))
        self.stream.flush()
        return result

class TestLoader:
    testMethodPrefix, sortTestMethodsUsing, testNamePatterns, suiteClass = 'test', None, None, TestSuite
    def __init__(self):
        self.errors = []
    def getTestCaseNames(self, testCaseClass):
        def wanted(name):
            if not name.startswith(self.testMethodPrefix) or not callable(getattr(testCaseClass, name)):
                return False
            full = '%s.%s' % (_named(testCaseClass), name)
            from fnmatch import fnmatchcase
            return self.testNamePatterns is None or any([fnmatchcase(full, each) for each in self.testNamePatterns])
        return sorted([name for name in dir(testCaseClass) if wanted(name)])
    def loadTestsFromTestCase(self, testCaseClass):
        names = self.getTestCaseNames(testCaseClass)
        if not names and hasattr(testCaseClass, 'runTest'):
            names = ['runTest']
        return self.suiteClass([testCaseClass(name) for name in names])
    def loadTestsFromModule(self, module, *, pattern=None):
        known = (TestCase, FunctionTestCase, IsolatedAsyncioTestCase)
        found = []
        for name in dir(module):
            each = getattr(module, name)
            if isinstance(each, type) and issubclass(each, TestCase) and each not in known:
                found.append(self.loadTestsFromTestCase(each))
        suite = self.suiteClass(found)
        own = getattr(module, 'load_tests', None)
        return own(self, suite, pattern) if own else suite
    def _broken(self, name, error):
        import builtins
        if isinstance(error, ImportError):
            words = 'Failed to import test module: %s\n%s' % (name.split('.')[-1], ''.join(traceback.format_exception(type(error), error, error.__traceback__)))
        else:
            words = ''.join(traceback.format_exception(type(error), error, error.__traceback__))
        self.errors.append(words)
        def fails(self):
            raise ImportError(words)
        kind = type('_FailedTest', (TestCase,), {name: fails, '__module__': 'unittest.loader', '__qualname__': '_FailedTest'})
        return kind(name)
    def loadTestsFromName(self, name, module=None):
        parts = name.split('.')
        place = module
        if place is None:
            taken = parts[:]
            while True:
                try:
                    __import__('.'.join(taken))
                    break
                except ImportError as error:
                    missing = taken.pop()
                    if not taken:
                        return self._broken(missing, error)
            place = sys.modules['.'.join(taken)]
            parts = parts[len(taken):]
        owner = None
        for part in parts:
            try:
                owner, place = place, getattr(place, part)
            except AttributeError as error:
                return self._broken(part, error)
        if isinstance(place, type(sys)):
            return self.loadTestsFromModule(place)
        if isinstance(place, type) and issubclass(place, TestCase):
            return self.loadTestsFromTestCase(place)
        if isinstance(owner, type) and issubclass(owner, TestCase):
            return self.suiteClass([owner(parts[-1])])
        if isinstance(place, (TestSuite, TestCase)):
            return place
        if callable(place):
            made = place()
            return made if isinstance(made, TestSuite) else self.suiteClass([made])
        raise TypeError("don't know how to make test from: %s" % place)
    def loadTestsFromNames(self, names, module=None):
        return self.suiteClass([self.loadTestsFromName(name, module) for name in names])
    def discover(self, start_dir, pattern='test*.py', top_level_dir=None):
        import os
        from fnmatch import fnmatch
        if not os.path.isdir(start_dir):
            raise ImportError('Start directory is not importable: %r' % start_dir)
        top = os.path.abspath(top_level_dir or start_dir)
        start = os.path.abspath(start_dir)
        if top not in sys.path:
            sys.path.insert(0, top)
        def within(folder):
            found = []
            for name in sorted(os.listdir(folder)):
                path = os.path.join(folder, name)
                if os.path.isdir(path):
                    if os.path.exists(os.path.join(path, '__init__.py')):
                        found += within(path)
                elif fnmatch(name, pattern) and name.endswith('.py') and name[:-3].isidentifier():
                    module = os.path.relpath(path, top)[:-3].replace('/', '.')
                    try:
                        __import__(module)
                    except SkipTest as why:
                        found.append(self.suiteClass([]))
                    except Exception as error:
                        found.append(self.suiteClass([self._broken(module, error)]))
                    else:
                        found.append(self.loadTestsFromModule(sys.modules[module], pattern=pattern))
            return found
        return self.suiteClass(within(start))
defaultTestLoader = TestLoader()

def skip(reason):
    def decorate(item):
        if not isinstance(item, type):
            import functools
            original = item
            @functools.wraps(original)
            def item(*args, **kwargs):
                raise SkipTest(reason)
        item.__unittest_skip__ = True
        item.__unittest_skip_why__ = reason
        return item
    if callable(reason) and not isinstance(reason, str):
        function, reason = reason, ''
        return decorate(function)
    return decorate
def skipIf(condition, reason):
    return skip(reason) if condition else lambda item: item
def skipUnless(condition, reason):
    return skipIf(not condition, reason)
def expectedFailure(item):
    item.__unittest_expecting_failure__ = True
    return item

class TestProgram:
    def __init__(self, module='__main__', defaultTest=None, argv=None, testRunner=None, testLoader=defaultTestLoader, exit=True, verbosity=1, failfast=None, catchbreak=None, buffer=None, warnings=None, *, tb_locals=False, durations=None):
        if isinstance(module, str):
            __import__(module)
            module = sys.modules[module]
        self.module, self.exit, self.testLoader, self.testRunner = module, exit, testLoader, testRunner
        self.verbosity, self.failfast, self.buffer, self.defaultTest = verbosity, failfast, buffer, defaultTest
        argv = sys.argv if argv is None else argv
        self._words(list(argv))
        self.runTests()
    def _parser(self, name):
        import argparse
        parser = argparse.ArgumentParser(prog=name)
        parser.add_argument('-v', '--verbose', dest='verbosity', action='store_const', const=2, help='Verbose output')
        parser.add_argument('-q', '--quiet', dest='verbosity', action='store_const', const=0, help='Quiet output')
        parser.add_argument('--locals', dest='tb_locals', action='store_true', help='Show local variables in tracebacks')
        parser.add_argument('-f', '--failfast', dest='failfast', action='store_true', help='Stop on first fail or error')
        parser.add_argument('-c', '--catch', dest='catchbreak', action='store_true', help='Catch Ctrl-C and display results so far')
        parser.add_argument('-b', '--buffer', dest='buffer', action='store_true', help='Buffer stdout and stderr during tests')
        parser.add_argument('-k', dest='patterns', action='append', help='Only run tests which match the given substring')
        return parser
    def _words(self, argv):
        name = argv[0].rpartition('/')[2]
        whole = self.module is None
        if whole:
            name = 'python -m unittest'
        rest = argv[1:]
        discover = whole and (not rest or rest[0] == 'discover' or all([each.startswith('-') for each in rest]) and '-k' not in rest)
        parser = self._parser(name + (' discover' if discover and rest[:1] == ['discover'] else ''))
        if discover:
            parser.add_argument('-s', '--start-directory', dest='start', default='.', help="Directory to start discovery ('.' default)")
            parser.add_argument('-p', '--pattern', dest='pattern', default='test*.py', help="Pattern to match tests ('test*.py' default)")
            parser.add_argument('-t', '--top-level-directory', dest='top', default=None, help='Top level directory of project (defaults to start directory)')
            parser.add_argument('places', nargs='*', help=argparse_SUPPRESS)
            rest = rest[1:] if rest[:1] == ['discover'] else rest
        else:
            parser.add_argument('tests', nargs='*', help='a list of any number of test modules, classes and test methods.')
        given = parser.parse_args(rest)
        self.verbosity = self.verbosity if given.verbosity is None else given.verbosity
        self.failfast = self.failfast or given.failfast
        self.buffer = self.buffer or given.buffer
        if given.patterns:
            self.testLoader.testNamePatterns = [each if '*' in each else '*%s*' % each for each in given.patterns]
        if discover:
            places = given.places + [None] * 3
            self.test = self.testLoader.discover(places[0] or given.start, places[1] or given.pattern, places[2] or given.top)
        elif given.tests:
            names = [each[:-3].replace('/', '.') if each.endswith('.py') else each for each in given.tests]
            self.test = self.testLoader.loadTestsFromNames(names, None if whole else self.module)
        elif self.defaultTest is not None:
            names = [self.defaultTest] if isinstance(self.defaultTest, str) else self.defaultTest
            self.test = self.testLoader.loadTestsFromNames(names, self.module)
        else:
            self.test = self.testLoader.loadTestsFromModule(self.module)
    def runTests(self):
        runner = self.testRunner or TextTestRunner
        if isinstance(runner, type):
            runner = runner(verbosity=self.verbosity, failfast=self.failfast or False, buffer=self.buffer or False)
        self.result = runner.run(self.test)
        if self.exit:
            none = self.result.testsRun == 0 and len(self.result.skipped) == 0 and sys.version_info >= (3, 12)
            sys.exit(5 if none else not self.result.wasSuccessful())
argparse_SUPPRESS = '==SUPPRESS=='
main = TestProgram
def makeSuite(testCaseClass, prefix='test', sortUsing=None, suiteClass=TestSuite):
    import warnings
    if sys.version_info >= (3, 11):
        warnings.warn('unittest.makeSuite() is deprecated and will be removed in Python 3.13. Please use unittest.TestLoader.loadTestsFromTestCase() instead.', DeprecationWarning, stacklevel=2)
    loader = TestLoader()
    loader.testMethodPrefix = prefix
    return loader.loadTestsFromTestCase(testCaseClass)
def installHandler():
    pass
for _kind, _module in ((TestCase, 'case'), (SkipTest, 'case'), (FunctionTestCase, 'case'), (IsolatedAsyncioTestCase, 'async_case'), (TestSuite, 'suite'), (TestResult, 'result'), (TextTestResult, 'runner'), (TextTestRunner, 'runner'), (TestLoader, 'loader'), (TestProgram, 'main')):
    _kind.__module__ = 'unittest.' + _module
