# What one running command knows: its parameters, its parent, and what it has to close.
#@ -
from contextlib import ExitStack, contextmanager
from .exceptions import Abort, BadParameter, Exit, UsageError
from .formatting import HelpFormatter
from .utils import contexts

INHERITED = {'obj': None, 'terminal_width': None, 'max_content_width': None, 'help_option_names': ['--help'], 'token_normalize_func': None, 'color': None, 'show_default': None}
OF_COMMAND = ('allow_extra_args', 'allow_interspersed_args', 'ignore_unknown_options')

def get_current_context(silent=False):
    if not contexts and not silent:
        raise RuntimeError('There is no active click context.')
    return contexts[-1] if contexts else None

class Context:
    formatter_class = HelpFormatter
    def __init__(self, command, parent=None, info_name=None, auto_envvar_prefix=None, default_map=None, resilient_parsing=False, **settings):
        self.command, self.parent, self.info_name, self.resilient_parsing = command, parent, info_name, resilient_parsing
        for name, usual in [(name, getattr(parent, name, usual)) for name, usual in INHERITED.items()] + [(name, getattr(command, name)) for name in OF_COMMAND]:
            given = settings.pop(name, None)
            setattr(self, name, usual if given is None else given)
        for name in settings:
            raise TypeError('Context.__init__() got an unexpected keyword argument %r' % name)
        if parent and info_name:
            default_map = (parent.default_map or {}).get(info_name) if default_map is None else default_map
            auto_envvar_prefix = auto_envvar_prefix or parent.auto_envvar_prefix and '%s_%s' % (parent.auto_envvar_prefix, info_name)
        self.default_map, self.auto_envvar_prefix = default_map, auto_envvar_prefix and auto_envvar_prefix.upper().replace('-', '_')
        self.params, self.args, self.meta, self.invoked_subcommand = {}, [], parent.meta if parent else {}, None
        self._sources, self._closing, self._depth = {}, ExitStack(), 0
    def __enter__(self):
        self._depth += 1
        contexts.append(self)
        return self
    def __exit__(self, *error):
        self._depth -= 1
        try:
            return self._depth == 0 and self._closing.__exit__(*error)
        finally:
            contexts.pop()
    @contextmanager
    def scope(self, cleanup=True):
        self._depth += not cleanup
        try:
            with self:
                yield self
        finally:
            self._depth -= not cleanup
    @contextmanager
    def blaming(self, param=None):
        """Errors of usage learn whose usage to show."""
        try:
            yield
        except UsageError as error:
            error.ctx = error.ctx or self
            if isinstance(error, BadParameter):
                error.param = error.param or param
            raise
    @property
    def command_path(self):
        parent = self.parent
        above = [parent.command_path] + [piece for each in parent.command.params for piece in each.get_usage_pieces(parent)] if parent else []
        return ' '.join(above + [self.info_name or '']).lstrip()
    def make_formatter(self):
        return self.formatter_class(width=self.terminal_width, max_width=self.max_content_width)
    def with_resource(self, context_manager):
        return self._closing.enter_context(context_manager)
    def call_on_close(self, f):
        return self._closing.callback(f)
    def close(self):
        self._closing.close()
    def find_root(self):
        return self.parent.find_root() if self.parent else self
    def find_object(self, object_type):
        return self.obj if isinstance(self.obj, object_type) else self.parent and self.parent.find_object(object_type)
    def ensure_object(self, object_type):
        if self.find_object(object_type) is None:
            self.obj = object_type()
        return self.find_object(object_type)
    def lookup_default(self, name, call=True):
        value = (self.default_map or {}).get(name)
        return value() if call and callable(value) else value
    def get_parameter_source(self, name):
        return self._sources.get(name)
    def set_parameter_source(self, name, source):
        self._sources[name] = source
    def get_usage(self):
        return self.command.get_usage(self)
    def get_help(self):
        return self.command.get_help(self)
    def fail(self, message):
        raise UsageError(message, self)
    def abort(self):
        raise Abort()
    def exit(self, code=0):
        self.close()
        raise Exit(code)
    def invoke(self, callback, /, *args, **kwargs):
        from .core import Command
        ctx = self
        if isinstance(callback, Command):
            ctx = type(self)(callback, self, callback.name)
            ctx.params = kwargs = {**{each.name: each.type_cast_value(ctx, each.get_default(ctx)) for each in callback.params if each.expose_value and each.name not in kwargs}, **kwargs}
            callback = callback.callback
        with self.blaming(), ctx:
            return callback(*args, **kwargs)
    def forward(self, cmd, /, *args, **kwargs):
        return self.invoke(cmd, *args, **{**self.params, **kwargs})
