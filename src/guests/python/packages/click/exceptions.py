# Errors that end a command with a message instead of a traceback.
#@ -
from .utils import echo

class Abort(RuntimeError):
    pass

class Exit(RuntimeError):
    def __init__(self, code=0):
        self.exit_code = code

class ClickException(Exception):
    exit_code = 1
    def __init__(self, message):
        super().__init__(message)
        self.message = message
    def __str__(self):
        return self.message
    def format_message(self):
        return self.message
    def show(self, file=None):
        echo('Error: %s' % self.format_message(), file, err=True)

class FileError(ClickException):
    def __init__(self, filename, hint=None):
        super().__init__(hint or 'unknown error')
        self.filename = filename
    def format_message(self):
        return 'Could not open file %r: %s' % (str(self.filename), self.message)

class UsageError(ClickException):
    exit_code = 2
    def __init__(self, message, ctx=None):
        super().__init__(message)
        self.ctx = ctx
    def show(self, file=None):
        ctx = self.ctx
        if ctx:
            hint = "Try '%s %s' for help.\n" % (ctx.command_path, max(ctx.command.get_help_option_names(ctx), key=len)) if ctx.command.get_help_option(ctx) else ''
            echo('%s\n%s' % (ctx.get_usage(), hint), file, err=True)
        super().show(file)

class NoArgsIsHelpError(UsageError):
    def __init__(self, ctx):
        super().__init__(ctx.get_help(), ctx)
    def show(self, file=None):
        echo(self.message, file, err=True)

class BadParameter(UsageError):
    def __init__(self, message, ctx=None, param=None, param_hint=None):
        super().__init__(message, ctx)
        self.param, self.param_hint = param, param_hint
    def _named(self):
        hint = self.param_hint or self.param and self.param.get_error_hint(self.ctx)
        return hint if not hint or isinstance(hint, str) else ' / '.join(map(repr, hint))
    def format_message(self):
        return 'Invalid value%s: %s' % (' for ' + self._named() if self._named() else '', self.message)

class MissingParameter(BadParameter):
    def __init__(self, message=None, ctx=None, param=None, param_hint=None, param_type=None):
        super().__init__(message or '', ctx, param, param_hint)
        self.param_type = param_type or (param.param_type_name if param else 'parameter')
    def __str__(self):
        return self.message or 'Missing parameter: %s' % (self.param and self.param.name)
    def format_message(self):
        more = '. '.join(filter(None, [self.message, self.param and self.param.type.get_missing_message(param=self.param, ctx=self.ctx)]))
        return 'Missing %s%s.%s' % (self.param_type, ' ' + self._named() if self._named() else '', more and ' ' + more)

class _NoSuch(UsageError):
    def __init__(self, name, message=None, possibilities=None, ctx=None):
        from difflib import get_close_matches
        super().__init__(message or 'No such %s %r.' % (self._kind, name), ctx)
        self.option_name = self.command_name = name
        self.possibilities = get_close_matches(name, possibilities or ())
    def format_message(self):
        near = ', '.join(map(repr, sorted(self.possibilities)))
        return self.message + ('' if not near else ' Did you mean %s?' % near if len(self.possibilities) == 1 else ' (Did you mean one of: %s?)' % near)
class NoSuchOption(_NoSuch):
    _kind = 'option'
class NoSuchCommand(_NoSuch):
    _kind = 'command'

class BadOptionUsage(UsageError):
    def __init__(self, option_name, message, ctx=None):
        super().__init__(message, ctx)
        self.option_name = option_name
class BadArgumentUsage(UsageError):
    pass
