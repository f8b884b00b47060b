# The command `celery`.
import argparse
import importlib
import os
import socket
import sys
from .app import Celery

def _load(path):
    sys.path.insert(0, os.getcwd())
    name, _, attribute = path.partition(':')
    try:
        module = importlib.import_module(name)
    except ModuleNotFoundError as error:
        if error.name == name and '.' in name:
            return _load(':'.join(name.rsplit('.', 1)))
        sys.stderr.write("Usage: celery [OPTIONS] [COMMAND] [ARGS]...\nTry 'celery --help' for help.\n\nError: \nUnable to load celery application.\nThe module %s was not found.\n" % error.name)
        sys.exit(2)
    found = [getattr(module, attribute)] if attribute else [each for each in vars(module).values() if isinstance(each, Celery)]
    return found[0] if found else _load(name + '.celery')

def main():
    parser = argparse.ArgumentParser(prog='celery', add_help=False)
    for names in ('-A --app', '-b --broker', '-l --loglevel', '-c --concurrency', '-n --hostname', '-Q --queues', '-P --pool'):
        parser.add_argument(*names.split())
    given, rest = parser.parse_known_args()
    if rest != ['worker'] or not given.app:
        raise NotImplementedError(' '.join(['not simulated: celery', *rest]))
    app = _load(given.app)
    app.conf.broker_url = given.broker or app.conf.broker_url
    for each in list(app.conf.include or ()) + list(app.conf.imports or ()):
        importlib.import_module(each)
    name = (given.hostname or '%h').replace('%h', socket.gethostname())
    from .worker import work
    return work(app, name if '@' in name else 'celery@' + name, (given.loglevel or 'warning').upper(), int(given.concurrency or os.cpu_count()), (given.queues or app.conf.task_default_queue or 'celery').split(','))

if __name__ == '__main__':
    sys.exit(main())
