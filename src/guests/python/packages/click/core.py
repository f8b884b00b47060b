# Commands and groups of them: from the words typed to the function called, and their help pages.
#@ -
import inspect
import os
import sys
from .context import Context
from .exceptions import Abort, ClickException, Exit, NoArgsIsHelpError, NoSuchCommand
from .formatting import first_sentence
from .parameters import Argument, Option, Parameter, ParameterSource, deprecation
from .parser import Parser
from .termui import style
from .utils import echo

def _program_name():
    package, name = getattr(sys.modules['__main__'], '__package__', None), os.path.basename(sys.argv[0])
    return 'python -m ' + (package if name == '__main__.py' else package + '.' + name[:-3]) if package else name

def show_help(ctx, param, value):
    if value:
        echo(ctx.get_help())
        ctx.exit()

class Command:
    context_class, allow_extra_args, allow_interspersed_args, ignore_unknown_options = Context, False, True, False
    def __init__(self, name, context_settings=None, callback=None, params=None, help=None, epilog=None, short_help=None, options_metavar='[OPTIONS]', add_help_option=True,
            no_args_is_help=False, hidden=False, deprecated=False):
        self.name, self.context_settings, self.callback, self.params = name, context_settings or {}, callback, params or []
        self.help, self.epilog, self.short_help, self.options_metavar = help, epilog, short_help, options_metavar
        self.add_help_option, self.no_args_is_help, self.hidden, self.deprecated, self._help_option = add_help_option, no_args_is_help, hidden, deprecated, None
    def __repr__(self):
        return '<%s %s>' % (type(self).__name__, self.name)
    def get_help_option_names(self, ctx):
        return [name for name in ctx.help_option_names if not any([name in each.opts + each.secondary_opts for each in self.params])]
    def get_help_option(self, ctx):
        names = self.get_help_option_names(ctx)
        if names and self.add_help_option:
            self._help_option = self._help_option or Option(names, is_flag=True, expose_value=False, is_eager=True, callback=show_help, help='Show this message and exit.')
            return self._help_option
    def get_params(self, ctx):
        return self.params + list(filter(None, [self.get_help_option(ctx)]))

    def _written(self, ctx, write):
        formatter = ctx.make_formatter()
        write(ctx, formatter)
        return formatter.getvalue().rstrip('\n')
    def get_usage(self, ctx):
        return self._written(ctx, self.format_usage)
    def get_help(self, ctx):
        return self._written(ctx, self.format_help)
    def _with_deprecation(self, text):
        return (text + ' ' + deprecation(self.deprecated)).strip() if self.deprecated else text
    def get_short_help_str(self, limit=45):
        return self._with_deprecation(inspect.cleandoc(self.short_help) if self.short_help else first_sentence(inspect.cleandoc(self.help or '').partition('\f')[0], limit))
    def collect_usage_pieces(self, ctx):
        return [self.options_metavar] * bool(self.options_metavar) + [piece for each in self.get_params(ctx) for piece in each.get_usage_pieces(ctx)]
    def format_usage(self, ctx, formatter):
        formatter.write_usage(ctx.command_path, ' '.join(self.collect_usage_pieces(ctx)))
    def format_help(self, ctx, formatter):
        for write in (self.format_usage, self.format_help_text, self.format_arguments, self.format_options, self.format_epilog):
            write(ctx, formatter)
    def _paragraphs(self, formatter, text):
        if text:
            formatter.write_paragraph()
            with formatter.indentation():
                formatter.write_text(text)
    def _list(self, formatter, title, rows):
        if rows:
            with formatter.section(title):
                formatter.write_dl(rows)
    def format_help_text(self, ctx, formatter):
        self._paragraphs(formatter, self._with_deprecation(inspect.cleandoc(self.help or '').partition('\f')[0]))
    def format_arguments(self, ctx, formatter):
        self._list(formatter, 'Positional arguments', [(each.make_metavar(ctx), each.help) for each in self.params if isinstance(each, Argument) and each.help])
    def format_options(self, ctx, formatter):
        self._list(formatter, 'Options', list(filter(None, [each.get_help_record(ctx) for each in self.get_params(ctx)])))
    def format_epilog(self, ctx, formatter):
        self._paragraphs(formatter, inspect.cleandoc(self.epilog or ''))

    def make_context(self, info_name, args, parent=None, **extra):
        ctx = self.context_class(self, info_name=info_name, parent=parent, **{**self.context_settings, **extra})
        with ctx.scope(cleanup=False):
            self.parse_args(ctx, args)
        return ctx
    def parse_args(self, ctx, args):
        if not args and self.no_args_is_help:
            raise NoArgsIsHelpError(ctx)
        params = self.get_params(ctx)
        values, args, order = Parser(ctx, params).parse(args)
        for each in sorted(params, key=lambda each: (not each.is_eager, order.index(each) if each in order else len(order))):
            _, args = each.handle_parse_result(ctx, values, args)
        if args and not ctx.allow_extra_args:
            ctx.fail('Got unexpected extra argument%s (%s)' % ('s' * (len(args) > 1), ' '.join(args)))
        ctx.args = args
        return args
    def invoke(self, ctx):
        if self.deprecated:
            why = ' ' + self.deprecated if isinstance(self.deprecated, str) else ''
            echo(style('DeprecationWarning: The command %r is deprecated.%s' % (self.name, why), fg='red'), err=True)
        return None if self.callback is None else ctx.invoke(self.callback, **ctx.params)
    def _run(self, name, args, extra):
        try:
            with self.make_context(name, args, **extra) as ctx:
                return self.invoke(ctx)
        except (EOFError, KeyboardInterrupt) as error:
            echo(err=True)
            raise Abort() from error
    def main(self, args=None, prog_name=None, complete_var=None, standalone_mode=True, windows_expand_args=True, **extra):
        name, code = prog_name or _program_name(), 0
        if os.environ.get(complete_var or '_%s_COMPLETE' % name.upper().replace('-', '_').replace('.', '_')):
            raise NotImplementedError('not simulated: shell completion in click')
        try:
            result = self._run(name, list(sys.argv[1:] if args is None else args), extra)
        except Exit as end:
            result = code = end.exit_code
        except BrokenPipeError:
            sys.exit(1)
        except (ClickException, Abort) as error:
            if not standalone_mode:
                raise
            echo('Aborted!', err=True) if isinstance(error, Abort) else error.show()
            code = getattr(error, 'exit_code', 1)
        return sys.exit(code) if standalone_mode else result
    def __call__(self, *args, **kwargs):
        return self.main(*args, **kwargs)

class Group(Command):
    allow_extra_args, allow_interspersed_args, command_class, group_class = True, False, None, None
    def __init__(self, name=None, commands=None, invoke_without_command=False, no_args_is_help=None, subcommand_metavar=None, chain=False, result_callback=None, **kwargs):
        super().__init__(name, no_args_is_help=not invoke_without_command if no_args_is_help is None else no_args_is_help, **kwargs)
        self.commands = commands if isinstance(commands, dict) else {each.name: each for each in commands or ()}
        self.invoke_without_command, self.chain, self._result_callback = invoke_without_command, chain, result_callback
        first = ('[%s]' if invoke_without_command else '%s') % ('COMMAND1' if chain else 'COMMAND')
        self.subcommand_metavar = subcommand_metavar or first + ' [ARGS]...' + ' [COMMAND2 [ARGS]...]...' * chain
    def add_command(self, cmd, name=None):
        self.commands[name or cmd.name] = cmd
    def _adding(self, kind, args, kwargs):
        from .decorators import command
        if args and callable(args[0]):
            return self._adding(kind, (), kwargs)(args[0])
        def add(function):
            made = command(*args, **{'cls': kind, **kwargs})(function)
            self.add_command(made)
            return made
        return add
    def command(self, *args, **kwargs):
        return self._adding(self.command_class, args, kwargs)
    def group(self, *args, **kwargs):
        return self._adding(type(self) if self.group_class is type else self.group_class or Group, args, kwargs)
    def result_callback(self, replace=False):
        def add(function):
            before = None if replace else self._result_callback
            self._result_callback = (lambda value, /, **params: function(before(value, **params), **params)) if before else function
            return function
        return add
    def get_command(self, ctx, cmd_name):
        return self.commands.get(cmd_name)
    def list_commands(self, ctx):
        return sorted(self.commands)
    def collect_usage_pieces(self, ctx):
        return super().collect_usage_pieces(ctx) + [self.subcommand_metavar]
    def format_options(self, ctx, formatter):
        super().format_options(ctx, formatter)
        self.format_commands(ctx, formatter)
    def format_commands(self, ctx, formatter):
        shown = [(name, each) for name, each in [(name, self.get_command(ctx, name)) for name in self.list_commands(ctx)] if each and not each.hidden]
        room = formatter.width - 6 - max([len(name) for name, _ in shown], default=0)
        self._list(formatter, 'Commands', [(name, each.get_short_help_str(room)) for name, each in shown])
    def resolve_command(self, ctx, args):
        name = args[0]
        if ctx.token_normalize_func and self.get_command(ctx, name) is None:
            name = ctx.token_normalize_func(name)
        found = self.get_command(ctx, name)
        if found is None:
            raise NoSuchCommand(args[0], possibilities=self.commands, ctx=ctx)
        return name, found, args[1:]
    def _chained(self, ctx, args):
        waiting, results = [], []
        while args:
            name, command, args = self.resolve_command(ctx, args)
            waiting.append(command.make_context(name, args, ctx, allow_extra_args=True, allow_interspersed_args=False))
            args, waiting[-1].args = waiting[-1].args, []
        for each in waiting:
            with each:
                results.append(each.command.invoke(each))
        return results
    def invoke(self, ctx):
        args, ctx.args = ctx.args, []
        if not args and not self.invoke_without_command:
            ctx.fail('Missing command.')
        with ctx:
            if args:
                ctx.invoked_subcommand, command, args = ('*', None, args) if self.chain else self.resolve_command(ctx, args)
            result = super().invoke(ctx)
            if self.chain:
                result = self._chained(ctx, args)
            elif ctx.invoked_subcommand:
                with command.make_context(ctx.invoked_subcommand, args, ctx) as inner:
                    result = command.invoke(inner)
            return ctx.invoke(self._result_callback, result, **ctx.params) if self._result_callback else result

class CommandCollection(Group):
    def __init__(self, name=None, sources=None, **kwargs):
        super().__init__(name, **kwargs)
        self.sources = sources or []
    def add_source(self, group):
        self.sources.append(group)
    def get_command(self, ctx, cmd_name):
        return self.commands.get(cmd_name) or next(filter(None, [each.get_command(ctx, cmd_name) for each in self.sources]), None)
    def list_commands(self, ctx):
        return sorted({*self.commands, *[name for each in self.sources for name in each.list_commands(ctx)]})
