# How a test or a whole run ends early: skip, fail, xfail, exit.
#@ -
import enum
import sys

class ExitCode(enum.IntEnum):
    OK = 0
    TESTS_FAILED = 1
    INTERRUPTED = 2
    INTERNAL_ERROR = 3
    USAGE_ERROR = 4
    NO_TESTS_COLLECTED = 5

class UsageError(Exception):
    pass

class Outcome(BaseException):
    """No Exception, so that a test's own `except Exception` lets it pass."""
    def __init__(self, msg='', pytrace=True, allow_module_level=False):
        super().__init__(msg)
        self.msg, self.pytrace, self.allow_module_level = msg, pytrace, allow_module_level
    def __repr__(self):
        return self.msg
    __str__ = __repr__
class Skipped(Outcome):
    __module__ = 'builtins'
    is_of_mark = False
class Failed(Outcome):
    __module__ = 'builtins'
class XFailed(Failed):
    pass
class Exit(Exception):
    def __init__(self, msg, returncode):
        super().__init__(msg)
        self.msg, self.returncode = msg, returncode

def skip(reason='', *, allow_module_level=False):
    raise Skipped(reason, allow_module_level=allow_module_level)
def fail(reason='', pytrace=True):
    raise Failed(reason, pytrace)
def xfail(reason=''):
    raise XFailed(reason)
def exit(reason='', returncode=None):
    raise Exit(reason, returncode)
skip.Exception, fail.Exception, xfail.Exception, exit.Exception = Skipped, Failed, XFailed, Exit

def is_skip(error):
    unittest = sys.modules.get('unittest')
    return isinstance(error, Skipped) or unittest is not None and isinstance(error, unittest.SkipTest)

def importorskip(modname, minversion=None, reason=None, *, exc_type=None):
    try:
        __import__(modname)
    except exc_type or ImportError as error:
        raise Skipped(reason or 'could not import %r: %s' % (modname, error), allow_module_level=True) from None
    module = sys.modules[modname]
    if minversion is not None:
        from packaging.version import Version
        has = getattr(module, '__version__', None)
        if has is None or Version(has) < Version(minversion):
            raise Skipped('module %r has __version__ %r, required is: %r' % (modname, has, minversion), allow_module_level=True)
    return module
