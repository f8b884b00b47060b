# Options and arguments: their names, where their values come from, and their lines of help.
#@ -
import enum
import inspect
import os
import re
from . import types
from .exceptions import BadParameter, MissingParameter
from .termui import confirm, prompt, style
from .utils import echo

class ParameterSource(enum.IntEnum):
    PROMPT = 1
    COMMANDLINE = 2
    ENVIRONMENT = 3
    DEFAULT_MAP = 4
    DEFAULT = 5

# Nothing was said; an option that may have a value was given without one.
UNSET, BARE = object(), object()

def deprecation(deprecated):
    return '(DEPRECATED%s)' % (': ' + deprecated if isinstance(deprecated, str) else '')

class Parameter:
    param_type_name, prompt = 'parameter', None
    def __init__(self, param_decls=None, type=None, required=False, default=UNSET, callback=None, nargs=None, multiple=False, metavar=None, expose_value=True,
            is_eager=False, envvar=None, shell_complete=None, deprecated=False):
        self.name, self.opts, self.secondary_opts = self._names(param_decls or ())
        self.type = types.convert_type(type, default)
        self.nargs = self.type.arity if nargs is None else nargs
        self.required, self._default, self.callback, self.multiple, self.metavar = required, default, callback, multiple, metavar
        self.expose_value, self.is_eager, self.envvar, self.deprecated = expose_value, is_eager, envvar, deprecated
    def __repr__(self):
        return '<%s %s>' % (type(self).__name__, self.name)
    @property
    def default(self):
        return None if self._default is UNSET else self._default
    @default.setter
    def default(self, value):
        self._default = value
    @property
    def human_readable_name(self):
        return self.name
    def get_default(self, ctx, call=True):
        value = ctx.lookup_default(self.name, call=False)
        value = self.default if value is None else value
        return value() if call and callable(value) else value
    def get_error_hint(self, ctx):
        return ' / '.join(["'%s'" % each for each in self.opts])
    def get_help_record(self, ctx):
        return None
    def get_usage_pieces(self, ctx):
        return []
    def _variables(self, ctx):
        return [self.envvar] if isinstance(self.envvar, str) else list(self.envvar or ())
    def value_from_envvar(self, ctx):
        text = next(filter(None, map(os.environ.get, self._variables(ctx))), None)
        if text is None or self.nargs == 1 and not self.multiple:
            return text
        words = self.type.split_envvar_value(text)
        return [words[at:at + self.nargs] for at in range(0, len(words), self.nargs)] if self.multiple and self.nargs > 1 else words
    def consume_value(self, ctx, opts):
        if self.name in opts:
            return opts[self.name], ParameterSource.COMMANDLINE
        value = self.value_from_envvar(ctx)
        if value is not None:
            return value, ParameterSource.ENVIRONMENT
        return self.get_default(ctx), ParameterSource.DEFAULT if ctx.lookup_default(self.name, call=False) is None else ParameterSource.DEFAULT_MAP
    def _listed(self, value, ctx):
        if isinstance(value, str) or not hasattr(value, '__iter__'):
            raise BadParameter('Value must be an iterable.', ctx, self)
        return tuple(value)
    def _cast_one(self, value, ctx):
        if self.nargs == 1 or self.type.is_composite:
            return self.type(value, self, ctx)
        values = self._listed(value, ctx)
        if self.nargs not in (-1, len(values)):
            raise BadParameter('Takes %d values but %d %s given.' % (self.nargs, len(values), 'was' if len(values) == 1 else 'were'), ctx, self)
        return tuple([self.type(each, self, ctx) for each in values])
    def type_cast_value(self, ctx, value):
        if value is None:
            return () if self.multiple or self.nargs == -1 else None
        return tuple([self._cast_one(each, ctx) for each in self._listed(value, ctx)]) if self.multiple else self._cast_one(value, ctx)
    def process_value(self, ctx, value):
        value = self.type_cast_value(ctx, value)
        if self.required and (value is None and self._default is not None or isinstance(value, tuple) and not value):
            raise MissingParameter(ctx=ctx, param=self)
        return self.callback(ctx, self, value) if self.callback else value
    def handle_parse_result(self, ctx, opts, args):
        with ctx.blaming(self):
            value, source = self.consume_value(ctx, opts)
            if self.deprecated and source < ParameterSource.DEFAULT_MAP:
                why = ' ' + self.deprecated if isinstance(self.deprecated, str) else ''
                echo(style('DeprecationWarning: The %s %r is deprecated.%s' % (self.param_type_name, self.human_readable_name, why), fg='red'), err=True)
            # Several flags may share a name: what was said beats a default, and a default beats none.
            before = ctx.get_parameter_source(self.name)
            wins = before is None or source < before or source == before and (source < ParameterSource.DEFAULT or self._default is not UNSET and getattr(self, '_has_own_default', True))
            if wins:
                ctx.set_parameter_source(self.name, source)
            value = self.process_value(ctx, value)
        if self.expose_value and (wins or self.name not in ctx.params):
            ctx.params[self.name] = value
        return value, args

class Argument(Parameter):
    param_type_name = 'argument'
    def __init__(self, param_decls, required=None, help=None, **attrs):
        if 'multiple' in attrs:
            raise TypeError("Argument.__init__() got an unexpected keyword argument 'multiple'")
        self.help = help and inspect.cleandoc(help)
        super().__init__(param_decls, required='default' not in attrs and attrs.get('nargs', 1) > 0 if required is None else required, **attrs)
    def _names(self, decls):
        if len(decls) != 1:
            raise TypeError('Arguments take exactly one parameter declaration, got %d: %r.' % (len(decls), decls))
        return decls[0].replace('-', '_').lower(), list(decls), []
    @property
    def human_readable_name(self):
        return self.metavar or self.name.upper()
    def make_metavar(self, ctx=None):
        word = (self.type.get_metavar(param=self, ctx=ctx) or self.name.upper()) + '!' * bool(self.deprecated)
        return self.metavar or (word if self.required or word.startswith('[') else '[%s]' % word) + '...' * (self.nargs != 1)
    def get_usage_pieces(self, ctx):
        return [self.make_metavar(ctx)]
    def get_error_hint(self, ctx):
        return "'%s'" % self.make_metavar(ctx)

class Option(Parameter):
    param_type_name = 'option'
    def __init__(self, param_decls=None, show_default=None, prompt=False, confirmation_prompt=False, prompt_required=True, hide_input=False, is_flag=None, flag_value=UNSET,
            multiple=False, count=False, allow_from_autoenv=True, type=None, help=None, hidden=False, show_choices=True, show_envvar=False, **attrs):
        super().__init__(param_decls, type=type, multiple=multiple, **attrs)
        self.prompt = self.name.replace('_', ' ').capitalize() if prompt is True else prompt or None
        self.help = ' '.join(filter(None, [help and inspect.cleandoc(help), self.deprecated and deprecation(self.deprecated)])) or None
        self.show_default, self.confirmation_prompt, self.prompt_required, self.hide_input = show_default, confirmation_prompt, prompt_required, hide_input
        self.count, self.allow_from_autoenv, self.hidden, self.show_choices, self.show_envvar = count, allow_from_autoenv, hidden, show_choices, show_envvar
        self.may_be_bare = bool(self.prompt) and not prompt_required or is_flag is False and (flag_value is not UNSET or self._default is UNSET)
        self.is_flag = flag_value is not UNSET or bool(self.secondary_opts) if is_flag is None else is_flag
        if self.is_flag and type is None:
            self.type = types.BOOL if flag_value is UNSET else types.convert_type(None, flag_value) if isinstance(flag_value, (str, int, float)) else types.UNPROCESSED
        self.is_bool_flag, self._has_own_default = self.is_flag and self.type is types.BOOL, self._default is not UNSET
        self.flag_value = (True if self.is_flag else None) if flag_value is UNSET else flag_value
        if count:
            self.type = self.type if type else types.IntRange(min=0)
        if self._default is UNSET and (count or self.is_bool_flag and not self.required and not multiple):
            self._default = 0 if count else False
        elif self._default is True and self.is_flag and not self.is_bool_flag:
            self._default = self.flag_value
        if self.nargs == -1:
            raise TypeError('nargs=-1 is not supported for options.')
    def _names(self, decls):
        name, on, off = None, [], []
        for each in decls:
            if each.isidentifier():
                name = each
            else:
                first, _, second = each.partition(';' if each.startswith('/') else '/')
                on, off = on + first.split(), off + second.split()
        name = name or on and re.sub(r'^\W+', '', max(on, key=lambda each: each[1:2] == each[0])).replace('-', '_').lower()
        if not name:
            raise TypeError('Could not determine name for option with declarations %r' % (decls,))
        if not on and not off:
            raise TypeError("No options defined but a name was passed (%s). Did you mean to declare an argument instead? Did you mean to pass '--%s'?" % (name, name))
        return name, on, off
    def _variables(self, ctx):
        return super()._variables(ctx) + ['%s_%s' % (ctx.auto_envvar_prefix, self.name.upper())] * bool(self.allow_from_autoenv and ctx.auto_envvar_prefix)
    def get_error_hint(self, ctx):
        return super().get_error_hint(ctx) + (" (env var: '%s')" % self.envvar if self.show_envvar and self.envvar else '')
    def make_metavar(self, ctx=None):
        return self.metavar or (self.type.get_metavar(param=self, ctx=ctx) or self.type.name.upper()) + '...' * (self.nargs != 1)
    def prompt_for_value(self, ctx):
        default = self.get_default(ctx)
        if self.is_bool_flag:
            return confirm(self.prompt, default)
        return prompt(self.prompt, default, self.hide_input, self.confirmation_prompt, self.type, lambda text: self.process_value(ctx, text),
            show_default=True if self.show_default is None else self.show_default, show_choices=self.show_choices)
    def consume_value(self, ctx, opts):
        value, source = super().consume_value(ctx, opts)
        if self.prompt and (value is BARE or source >= ParameterSource.DEFAULT_MAP and (self.required or self.prompt_required)):
            return self.prompt_for_value(ctx), ParameterSource.PROMPT
        if source == ParameterSource.ENVIRONMENT and self.is_flag and not self.is_bool_flag:
            return self.flag_value if value == str(self.flag_value) or types.BOOL(value, self, ctx) else None, source
        if self.multiple and source == ParameterSource.COMMANDLINE:
            return [self.flag_value if each is BARE else each for each in value], source
        return self.flag_value if value is BARE else value, source
    def _default_words(self, ctx):
        shown, value = ctx.show_default if self.show_default is None else self.show_default, self.get_default(ctx, call=False)
        if isinstance(shown, str):
            return '(%s)' % shown
        if not shown or value is None:
            return ''
        if self.is_bool_flag and (self.secondary_opts or not value):
            return (self.opts if value else self.secondary_opts or [''])[0].lstrip('-+/')
        if isinstance(value, (list, tuple)):
            return ', '.join(map(str, value))
        return value.name if isinstance(value, enum.Enum) else '(dynamic)' if inspect.isfunction(value) else str(value) or '""'
    def get_help_record(self, ctx):
        if self.hidden:
            return None
        after = '' if self.is_flag or self.count else ' ' + self.make_metavar(ctx)
        names = ' / '.join([', '.join(sorted(each, key=lambda name: name[1:2] == name[0])) + after for each in (self.opts, self.secondary_opts) if each])
        variables = self.show_envvar and ', '.join(super()._variables(ctx) or self._variables(ctx))
        has_range = isinstance(self.type, (types.IntRange, types.FloatRange)) and not (self.count and self.type.describe() == 'x>=0')
        notes = '; '.join(filter(None, [variables and 'env var: ' + variables, self._default_words(ctx) and 'default: ' + self._default_words(ctx),
            has_range and self.type.describe(), self.required and 'required']))
        return names, '  '.join(filter(None, [self.help, notes and '[%s]' % notes]))
