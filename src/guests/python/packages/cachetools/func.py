# Decorators in the manner of functools.lru_cache.
import random
import threading
import time
from . import FIFOCache, LFUCache, LRUCache, RRCache, TTLCache, cached, keys

def _decorator(kind, maxsize, typed, *more):
    if callable(maxsize):
        return _decorator(kind, 128, typed, *more)(maxsize)
    def decorate(function):
        cache = kind(maxsize, *more) if maxsize is not None else kind(float('inf'), *more) if kind is TTLCache else {}
        wrapper = cached(cache, keys.typedkey if typed else keys.hashkey, threading.RLock(), True)(function)
        wrapper.cache_parameters = lambda: {'maxsize': maxsize, 'typed': typed}
        return wrapper
    return decorate

def fifo_cache(maxsize=128, typed=False):
    return _decorator(FIFOCache, maxsize, typed)
def lfu_cache(maxsize=128, typed=False):
    return _decorator(LFUCache, maxsize, typed)
def lru_cache(maxsize=128, typed=False):
    return _decorator(LRUCache, maxsize, typed)
def rr_cache(maxsize=128, choice=random.choice, typed=False):
    return _decorator(RRCache, maxsize, typed, choice)
def ttl_cache(maxsize=128, ttl=600, timer=time.monotonic, typed=False):
    return _decorator(TTLCache, maxsize, typed, ttl, timer)
