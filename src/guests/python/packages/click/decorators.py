# The decorators that make commands of functions.
#@ -
import functools
import re
import sys
from .context import get_current_context
from .core import Command, Group, show_help
from .parameters import Argument, Option
from .utils import echo

def _passing(take):
    def decorator(f):
        @functools.wraps(f)
        def passed(*args, **kwargs):
            return f(take(get_current_context()), *args, **kwargs)
        return passed
    return decorator
pass_context, pass_obj = _passing(lambda ctx: ctx), _passing(lambda ctx: ctx.obj)

def make_pass_decorator(object_type, ensure=False):
    def take(ctx):
        found = ctx.ensure_object(object_type) if ensure else ctx.find_object(object_type)
        if found is None:
            raise RuntimeError('Managed to invoke callback without a context object of type %r existing.' % object_type.__name__)
        return found
    return _passing(take)

def command(name=None, cls=None, **attrs):
    if callable(name):
        return command(None, cls, **attrs)(name)
    def decorator(f):
        if isinstance(f, Command):
            raise TypeError('Attempted to convert a callback into a command twice.')
        params = list(attrs.get('params') or ()) + vars(f).pop('__click_params__', [])[::-1]
        own = name or re.sub('-(command|cmd|group|grp)$', '', f.__name__.lower().replace('_', '-'))
        made = (cls or Command)(name=own, callback=f, **{**attrs, 'params': params, 'help': f.__doc__ if attrs.get('help') is None else attrs['help']})
        made.__doc__ = f.__doc__
        return made
    return decorator

def group(name=None, cls=None, **attrs):
    return command(name, cls or Group, **attrs)

def _adding(kind, decls, attrs):
    def decorator(f):
        (f.params if isinstance(f, Command) else vars(f).setdefault('__click_params__', [])).append(kind(decls, **attrs))
        return f
    return decorator

def argument(*param_decls, cls=None, **attrs):
    return _adding(cls or Argument, param_decls, attrs)

def option(*param_decls, cls=None, **attrs):
    return _adding(cls or Option, param_decls, attrs)

def _acting_flag(decls, callback, help, attrs):
    return option(*decls, **{'is_flag': True, 'expose_value': False, 'callback': callback, 'help': help, **attrs})

def confirmation_option(*param_decls, **kwargs):
    return _acting_flag(param_decls or ['--yes'], lambda ctx, param, value: value or ctx.abort(), 'Confirm the action without prompting.', {'prompt': 'Do you want to continue?', **kwargs})

def password_option(*param_decls, **kwargs):
    return option(*param_decls or ['--password'], **{'prompt': True, 'confirmation_prompt': True, 'hide_input': True, **kwargs})

def help_option(*param_decls, **kwargs):
    return _acting_flag(param_decls or ['--help'], show_help, 'Show this message and exit.', {'is_eager': True, **kwargs})

def version_option(version=None, *param_decls, package_name=None, prog_name=None, message=None, **kwargs):
    package = package_name or sys._getframe(1).f_globals.get('__name__', '').partition('.')[0]
    def installed():
        import importlib.metadata
        try:
            return importlib.metadata.version(package)
        except importlib.metadata.PackageNotFoundError:
            raise RuntimeError("%r is not installed. Try passing 'package_name' instead." % package) from None
    def show(ctx, param, value):
        if value:
            echo((message or '%(prog)s, version %(version)s') % {'prog': prog_name or ctx.find_root().info_name, 'package': package, 'version': version or installed()})
            ctx.exit()
    return _acting_flag(param_decls or ['--version'], show, 'Show the version and exit.', {'is_eager': True, **kwargs})
