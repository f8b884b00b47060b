# What became of a task, as the backend keeps it.
import json
import sys
import time
from .exceptions import TimeoutError
class AsyncResult:
    def __init__(self, id, backend=None, app=None):
        from .app import current
        self.id, self.task_id, self.app = id, id, app or current()
    def __str__(self):
        return self.id
    def __repr__(self):
        return '<AsyncResult: %s>' % self.id
    def _meta(self):
        if not self.app.conf.result_backend:
            raise NotImplementedError('No result backend is configured.\nPlease see the documentation for more information.')
        kept = self.app._redis(self.app.conf.result_backend).get('celery-task-meta-' + self.id)
        return json.loads(kept) if kept else {'status': 'PENDING', 'result': None}
    state = status = property(lambda self: self._meta()['status'])
    @property
    def result(self):
        meta = self._meta()
        found = meta['result']
        if meta['status'] not in ('FAILURE', 'RETRY'):
            return found
        kind = getattr(sys.modules.get(found['exc_module']), found['exc_type'], None) or type(found['exc_type'], (Exception,), {})
        return kind(*found['exc_message'])
    info = result
    def ready(self):
        return self.state in ('SUCCESS', 'FAILURE')
    def successful(self):
        return self.state == 'SUCCESS'
    def failed(self):
        return self.state == 'FAILURE'
    def get(self, timeout=None, propagate=True, interval=0.1):
        began = time.monotonic()
        while not self.ready():
            if timeout is not None and time.monotonic() - began >= timeout:
                raise TimeoutError('The operation timed out.')
            time.sleep(interval)
        if propagate and self.failed():
            raise self.result
        return self.result
    wait = get
