# Pools of processes and of threads, with the interface of CPython's multiprocessing.pool.
# One thread hands out the tasks, and each worker has a thread that waits for it, so a submitter never waits.
#@ -
import atexit
import itertools
import os
import pickle
import queue
import threading
from multiprocessing import Pipe, Process, TimeoutError, _shared_count

# How far the tasks of `imap` are read ahead of the workers.
_BACKLOG = 256

class MaybeEncodingError(Exception):
    pass

def _attempt(func, args, kwds):
    try:
        return True, func(*args, **kwds)
    except Exception as error:
        return False, error

def _map(func, items):
    return [func(item) for item in items]

def _starmap(func, calls):
    return [func(*args) for args in calls]

def _chunks(mapper, func, iterable, size):
    items = iter(iterable)
    while chunk := list(itertools.islice(items, size)):
        yield mapper, (func, chunk), {}

class AsyncResult:
    """The outcome of one call, or of the chunks of a list."""
    def __init__(self, is_list, callback, error_callback):
        self._is_list, self._callbacks = is_list, (error_callback, callback)
        self._outcomes, self._count, self._done = {}, None, threading.Event()
    def _set(self, index, outcome):
        self._outcomes[index] = outcome
        self._set_count(self._count)
    def _set_count(self, count):
        self._count = count
        if len(self._outcomes) != count:
            return
        errors = [value for is_ok, value in self._outcomes.values() if not is_ok]
        values = [self._outcomes[index][1] for index in range(count)]
        self._is_ok = not errors
        self._value = errors[0] if errors else [item for chunk in values for item in chunk] if self._is_list else values[0]
        try:
            if self._callbacks[self._is_ok]:
                self._callbacks[self._is_ok](self._value)
        finally:
            self._done.set()
    def ready(self):
        return self._done.is_set()
    def successful(self):
        if not self.ready():
            raise ValueError('%r not ready' % self)
        return self._is_ok
    def wait(self, timeout=None):
        self._done.wait(timeout)
    def get(self, timeout=None):
        if not self._done.wait(timeout):
            raise TimeoutError
        if not self._is_ok:
            raise self._value
        return self._value
ApplyResult = MapResult = AsyncResult

class IMapIterator:
    """The items of the chunks: in order, or as they arrive."""
    def __init__(self, is_ordered):
        self._is_ordered, self._early, self._passed, self._count, self._items = is_ordered, {}, 0, None, queue.Queue()
    def _set(self, index, outcome):
        self._early[index if self._is_ordered else self._passed] = outcome
        while self._passed in self._early:
            is_ok, value = self._early.pop(self._passed)
            self._passed += 1
            for item in value if is_ok else [value]:
                self._items.put((is_ok, item))
        self._set_count(self._count)
    def _set_count(self, count):
        self._count = count
        if self._passed == count:
            self._items.put(None)
    def __iter__(self):
        return self
    def __next__(self, timeout=None):
        try:
            outcome = self._items.get(timeout=timeout)
        except queue.Empty:
            raise TimeoutError from None
        if outcome is None:
            self._items.put(None)
            raise StopIteration
        if not outcome[0]:
            raise outcome[1]
        return outcome[1]
    next = __next__

class _ThreadWorker:
    def __init__(self, prepare, tasks_max):
        self._prepare = prepare
    def begin(self):
        self._prepare()
    def run(self, task):
        return _attempt(*task)
    def stop(self):
        pass
    terminate = stop

class _ProcessWorker:
    """A child process, which is replaced when it dies or has done its share of tasks."""
    _numbers = itertools.count(1)
    # No other child may inherit a worker's end of its pipe, or its death would go unnoticed.
    _forking = threading.Lock()
    def __init__(self, prepare, tasks_max):
        self._prepare, self._tasks_max, self._is_terminated = prepare, tasks_max, False
        self._fork()
    def _fork(self):
        with self._forking:
            self._end, theirs = Pipe()
            self._tasks_left, self._shared_count = self._tasks_max, _shared_count[0]
            self._process = Process(target=self._serve, args=(theirs,), name='ForkPoolWorker-%d' % next(self._numbers), daemon=True)
            self._process.start()
            theirs.close()
    def _serve(self, end):
        self._forking.release()
        self._end.close()
        self._prepare()
        try:
            while task := end.recv():
                outcome = _attempt(*task)
                is_ok, data = _attempt(pickle.dumps, [outcome], {})
                end.send_bytes(data if is_ok else pickle.dumps((False, MaybeEncodingError("Error sending result: '%r'. Reason: '%r'" % (outcome[1], data)))))
        except EOFError:
            pass
    def _replace(self):
        self.stop()
        if not self._is_terminated:
            self._fork()
    def begin(self):
        pass
    def run(self, task):
        """Returns None if the process dies. As in CPython, that task is lost, and its result never arrives."""
        is_ok, data = _attempt(pickle.dumps, [task], {})
        if not is_ok:
            return False, data
        # A manager's objects are open files here, which only a younger process has.
        if self._shared_count != _shared_count[0] or not self._process.is_alive():
            self._replace()
        try:
            self._end.send_bytes(data)
            data = self._end.recv_bytes()
        except (EOFError, OSError):
            return self._replace()
        if self._tasks_left:
            self._tasks_left -= 1
            if not self._tasks_left:
                self._replace()
        is_ok, outcome = _attempt(pickle.loads, [data], {})
        return outcome if is_ok else (False, outcome)
    def stop(self):
        if self._process.is_alive():
            _attempt(self._end.send, [None], {})
        self._process.join()
        self._end.close()
    def terminate(self):
        self._is_terminated = True
        self._process.terminate()
        self._process.join()

class Pool:
    _Worker = _ProcessWorker
    def __init__(self, processes=None, initializer=None, initargs=(), maxtasksperchild=None, context=None):
        self._processes = os.cpu_count() if processes is None else processes
        if self._processes < 1:
            raise ValueError('Number of processes must be at least 1')
        self._state, self._telling = 'RUN', threading.Lock()
        self._batches, self._tasks = queue.Queue(), queue.Queue(_BACKLOG)
        self._workers = [self._Worker(lambda: initializer and initializer(*initargs), maxtasksperchild) for _ in range(self._processes)]
        self._threads = [threading.Thread(target=self._attend, args=(each,), daemon=True) for each in self._workers]
        self._threads.append(threading.Thread(target=self._hand_out, daemon=True))
        for thread in self._threads:
            thread.start()
        _running[self] = os.getpid()
    def _tell(self, method, *args):
        with self._telling:
            try:
                method(*args)
            except Exception:
                import traceback
                traceback.print_exc()
    def _hand_out(self):
        while batch := self._batches.get():
            result, tasks, count = *batch, 0
            try:
                for task in tasks:
                    if self._state == 'TERMINATE':
                        break
                    self._tasks.put((result, count, task))
                    count += 1
                else:
                    self._tell(result._set_count, count)
            except Exception as error:
                self._tell(result._set, count, (False, error))
                self._tell(result._set_count, count + 1)
        for _ in self._workers:
            self._tasks.put(None)
    def _attend(self, worker):
        worker.begin()
        while entry := self._tasks.get():
            result, index, task = entry
            if outcome := self._state != 'TERMINATE' and worker.run(task):
                self._tell(result._set, index, outcome)
        worker.stop()
    def _submit(self, result, tasks):
        if self._state != 'RUN':
            raise ValueError('Pool not running')
        self._batches.put((result, tasks))
        return result
    def apply_async(self, func, args=(), kwds={}, callback=None, error_callback=None):
        return self._submit(AsyncResult(False, callback, error_callback), [(func, args, kwds)])
    def _map_async(self, mapper, func, iterable, chunksize, callback, error_callback):
        items = list(iterable)
        size = chunksize or -(-len(items) // (4 * self._processes))
        return self._submit(AsyncResult(True, callback, error_callback), _chunks(mapper, func, items, size))
    def starmap_async(self, func, iterable, chunksize=None, callback=None, error_callback=None):
        return self._map_async(_starmap, func, iterable, chunksize, callback, error_callback)
    def map_async(self, func, iterable, chunksize=None, callback=None, error_callback=None):
        return self._map_async(_map, func, iterable, chunksize, callback, error_callback)
    def apply(self, func, args=(), kwds={}):
        return self.apply_async(func, args, kwds).get()
    def starmap(self, func, iterable, chunksize=None):
        return self.starmap_async(func, iterable, chunksize).get()
    def map(self, func, iterable, chunksize=None):
        return self.map_async(func, iterable, chunksize).get()
    def imap(self, func, iterable, chunksize=1):
        return self._submit(IMapIterator(True), _chunks(_map, func, iterable, chunksize))
    def imap_unordered(self, func, iterable, chunksize=1):
        return self._submit(IMapIterator(False), _chunks(_map, func, iterable, chunksize))
    def close(self):
        if self._state == 'RUN':
            self._state = 'CLOSE'
            self._batches.put(None)
    def terminate(self):
        self.close()
        self._state = 'TERMINATE'
        _running.pop(self, None)
        for worker in self._workers:
            worker.terminate()
    def join(self):
        if self._state == 'RUN':
            raise ValueError('Pool is still running')
        for thread in self._threads:
            thread.join()
        _running.pop(self, None)
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.terminate()

class ThreadPool(Pool):
    _Worker = _ThreadWorker
    def __init__(self, processes=None, initializer=None, initargs=()):
        Pool.__init__(self, processes, initializer, initargs)

_running = {}

@atexit.register
def _terminate_all():
    for pool, pid in list(_running.items()):
        if pid == os.getpid():
            pool.terminate()
