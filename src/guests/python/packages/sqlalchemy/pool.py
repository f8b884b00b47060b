# Pools of the driver's connections.
import threading
import time
from ._absent import Partial
from . import event, exc

class _Record:
    """One connection of the driver, as `engine.raw_connection()` lends it."""
    def __init__(self, pool):
        self._pool, self.dbapi_connection, self._born, self._generation, self.info = pool, pool._creator(), time.time(), pool._generation, {}
    @property
    def driver_connection(self):
        return self.dbapi_connection
    def __getattr__(self, name):
        return getattr(self.dbapi_connection, name)
    def close(self):
        try:
            self.dbapi_connection.rollback()
        except Exception:
            return self.invalidate()
        event._fire('checkin', self._pool._sources, self.dbapi_connection, self)
        self._pool._put(self)
    def invalidate(self):
        self._end()
        self._pool._forget(self)
    def _end(self):
        try:
            self.dbapi_connection.close()
        except Exception:
            pass

class Pool(Partial):
    def __init__(self, engine, creator, pre_ping, recycle, **sizes):
        self._engine, self._creator, self._pre_ping, self._recycle = engine, creator, pre_ping, recycle
        # Those of an earlier generation were made before the server was seen to be gone.
        self._generation, self._sources, self._is_first = 0, [self, engine], True
    def connect(self):
        record = self._take()
        if record is not None and not self._is_usable(record):
            record._end()
            record = None
        if record is None:
            try:
                record = self._made()
            except BaseException:
                self._forget(None)
                raise
        event._fire('checkout', self._sources, record.dbapi_connection, record, record)
        return record
    def _is_usable(self, record):
        if record._generation != self._generation or 0 <= self._recycle < time.time() - record._born:
            return False
        return not self._pre_ping or self._engine.dialect.ping(record.dbapi_connection)
    def _made(self):
        record = _Record(self)
        if self._is_first:
            event._fire('first_connect', self._sources, record.dbapi_connection, record)
        event._fire('connect', self._sources, record.dbapi_connection, record)
        if self._is_first:
            self._engine._initialize(record)
            self._is_first = False
        return record
    def _take(self):
        return None
    def _put(self, record):
        record._end()
    def _forget(self, record):
        pass
    def dispose(self):
        self._generation += 1
    def status(self):
        return type(self).__name__

class NullPool(Pool): pass

class QueuePool(Pool):
    def __init__(self, *args, pool_size=5, max_overflow=10, pool_timeout=30):
        super().__init__(*args)
        self._size, self._overflow, self._timeout = pool_size, max_overflow, float(pool_timeout)
        self._idle, self._out, self._changed = [], 0, threading.Condition()
    def _take(self):
        has_room = lambda: self._overflow < 0 or self._size == 0 or self._out < self._size + self._overflow
        with self._changed:
            if not has_room() and not self._changed.wait_for(has_room, self._timeout):
                raise exc.TimeoutError('QueuePool limit of size %d overflow %d reached, connection timed out, timeout %0.2f' % (self._size, self._overflow, self._timeout), code='3o7r')
            self._out += 1
            return self._idle.pop(0) if self._idle else None
    def _put(self, record):
        if self._size == 0 or len(self._idle) < self._size:
            self._idle.append(record)
        else:
            record._end()
        self._forget(record)
    def _forget(self, record):
        with self._changed:
            self._out -= 1
            self._changed.notify()
    def dispose(self):
        super().dispose()
        while self._idle:
            self._idle.pop()._end()
    def size(self): return self._size
    def timeout(self): return self._timeout
    def checkedin(self): return len(self._idle)
    def checkedout(self): return self._out
    def overflow(self): return self._out + len(self._idle) - self._size
    def status(self):
        return 'Pool size: %d  Connections in pool: %d Current Overflow: %d Current Checked out connections: %d' % (self._size, self.checkedin(), self.overflow(), self._out)

class StaticPool(Pool):
    """One connection for all."""
    def __init__(self, *args, **sizes):
        super().__init__(*args)
        self._kept = {}
    def _holder(self):
        return None
    def _take(self):
        return self._kept.get(self._holder())
    def _made(self):
        record = self._kept[self._holder()] = super()._made()
        return record
    def _put(self, record):
        pass
    def _forget(self, record):
        self._kept.pop(self._holder(), None)

class SingletonThreadPool(StaticPool):
    """One connection a thread."""
    def _holder(self):
        return threading.get_ident()
