# `celery worker`. Threads stand for the processes of its pool; a task that a killed worker had is lost.
import base64
import json
import logging
import os
import platform
import queue
import signal
import sys
import threading
import time
from datetime import datetime
from types import SimpleNamespace
from .exceptions import NotRegistered, Retry

_log = logging.getLogger('celery')
_AS_ROOT = """%s/platforms.py:841: SecurityWarning: You're running the worker with superuser privileges: this is
absolutely not recommended!

Please specify a different user using the --uid option.

User information: uid=0 euid=0 gid=0 egid=0

  warnings.warn(SecurityWarning(ROOT_DISCOURAGED.format(
"""
_BANNER = """ 
 -------------- %s v5.3.6 (emerald-rush)
--- ***** ----- 
-- ******* ---- %s %s
- *** --- * --- 
- ** ---------- [config]
- ** ---------- .> app:         %s:0x%x
- ** ---------- .> transport:   %s
- ** ---------- .> results:     %s
- *** --- * --- .> concurrency: %d (prefork)
-- ******* ---- .> task events: OFF (enable -E to monitor tasks in this worker)
--- ***** ----- 
 -------------- [queues]
%s                
"""

class _Printed:
    """What tasks print goes to the log."""
    def write(self, text):
        if text.rstrip('\n'):
            _log.warning(text.rstrip('\n'))
    def flush(self):
        pass

def _named(record):
    name = threading.current_thread().name
    record.processName = name if name.startswith('Fork') else 'MainProcess'
    return True

def _run(app, asked):
    task, title, began = app.tasks[asked.task], 'Task %s[%s]' % (asked.task, asked.id), time.monotonic()
    task._now.request = asked
    try:
        result = task(*asked.args, **asked.kwargs)
        if not task.ignore_result:
            app._store(asked.id, 'SUCCESS', result)
        _log.info('%s succeeded in %ss: %r', title, time.monotonic() - began, result)
    except Retry as again:
        _log.info('%s retry: %s', title, again)
    except Exception as error:
        app._store(asked.id, 'FAILURE', error)
        _log.exception('%s raised unexpected: %r', title, error)

def _receive(app, name, text, waiting):
    message = json.loads(text)
    args, kwargs, _ = json.loads(base64.b64decode(message['body']))
    asked = SimpleNamespace(**message['headers'], args=args, kwargs=kwargs, queue=name.decode())
    if asked.task not in app.tasks:
        _log.error("Received unregistered task of type %r.\nThe message has been ignored and discarded.\n\nDid you remember to import the module containing this task?", asked.task)
        return app._store(asked.id, 'FAILURE', NotRegistered(asked.task))
    _log.info('Task %s[%s] received', asked.task, asked.id)
    if asked.eta is None:
        return waiting.put(asked)
    timer = threading.Timer(max(0, datetime.fromisoformat(asked.eta).timestamp() - time.time()), waiting.put, [asked])
    timer.daemon = True
    timer.start()

def _connected(app):
    import redis
    url, tries = app.conf.broker_url, 0
    while True:
        try:
            app._redis(url).ping()
            return _log.info('Connected to %s', url)
        except redis.ConnectionError as error:
            tries += 1
            _log.error('consumer: Cannot connect to %s: %s.\nTrying again in %.2f seconds... (%d/100)\n', url, error, min(2 * tries, 32), tries)
            time.sleep(min(2 * tries, 32))

def work(app, name, level, size, queues):
    app._redis(app.conf.broker_url)
    import redis
    if os.getuid() == 0:
        sys.stderr.write(_AS_ROOT % os.path.dirname(__file__))
    listed = ''.join(['                .> %-16s exchange=%s(direct) key=%s\n' % (each, each, each) for each in queues])
    print(_BANNER % (name, platform.platform(), time.strftime('%Y-%m-%d %H:%M:%S'), app.main or '__main__', id(app), app.conf.broker_url, app.conf.result_backend or 'disabled://', size, listed), flush=True)
    logging.basicConfig(level=level, format='[%(asctime)s: %(levelname)s/%(processName)s] %(message)s', force=True)
    logging.root.handlers[0].addFilter(_named)
    if _log.isEnabledFor(logging.INFO):
        print('[tasks]\n' + ''.join(['  . %s\n' % each for each in sorted(app.tasks)]), flush=True)
    out, sys.stdout, waiting = sys.stdout, _Printed(), queue.Queue()
    def pool():
        while True:
            _run(app, waiting.get())
            waiting.task_done()
    for i in range(size):
        threading.Thread(target=pool, name='ForkPoolWorker-%d' % (i + 1), daemon=True).start()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    try:
        _connected(app)
        _log.info('mingle: searching for neighbors')
        time.sleep(1)
        _log.info('mingle: all alone')
        _log.info('%s ready.', name)
        while True:
            # It takes as many in advance as the real one, so that other workers get their share.
            if waiting.qsize() >= 3 * size:
                time.sleep(0.1)
                continue
            try:
                _receive(app, *app._redis(app.conf.broker_url).brpop(queues), waiting)
            except redis.ConnectionError:
                _log.warning('consumer: Connection to broker lost. Trying to re-establish the connection...')
                _connected(app)
    except (SystemExit, KeyboardInterrupt):
        print('\nworker: Warm shutdown (MainProcess)', file=out, flush=True)
        waiting.join()
