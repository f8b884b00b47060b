# An application and its tasks. Messages have the shape of Celery's protocol 2.
import base64
import json
import os
import threading
import time
import uuid
from types import SimpleNamespace
from .exceptions import MaxRetriesExceededError, Retry
from .result import AsyncResult

_apps, _shared = [], {}
def current():
    return _apps[-1] if _apps else Celery()

class Settings(dict):
    def __getattr__(self, name):
        if name.startswith('_'):
            raise AttributeError(name)
        value = os.environ.get('CELERY_' + name.upper()) if name in ('broker_url', 'result_backend') else None
        return value or self.get(name) or self.get('CELERY_' + name.upper()) or self.get(name.upper())
    def __setattr__(self, name, value):
        self[name] = value

class Task:
    max_retries, default_retry_delay, autoretry_for, ignore_result, queue, bind = 3, 180, (), False, None, False
    _now = threading.local()
    def __init__(self, app, f, name=None, **options):
        self._app, self._f, self.__name__, self.__doc__ = app, f, f.__name__, f.__doc__
        module = app.main if app and app.main and f.__module__ == '__main__' else f.__module__
        self.name = name or '%s.%s' % (module, f.__name__)
        self.__dict__.update(options)
    app = property(lambda self: self._app or current())
    request = property(lambda self: getattr(self._now, 'request', None) or SimpleNamespace(id=None, retries=0))
    def __repr__(self):
        return '<@task: %s of %s at 0x%x>' % (self.name, self.app.main, id(self.app))
    def run(self, *args, **kwargs):
        try:
            return self._f(self, *args, **kwargs) if self.bind else self._f(*args, **kwargs)
        except tuple(self.autoretry_for) as error:
            self.retry(exc=error, **getattr(self, 'retry_kwargs', {}))
    def __call__(self, *args, **kwargs):
        return self.run(*args, **kwargs)
    def delay(self, *args, **kwargs):
        return self.apply_async(args, kwargs)
    def apply_async(self, args=None, kwargs=None, queue=None, **options):
        return self.app.send_task(self.name, args, kwargs, queue=queue or self.queue, **options)
    def AsyncResult(self, task_id):
        return AsyncResult(task_id, app=self.app)
    def update_state(self, task_id=None, state=None, meta=None):
        self.app._store(task_id or self.request.id, state, meta)
    def retry(self, exc=None, countdown=None, max_retries=None):
        asked, most = self.request, self.max_retries if max_retries is None else max_retries
        if asked.id is None:
            raise exc or Retry(None, 0)
        if most is not None and asked.retries >= most:
            raise exc or MaxRetriesExceededError("Can't retry %s[%s] args:%s kwargs:%s" % (self.name, asked.id, tuple(asked.args), asked.kwargs))
        countdown = self.default_retry_delay if countdown is None else countdown
        self.apply_async(asked.args, asked.kwargs, asked.queue, countdown=countdown, task_id=asked.id, retries=asked.retries + 1)
        raise Retry(exc, countdown)
    def s(self, *args, **kwargs):
        raise NotImplementedError('not simulated: Celery signatures')
    si = signature = s

def _decorator(app, tasks, args, options):
    def register(f):
        task = (options.get('base') or getattr(app, 'Task', Task))(app, f, **options)
        return tasks.setdefault(task.name, task)
    return register(args[0]) if args else register
def shared_task(*args, **options):
    return _decorator(None, _shared, args, options)

class Celery:
    Task = Task
    def __init__(self, main=None, broker=None, backend=None, include=(), task_cls=None, **more):
        self.main, self._tasks, self._clients, self.Task = main, {}, {}, task_cls or Task
        self.conf = Settings(broker_url=broker, result_backend=backend, include=list(include), **more)
        _apps.append(self)
    def __repr__(self):
        return '<Celery %s at 0x%x>' % (self.main, id(self))
    tasks = property(lambda self: {**_shared, **self._tasks})
    def task(self, *args, **options):
        return _decorator(self, self._tasks, args, options)
    def set_default(self):
        _apps.append(self)
    def config_from_object(self, obj, namespace=None):
        if isinstance(obj, str):
            import importlib
            module, _, name = obj.partition(':')
            obj = getattr(importlib.import_module(module), name) if name else importlib.import_module(module)
        self.conf.update(obj if isinstance(obj, dict) else {name: getattr(obj, name) for name in dir(obj) if not name.startswith('_')})
    def autodiscover_tasks(self, packages=None):
        if packages is None:
            raise NotImplementedError('not simulated: Django tasks in Celery')
        self.conf.include += [each + '.tasks' for each in (packages() if callable(packages) else packages)]
    def AsyncResult(self, task_id):
        return AsyncResult(task_id, app=self)
    def _redis(self, url):
        if not (url or '').startswith('redis://'):
            raise NotImplementedError('not simulated: Celery with the broker ' + (url or 'amqp').partition(':')[0])
        import redis
        key = (url, threading.get_ident())
        if key not in self._clients:
            self._clients[key] = redis.Redis.from_url(url)
        return self._clients[key]
    def _store(self, task_id, status, result):
        if isinstance(result, BaseException):
            result = {'exc_type': type(result).__name__, 'exc_message': result.args, 'exc_module': type(result).__module__}
        if self.conf.result_backend:
            meta = {'status': status, 'result': result, 'traceback': None, 'children': [], 'task_id': task_id}
            self._redis(self.conf.result_backend).setex('celery-task-meta-' + task_id, 86400, json.dumps(meta, default=repr if status != 'SUCCESS' else None))
    def send_task(self, name, args=None, kwargs=None, countdown=None, eta=None, queue=None, task_id=None, retries=0):
        from datetime import datetime, timezone
        task_id, queue = task_id or str(uuid.uuid4()), queue or self.conf.task_default_queue or 'celery'
        if countdown:
            eta = datetime.fromtimestamp(time.time() + countdown, timezone.utc)
        body = base64.b64encode(json.dumps([list(args or ()), kwargs or {}, {}]).encode()).decode()
        headers = {'lang': 'py', 'task': name, 'id': task_id, 'eta': eta and eta.isoformat(), 'retries': retries}
        message = {'body': body, 'content-encoding': 'utf-8', 'content-type': 'application/json', 'headers': headers, 'properties': {'body_encoding': 'base64'}}
        self._redis(self.conf.broker_url).lpush(queue, json.dumps(message))
        return AsyncResult(task_id, app=self)
