import os
import sys
def main():
    """fastapi run main.py --port 80"""
    from uvicorn import run
    args = sys.argv[1:]
    if not args or args[0] not in ('run', 'dev'):
        sys.stderr.write('Usage: fastapi [OPTIONS] COMMAND [ARGS]...\n')
        sys.exit(2)
    command, path, options = args.pop(0), None, {}
    while args:
        arg = args.pop(0)
        if arg.startswith('--'):
            name, mark, value = arg[2:].partition('=')
            is_valued = name in ('host', 'port', 'app', 'workers', 'root-path', 'forwarded-allow-ips')
            options[name.replace('-', '_')] = value if mark else args.pop(0) if is_valued else True
        else:
            path = arg
    path = path or next((each for each in ('main.py', 'app.py', 'api.py', 'app/main.py', 'app/app.py', 'app/api.py') if os.path.isfile(each)), None)
    if path is None:
        sys.stderr.write('ERROR Could not find a default file to run, please provide an explicit path\n')
        sys.exit(1)
    folder, module = os.path.split(os.path.abspath(path)[:-3])
    while os.path.isfile(os.path.join(folder, '__init__.py')):
        folder, name = os.path.split(folder)
        module = name + '.' + module
    sys.path.insert(0, folder)
    options.setdefault('host', '0.0.0.0' if command == 'run' else '127.0.0.1')
    options.setdefault('reload', not options.pop('no_reload', command == 'run'))
    run('%s:%s' % (module, options.pop('app', 'app')), **options)
