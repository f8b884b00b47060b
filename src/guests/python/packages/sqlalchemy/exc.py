# The errors and warnings of SQLAlchemy, and how a statement's parameters are shown in them.
from ._release import SERIES

class SQLAlchemyError(Exception):
    code = None
    def __init__(self, *args, code=None):
        super().__init__(*args)
        if code:
            self.code = code
    def _message(self):
        return str(self.args[0]) if len(self.args) == 1 else str(self.args)
    def _background(self):
        return '(Background on this error at: https://sqlalche.me/e/%s/%s)' % (SERIES, self.code)
    def __str__(self):
        return self._message() + (' ' + self._background() if self.code else '')

class ArgumentError(SQLAlchemyError): pass
class NoSuchModuleError(ArgumentError): pass
class NoForeignKeysError(ArgumentError): pass
class AmbiguousForeignKeysError(ArgumentError): pass
class DuplicateColumnError(ArgumentError): pass
class ObjectNotExecutableError(ArgumentError):
    def __init__(self, target):
        super().__init__('Not an executable object: %r' % (target,))
class CircularDependencyError(SQLAlchemyError): pass
class CompileError(SQLAlchemyError): pass
class UnsupportedCompilationError(CompileError):
    code = 'l7de'
class IdentifierError(SQLAlchemyError): pass
class DisconnectionError(SQLAlchemyError): pass
class TimeoutError(SQLAlchemyError): pass
class InvalidRequestError(SQLAlchemyError): pass
class IllegalStateChangeError(InvalidRequestError): pass
class NoInspectionAvailable(InvalidRequestError): pass
class PendingRollbackError(InvalidRequestError): pass
class ResourceClosedError(InvalidRequestError): pass
class NoSuchColumnError(InvalidRequestError, KeyError): pass
class NoResultFound(InvalidRequestError): pass
class MultipleResultsFound(InvalidRequestError): pass
class NoReferenceError(InvalidRequestError): pass
class NoReferencedTableError(NoReferenceError): pass
class NoReferencedColumnError(NoReferenceError): pass
class NoSuchTableError(InvalidRequestError): pass
class UnboundExecutionError(InvalidRequestError): pass

def _shown(value):
    text = repr(value)
    if len(text) <= 300:
        return text
    return '%s ... (%d characters truncated) ... %s' % (text[:150], len(text) - 300, text[-150:])

def _shown_set(values):
    named = isinstance(values, dict)
    parts = ['%r: %s' % (name, _shown(each)) for name, each in values.items()] if named else [_shown(each) for each in values]
    text = ', '.join(parts)
    if len(parts) > 100:
        text = '%s ... %d parameters truncated ... %s' % (', '.join(parts[:50]), len(parts) - 100, ', '.join(parts[-50:]))
    if named:
        return '{%s}' % text
    return '[%s]' % text if isinstance(values, list) else '(%s%s)' % (text, ',' if len(parts) == 1 else '')

def _shown_parameters(values):
    if not (isinstance(values, list) and values and isinstance(values[0], (dict, tuple, list))):
        return _shown_set(values)
    joined = lambda sets: ', '.join([_shown_set(each) for each in sets])
    if len(values) <= 10:
        return '[%s]' % joined(values)
    return '[%s  ... displaying 10 of %d total bound parameter sets ...  %s]' % (joined(values[:8]), len(values), joined(values[-2:]))

class StatementError(SQLAlchemyError):
    def __init__(self, message, statement, params, orig, hide_parameters=False, code=None):
        super().__init__(message, code=code)
        self.statement, self.params, self.orig = statement, params, orig
        self.hide_parameters, self.detail = hide_parameters, []
    def add_detail(self, message):
        self.detail.append(message)
    def __str__(self):
        lines = [self._message()]
        if self.statement:
            lines.append('[SQL: %s]' % self.statement)
            if self.params:
                lines.append('[SQL parameters hidden due to hide_parameters=True]' if self.hide_parameters else '[parameters: %s]' % _shown_parameters(self.params))
        if self.code:
            lines.append(self._background())
        return '\n'.join(['(%s)' % each for each in self.detail] + lines)

def _told(error):
    text = error._message() if isinstance(error, SQLAlchemyError) else error
    return '(%s.%s) %s' % (type(error).__module__, type(error).__name__, text)

class DBAPIError(StatementError):
    code = 'dbapi'
    def __init__(self, statement, params, orig, hide_parameters=False, connection_invalidated=False):
        super().__init__(_told(orig), statement, params, orig, hide_parameters)
        self.connection_invalidated = connection_invalidated
class InterfaceError(DBAPIError):
    code = 'rvf5'
class DatabaseError(DBAPIError):
    code = '4xp6'
class DataError(DatabaseError):
    code = '9h9h'
class OperationalError(DatabaseError):
    code = 'e3q8'
class IntegrityError(DatabaseError):
    code = 'gkpj'
class InternalError(DatabaseError):
    code = '2j85'
class ProgrammingError(DatabaseError):
    code = 'f405'
class NotSupportedError(DatabaseError):
    code = 'tw8g'

def _wrapping(error):
    """Our class for an error of a driver: they have the same names."""
    ours = {kind.__name__: kind for kind in [InterfaceError, DatabaseError] + DatabaseError.__subclasses__()}
    return next((ours[kind.__name__] for kind in type(error).__mro__ if kind.__name__ in ours), DBAPIError)

class SAWarning(RuntimeWarning): pass
class SADeprecationWarning(DeprecationWarning): pass
class SAPendingDeprecationWarning(PendingDeprecationWarning): pass
class Base20DeprecationWarning(SADeprecationWarning):
    def __str__(self):
        return super().__str__() + ' (Background on SQLAlchemy 2.0 at: https://sqlalche.me/e/b8d9)'
class LegacyAPIWarning(Base20DeprecationWarning): pass
class MovedIn20Warning(Base20DeprecationWarning): pass

def _warn(message, kind=SAWarning):
    """Blames the first line outside this package."""
    import sys, warnings
    frame, level = sys._getframe(), 1
    while frame.f_back and frame.f_globals.get('__name__', '').startswith('sqlalchemy.'):
        frame, level = frame.f_back, level + 1
    warnings.warn(message, kind, stacklevel=level)
