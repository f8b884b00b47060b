import importlib
import os
import sys
from .base import BaseCommand, CommandError
from .commands import COMMANDS
def _found(name):
    from ...apps import apps
    for config in apps.get_app_configs():
        try:
            return importlib.import_module('%s.management.commands.%s' % (config.name, name)).Command()
        except ModuleNotFoundError as error:
            if not ('%s.management.commands.%s' % (config.name, name)).startswith(error.name):
                raise
    return None
def _names():
    from ...apps import apps
    own = []
    for config in apps.get_app_configs():
        folder = os.path.join(os.path.dirname(config.module.__file__), 'management', 'commands')
        if os.path.isdir(folder):
            own += [name[:-3] for name in os.listdir(folder) if name.endswith('.py') and name[0] != '_']
    return sorted(list(COMMANDS) + own)
def call_command(command_name, *args, **options):
    own = _found(command_name) or COMMANDS.get(command_name, lambda: None)()
    if own is None:
        raise CommandError('Unknown command: %r' % command_name)
    return own.called([str(each) for each in args], options)
def execute_from_command_line(argv=None):
    import django
    argv = list(argv or sys.argv)
    program, name, rest = os.path.basename(argv[0]), argv[1] if len(argv) > 1 else 'help', argv[2:]
    if name in ('--version', 'version'):
        print(django.get_version())
        return
    if name in ('startproject', 'startapp'):
        from .templates import make
        return make(name, rest)
    try:
        django.setup()
    except Exception as error:
        if name != 'runserver' or os.environ.get('RUN_MAIN') != 'true' or 'not simulated' in str(error):
            raise
        from .server import watch
        def fail():
            raise failure
        failure = error
        return watch(fail)
    if name in ('help', '--help', '-h'):
        print("\nType '%s help <subcommand>' for help on a specific subcommand.\n\nAvailable subcommands:\n\n[django]\n    %s" % (program, '\n    '.join(_names())))
        return
    own = _found(name) or COMMANDS.get(name, lambda: None)()
    if own is None:
        sys.stderr.write("Unknown command: %r\nType '%s help' for usage.\n" % (name, program))
        sys.exit(1)
    try:
        own.called(rest, {}, '%s %s' % (program, name))
    except CommandError as error:
        sys.stderr.write('CommandError: %s\n' % error)
        sys.exit(getattr(error, 'returncode', 1))
