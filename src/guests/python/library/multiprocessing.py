# Processes that are copies of this one, with the interface of CPython's.
#@ -
import os
import sys
import pickle
import time
import threading

class ProcessError(Exception):
    pass
class TimeoutError(ProcessError):
    pass
class AuthenticationError(ProcessError):
    pass

_numbers = [0]
_children = []
# How many objects for sharing between processes have been made.
_shared_count = [0]

class _Parent:
    name, daemon = 'MainProcess', False
    _identity = ()
    @property
    def pid(self):
        return os.getpid()
    def is_alive(self):
        return True
    def __repr__(self):
        return "<_MainProcess name='MainProcess' parent=None started>"
_current = [_Parent()]

class Process:
    def __init__(self, group=None, target=None, name=None, args=(), kwargs={}, *, daemon=None):
        _numbers[0] += 1
        self.name = name or 'Process-%d' % _numbers[0]
        self._target, self._args, self._kwargs = target, tuple(args), dict(kwargs)
        self.daemon, self._pid, self._code = bool(daemon), None, None
        self._parent_pid = os.getpid()
    def run(self):
        if self._target:
            self._target(*self._args, **self._kwargs)
    def start(self):
        assert self._pid is None, 'cannot start a process twice'
        sys.stdout.flush()
        pid = os.fork()
        if pid:
            self._pid = pid
            _children.append(self)
            return
        code = 0
        _current[0], _children[:] = self, []
        try:
            self.run()
        except SystemExit as stop:
            code = stop.code if isinstance(stop.code, int) else 0 if stop.code is None else 1
        except BaseException:
            import traceback
            sys.stderr.write('Process %s:\n' % self.name)
            traceback.print_exc()
            code = 1
        sys.stdout.flush()
        sys.stderr.flush()
        os._exit(code)
    def _reap(self, options):
        if self._code is None and self._pid is not None:
            try:
                pid, status = os.waitpid(self._pid, options)
            except ChildProcessError:
                pid, status = self._pid, 0
            if pid:
                self._code = os.waitstatus_to_exitcode(status)
                if self in _children:
                    _children.remove(self)
        return self._code
    def join(self, timeout=None):
        assert self._pid is not None, 'can only join a started process'
        if timeout is None:
            self._reap(0)
            return
        until = time.monotonic() + timeout
        while self._reap(os.WNOHANG) is None and time.monotonic() < until:
            time.sleep(min(0.01, timeout))
    def is_alive(self):
        return self._pid is not None and self._reap(os.WNOHANG) is None
    @property
    def pid(self):
        return os.getpid() if _current[0] is self else self._pid
    ident = pid
    @property
    def exitcode(self):
        return self._reap(os.WNOHANG)
    def terminate(self):
        if self.is_alive():
            os.kill(self._pid, 15)
    def kill(self):
        if self.is_alive():
            os.kill(self._pid, 9)
    def close(self):
        pass
    def __repr__(self):
        state = 'initial' if self._pid is None else 'started' if self._reap(os.WNOHANG) is None else 'stopped exitcode=%d' % self._code
        return "<%s name=%r parent=%d %s>" % (type(self).__name__, self.name, self._parent_pid, state)

def current_process():
    return _current[0]
def parent_process():
    return None if isinstance(_current[0], _Parent) else _Parent()
def active_children():
    return [each for each in list(_children) if each.is_alive()]
def cpu_count():
    return os.cpu_count()
def freeze_support():
    pass
def get_start_method(allow_none=False):
    return 'fork'
def set_start_method(method, force=False):
    pass
def get_all_start_methods():
    return ['fork', 'spawn', 'forkserver']
def get_context(method=None):
    return sys.modules[__name__]
def get_logger():
    import logging
    return logging.getLogger('multiprocessing')

class Connection:
    def __init__(self, reads, writes):
        self._reads, self._writes, self._held = reads, writes, b''
    def send(self, obj):
        self.send_bytes(pickle.dumps(obj))
    def send_bytes(self, data):
        data = len(data).to_bytes(4, 'big') + bytes(data)
        os.write(self._writes, data)
    def _exactly(self, count):
        while len(self._held) < count:
            part = os.read(self._reads, 65536)
            if not part:
                raise EOFError
            self._held += part
        data, self._held = self._held[:count], self._held[count:]
        return data
    def recv_bytes(self):
        return self._exactly(int.from_bytes(self._exactly(4), 'big'))
    def recv(self):
        return pickle.loads(self.recv_bytes())
    def poll(self, timeout=0.0):
        import select
        return bool(self._held) or bool(select.select([self._reads], [], [], timeout)[0])
    def fileno(self):
        return self._reads
    def close(self):
        for fd in (self._reads, self._writes):
            if fd is not None:
                try:
                    os.close(fd)
                except OSError:
                    pass
        self._reads = self._writes = None
    def __enter__(self):
        return self
    def __exit__(self, *info):
        self.close()
def Pipe(duplex=True):
    a, b = os.pipe()
    if not duplex:
        return Connection(a, None), Connection(None, b)
    c, d = os.pipe()
    return Connection(a, d), Connection(c, b)

class _Bytes:
    # A pipe with as many bytes in it as may be taken.
    def __init__(self, count):
        self._r, self._w = os.pipe()
        _shared_count[0] += 1
        if count:
            os.write(self._w, b'x' * count)
    def acquire(self):
        return bool(os.read(self._r, 1))
    def release(self):
        os.write(self._w, b'x')
    def __enter__(self):
        return self.acquire()
    def __exit__(self, *info):
        self.release()
class _Token(_Bytes):
    def __init__(self, count):
        _Bytes.__init__(self, count)
        self._guard = _Bytes(1)
    def _is_free(self, timeout):
        import select
        return bool(select.select([self._r], [], [], timeout)[0])
    def acquire(self, block=True, timeout=None):
        until = None if block and timeout is None else time.monotonic() + (timeout if block else 0)
        while self._is_free(None if until is None else max(0, until - time.monotonic())):
            # Several processes see the same byte, and those that lose it must not wait past their timeout.
            with self._guard:
                if self._is_free(0):
                    return _Bytes.acquire(self)
        return False
class Lock(_Token):
    def __init__(self):
        _Token.__init__(self, 1)
class RLock(Lock):
    def __init__(self):
        Lock.__init__(self)
        self._owner, self._depth = None, 0
    def acquire(self, block=True, timeout=None):
        if self._owner == os.getpid():
            self._depth += 1
            return True
        found = Lock.acquire(self, block, timeout)
        if found:
            self._owner, self._depth = os.getpid(), 1
        return found
    def release(self):
        self._depth -= 1
        if self._depth == 0:
            self._owner = None
            Lock.release(self)
class Semaphore(_Token):
    def __init__(self, value=1):
        _Token.__init__(self, value)
BoundedSemaphore = Semaphore

_PIPE_BYTES = 65536
_STATE_BYTES = 60

class Queue:
    # The messages wait in a file, because a full pipe would hold up the sender. It begins with their number and extent.
    def __init__(self, maxsize=0):
        self._fd, self._guard, self._items = _shared_file(), _Bytes(1), Semaphore(0)
        self._set_state(0, _STATE_BYTES, _STATE_BYTES)
        self._maxsize = min(maxsize, _PIPE_BYTES)
        self._room = Semaphore(self._maxsize) if maxsize > 0 else None
    def _read(self, at, size):
        os.lseek(self._fd, at, 0)
        data = b''
        while len(data) < size:
            data += os.read(self._fd, size - len(data))
        return data
    def _write(self, at, data):
        os.lseek(self._fd, at, 0)
        os.write(self._fd, data)
    def _state(self):
        return [int(each) for each in self._read(0, _STATE_BYTES).split()]
    def _set_state(self, *numbers):
        self._write(0, ('%20d%20d%20d' % numbers).encode())
    def put(self, obj, block=True, timeout=None):
        import queue
        data = pickle.dumps(obj)
        if self._room and not self._room.acquire(block, timeout):
            raise queue.Full
        with self._guard:
            count, start, end = self._state()
            self._write(end, len(data).to_bytes(4, 'big') + data)
            self._set_state(count + 1, start, end + 4 + len(data))
        self._items.release()
    def get(self, block=True, timeout=None):
        import queue
        if not self._items.acquire(block, timeout):
            raise queue.Empty
        with self._guard:
            count, start, end = self._state()
            data = self._read(start + 4, int.from_bytes(self._read(start, 4), 'big'))
            start += 4 + len(data)
            if start > max(end - start, _PIPE_BYTES):
                self._write(_STATE_BYTES, self._read(start, end - start))
                start, end = _STATE_BYTES, _STATE_BYTES + end - start
                os.ftruncate(self._fd, end)
            self._set_state(count - 1, start, end)
        if self._room:
            self._room.release()
        return pickle.loads(data)
    def put_nowait(self, obj):
        self.put(obj, False)
    def get_nowait(self):
        return self.get(False)
    def qsize(self):
        with self._guard:
            return self._state()[0]
    def empty(self):
        return self.qsize() == 0
    def full(self):
        return 0 < self._maxsize <= self.qsize()
    def close(self):
        pass
    def join_thread(self):
        pass
    cancel_join_thread = join_thread
SimpleQueue = Queue
class JoinableQueue(Queue):
    def __init__(self, maxsize=0):
        Queue.__init__(self, maxsize)
        self._left = _Shared(0)
    def put(self, *args, **kw):
        self._left.add(1)
        try:
            Queue.put(self, *args, **kw)
        except BaseException:
            self._left.add(-1)
            raise
    def task_done(self):
        self._left.add(-1)
    def join(self):
        while self._left.get() > 0:
            time.sleep(0.001)

def _shared_file():
    path = '%s/pym-%d-%d' % ('/dev/shm' if os.path.isdir('/dev/shm') else '/tmp', os.getpid(), threading.get_ident())
    fd = os.open(path, os.O_RDWR | os.O_CREAT | os.O_TRUNC)
    os.unlink(path)
    return fd

class _Shared:
    # A value in a file that all of them have open.
    def __init__(self, value):
        self._fd, self._guard = _shared_file(), _Bytes(1)
        self.put(value)
    def put(self, value):
        data = pickle.dumps(value)
        os.lseek(self._fd, 0, 0)
        os.write(self._fd, len(data).to_bytes(8, 'big') + data)
    def get(self):
        os.lseek(self._fd, 0, 0)
        size = int.from_bytes(os.read(self._fd, 8), 'big')
        return pickle.loads(os.read(self._fd, size))
    def add(self, more):
        with self._guard:
            self.put(self.get() + more)

class _Value:
    def __init__(self, kind, value, lock):
        self._shared, self._lock, self._kind = _Shared(value), lock if lock not in (True, None, False) else RLock(), kind
    @property
    def value(self):
        return self._shared.get()
    @value.setter
    def value(self, value):
        self._shared.put(float(value) if self._kind in ('d', 'f') else value)
    def get_lock(self):
        return self._lock
    def __enter__(self):
        return self._lock.__enter__()
    def __exit__(self, *info):
        self._lock.__exit__(*info)
def Value(typecode, value=0, *, lock=True):
    return _Value(typecode, float(value) if typecode in ('d', 'f') else value, lock)
RawValue = Value
class _Array:
    def __init__(self, items, lock):
        self._shared, self._lock = _Shared(items), RLock()
    def __len__(self):
        return len(self._shared.get())
    def __getitem__(self, i):
        return self._shared.get()[i]
    def __setitem__(self, i, value):
        with self._shared._guard:
            items = self._shared.get()
            items[i] = value
            self._shared.put(items)
    def __iter__(self):
        return iter(self._shared.get())
    def get_lock(self):
        return self._lock
def Array(typecode, size_or_initializer, *, lock=True):
    given = size_or_initializer
    return _Array([0] * given if isinstance(given, int) else list(given), lock)
RawArray = Array

class Event:
    def __init__(self):
        self._flag = _Shared(False)
    def set(self):
        self._flag.put(True)
    def clear(self):
        self._flag.put(False)
    def is_set(self):
        return self._flag.get()
    def wait(self, timeout=None):
        until = None if timeout is None else time.monotonic() + timeout
        while not self.is_set():
            if until is not None and time.monotonic() >= until:
                return False
            time.sleep(0.001)
        return True

class _Proxy:
    def __init__(self, value):
        self._shared = _Shared(value)
    def _change(self, name, *args, **kw):
        with self._shared._guard:
            value = self._shared.get()
            found = getattr(value, name)(*args, **kw)
            self._shared.put(value)
            return found
    def __getattr__(self, name):
        if name.startswith('_'):
            raise AttributeError(name)
        return lambda *args, **kw: self._change(name, *args, **kw)
    def _getvalue(self):
        return self._shared.get()
    def __getitem__(self, key):
        return self._shared.get()[key]
    def __setitem__(self, key, value):
        self._change('__setitem__', key, value)
    def __delitem__(self, key):
        self._change('__delitem__', key)
    def __len__(self):
        return len(self._shared.get())
    def __iter__(self):
        return iter(self._shared.get())
    def __contains__(self, key):
        return key in self._shared.get()
    def __repr__(self):
        return repr(self._shared.get())
class _Manager:
    def dict(self, *args, **kw):
        return _Proxy(dict(*args, **kw))
    def list(self, *args):
        return _Proxy(list(*args))
    Queue, JoinableQueue, Lock, RLock, Event, Value = Queue, JoinableQueue, Lock, RLock, Event, staticmethod(Value)
    def start(self):
        pass
    def shutdown(self):
        pass
    def __enter__(self):
        return self
    def __exit__(self, *info):
        pass
def Manager():
    return _Manager()

def Pool(processes=None, initializer=None, initargs=(), maxtasksperchild=None):
    from multiprocessing import pool
    return pool.Pool(processes, initializer, initargs, maxtasksperchild)

def _at_exit():
    for each in list(_children):
        if each.daemon:
            each.terminate()
        each.join()
import atexit
atexit.register(_at_exit)
