# Our own cachetools: mappings of a bounded size, which differ in what they give up, and decorators that use them.
import collections
import collections.abc
import contextlib
import functools
import random
import time
from . import keys
__version__ = '7.2.1'
_CacheInfo = collections.namedtuple('CacheInfo', 'hits misses maxsize currsize')

class Cache(collections.abc.MutableMapping):
    def __init__(self, maxsize, getsizeof=None):
        # `_ranks` has the keys in the order of their last use, each with what its kind of cache keeps of it.
        self._values, self._sizes, self._ranks, self._maxsize, self._size = {}, {}, {}, maxsize, 0
        if getsizeof:
            self.getsizeof = getsizeof
    maxsize, currsize = property(lambda self: self._maxsize), property(lambda self: len(self) and self._size)
    @staticmethod
    def getsizeof(value):
        return 1
    def _used(self, key, is_write):
        self._ranks.setdefault(key)
    def _victim(self):
        return next(iter(self._ranks))
    def _alive(self):
        return self._values
    def __repr__(self):
        return '%s(%r, maxsize=%r, currsize=%r)' % (type(self).__name__, self._alive(), self.maxsize, self.currsize)
    def __contains__(self, key):
        return key in self._values
    def __iter__(self):
        return iter(list(self._alive()))
    def __len__(self):
        return len(self._alive())
    def __missing__(self, key):
        raise KeyError(key)
    def __getitem__(self, key):
        if key not in self:
            return self.__missing__(key)
        self._used(key, False)
        return self._values[key]
    def __setitem__(self, key, value):
        size = self.getsizeof(value)
        if size > self._maxsize:
            raise ValueError('value too large')
        self._alive()
        while self._size + size - self._sizes.get(key, 0) > self._maxsize:
            self.popitem()
        self._size += size - self._sizes.get(key, 0)
        self._values[key], self._sizes[key] = value, size
        self._used(key, True)
    def _drop(self, key):
        self._size -= self._sizes.pop(key)
        del self._ranks[key]
        return key, self._values.pop(key)
    def __delitem__(self, key):
        if key not in self:
            raise KeyError(key)
        self._drop(key)
    def get(self, key, default=None):
        return self[key] if key in self else default
    def popitem(self):
        if not self:
            raise KeyError('%s is empty' % type(self).__name__)
        return self._drop(self._victim())
    def clear(self):
        for key in list(self._values):
            self._drop(key)

class FIFOCache(Cache):
    def _used(self, key, is_write):
        if is_write:
            self._ranks[key] = self._ranks.pop(key, None)

class LRUCache(Cache):
    def _used(self, key, is_write):
        self._ranks[key] = self._ranks.pop(key, None)

class LFUCache(Cache):
    def _used(self, key, is_write):
        self._ranks[key] = self._ranks.get(key, 0) + 1
    def _victim(self):
        return min(self._ranks, key=self._ranks.get)

class RRCache(Cache):
    def __init__(self, maxsize, choice=random.choice, getsizeof=None):
        super().__init__(maxsize, getsizeof)
        self.choice = choice
    def _victim(self):
        return self.choice(list(self._values))

class _TimedCache(Cache):
    def __init__(self, maxsize, timer, getsizeof):
        super().__init__(maxsize, getsizeof)
        self.timer, self._first_end = timer, None
    def _used(self, key, is_write):
        end = self._ranks.pop(key, None)
        self._ranks[key] = end = self._end(key) if is_write else end
        if self._first_end is None or end < self._first_end:
            self._first_end = end
    def __contains__(self, key):
        return key in self._values and self.timer() < self._ranks[key]
    def _alive(self):
        self.expire()
        return self._values
    def expire(self, time=None):
        now = self.timer() if time is None else time
        if self._first_end is None or now < self._first_end:
            return []
        gone = [self._drop(key) for key in sorted((key for key, end in self._ranks.items() if end <= now), key=self._ranks.get)]
        self._first_end = min(self._ranks.values(), default=None)
        return gone

class TTLCache(_TimedCache):
    def __init__(self, maxsize, ttl, timer=time.monotonic, getsizeof=None):
        super().__init__(maxsize, timer, getsizeof)
        self.ttl = ttl
    def _end(self, key):
        return self.timer() + self.ttl

class TLRUCache(_TimedCache):
    def __init__(self, maxsize, ttu, timer=time.monotonic, getsizeof=None):
        super().__init__(maxsize, timer, getsizeof)
        self.ttu = ttu
    def _end(self, key):
        return self.ttu(key, self._values[key], self.timer())

def _looked_up(cache, key, lock, call, counts):
    cache, lock = {} if cache is None else cache, lock or contextlib.nullcontext()
    with lock, contextlib.suppress(KeyError):
        value = cache[key]
        counts[0] += 1
        return value
    counts[1] += 1
    value = call()
    # A value that is too large for the cache is given all the same.
    with lock, contextlib.suppress(ValueError):
        cache[key] = value
    return value

def cached(cache, key=keys.hashkey, lock=None, info=False):
    def decorate(function):
        counts = [0, 0]
        @functools.wraps(function)
        def wrapper(*args, **kwargs):
            return _looked_up(cache, key(*args, **kwargs), lock, lambda: function(*args, **kwargs), counts)
        def cache_clear():
            counts[:] = 0, 0
            if cache is not None:
                cache.clear()
        wrapper.cache, wrapper.cache_key, wrapper.cache_lock, wrapper.cache_clear = cache, key, lock, cache_clear
        wrapper.cache_info = (lambda: _CacheInfo(*counts, getattr(cache, 'maxsize', None), getattr(cache, 'currsize', len(cache or ())))) if info else None
        return wrapper
    return decorate

def cachedmethod(cache, key=keys.methodkey, lock=None):
    def decorate(method):
        @functools.wraps(method)
        def wrapper(self, *args, **kwargs):
            return _looked_up(cache(self), key(self, *args, **kwargs), lock and lock(self), lambda: method(self, *args, **kwargs), [0, 0])
        return wrapper
    return decorate
