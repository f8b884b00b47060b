# Our own contextlib, with the interface of CPython's.
#@ -
import sys
from abc import ABC, abstractmethod
from functools import wraps

class AbstractContextManager(ABC):
    def __enter__(self):
        return self
    @abstractmethod
    def __exit__(self, kind, value, trace):
        return None
class AbstractAsyncContextManager(ABC):
    async def __aenter__(self):
        return self
    @abstractmethod
    async def __aexit__(self, kind, value, trace):
        return None

class ContextDecorator:
    def _recreate_cm(self):
        return self
    def __call__(self, func):
        @wraps(func)
        def inner(*args, **kw):
            with self._recreate_cm():
                return func(*args, **kw)
        return inner
class AsyncContextDecorator:
    def _recreate_cm(self):
        return self
    def __call__(self, func):
        @wraps(func)
        async def inner(*args, **kw):
            async with self._recreate_cm():
                return await func(*args, **kw)
        return inner

class _GeneratorContextManager(ContextDecorator):
    def __init__(self, func, args, kwds):
        self.gen, self._made = func(*args, **kwds), (func, args, kwds)
    def _recreate_cm(self):
        return type(self)(*self._made)
    def __enter__(self):
        try:
            return next(self.gen)
        except StopIteration:
            raise RuntimeError("generator didn't yield") from None
    def __exit__(self, kind, value, trace):
        if kind is None:
            try:
                next(self.gen)
            except StopIteration:
                return False
            raise RuntimeError("generator didn't stop")
        try:
            self.gen.throw(value)
        except StopIteration as stop:
            return stop is not value
        except RuntimeError as error:
            if error is not value and not (isinstance(value, StopIteration) and error.__cause__ is value):
                raise
        except BaseException as error:
            if error is not value:
                raise
        else:
            raise RuntimeError("generator didn't stop after throw()")
        if sys.version_info >= (3, 11):
            value.__traceback__ = trace
        return False

def contextmanager(func):
    @wraps(func)
    def helper(*args, **kwds):
        return _GeneratorContextManager(func, args, kwds)
    return helper

class _AsyncGeneratorContextManager(AsyncContextDecorator):
    def __init__(self, func, args, kwds):
        self.gen, self._made = func(*args, **kwds), (func, args, kwds)
    def _recreate_cm(self):
        return type(self)(*self._made)
    async def __aenter__(self):
        try:
            return await self.gen.__anext__()
        except StopAsyncIteration:
            raise RuntimeError("generator didn't yield") from None
    async def __aexit__(self, kind, value, trace):
        if kind is None:
            try:
                await self.gen.__anext__()
            except StopAsyncIteration:
                return False
            raise RuntimeError("generator didn't stop")
        try:
            await self.gen.athrow(value)
        except StopAsyncIteration as stop:
            return stop is not value
        except BaseException as error:
            if error is not value:
                raise
            return False
        raise RuntimeError("generator didn't stop after athrow()")

def asynccontextmanager(func):
    @wraps(func)
    def helper(*args, **kwds):
        return _AsyncGeneratorContextManager(func, args, kwds)
    return helper

class closing(AbstractContextManager):
    def __init__(self, thing):
        self.thing = thing
    def __enter__(self):
        return self.thing
    def __exit__(self, *info):
        self.thing.close()
class aclosing(AbstractAsyncContextManager):
    def __init__(self, thing):
        self.thing = thing
    async def __aenter__(self):
        return self.thing
    async def __aexit__(self, *info):
        await self.thing.aclose()

class _Redirect(AbstractContextManager):
    def __init__(self, new_target):
        self._new, self._old = new_target, []
    def __enter__(self):
        self._old.append(getattr(sys, self._stream))
        setattr(sys, self._stream, self._new)
        return self._new
    def __exit__(self, *info):
        setattr(sys, self._stream, self._old.pop())
class redirect_stdout(_Redirect):
    _stream = 'stdout'
class redirect_stderr(_Redirect):
    _stream = 'stderr'

class chdir(AbstractContextManager):
    def __init__(self, path):
        self.path, self._old = path, []
    def __enter__(self):
        import os
        self._old.append(os.getcwd())
        os.chdir(self.path)
    def __exit__(self, *info):
        import os
        os.chdir(self._old.pop())

class suppress(AbstractContextManager):
    def __init__(self, *exceptions):
        self._exceptions = exceptions
    def __enter__(self):
        pass
    def __exit__(self, kind, value, trace):
        return kind is not None and issubclass(kind, self._exceptions)

class nullcontext(AbstractContextManager, AbstractAsyncContextManager):
    def __init__(self, enter_result=None):
        self.enter_result = enter_result
    def __enter__(self):
        return self.enter_result
    def __exit__(self, *info):
        pass
    async def __aenter__(self):
        return self.enter_result
    async def __aexit__(self, *info):
        pass

class _Stack:
    def __init__(self):
        self._callbacks = []
    def pop_all(self):
        made = type(self)()
        made._callbacks, self._callbacks = self._callbacks, []
        return made
    def callback(self, callback, /, *args, **kwds):
        self._callbacks.append((False, lambda kind, value, trace: callback(*args, **kwds) and None))
        return callback
    def push(self, exit):
        method = getattr(type(exit), '__exit__', None)
        self._callbacks.append((False, exit if method is None else lambda *info: method(exit, *info)))
        return exit
    def enter_context(self, cm):
        if not hasattr(type(cm), '__exit__'):
            raise TypeError("'%s.%s' object does not support the context manager protocol" % (type(cm).__module__, type(cm).__qualname__))
        result = type(cm).__enter__(cm)
        self.push(cm)
        return result

class ExitStack(_Stack, AbstractContextManager):
    def close(self):
        self.__exit__(None, None, None)
    def __exit__(self, kind, value, trace):
        error = value
        while self._callbacks:
            _, each = self._callbacks.pop()
            try:
                if each(type(error) if error is not None else None, error, trace):
                    error = None
            except BaseException as new:
                error = new
        if error is not None and error is not value:
            raise error
        return value is not None and error is None

class AsyncExitStack(_Stack, AbstractAsyncContextManager):
    async def enter_async_context(self, cm):
        result = await type(cm).__aenter__(cm)
        self._callbacks.append((True, lambda *info: type(cm).__aexit__(cm, *info)))
        return result
    def push_async_callback(self, callback, /, *args, **kwds):
        async def call(kind, value, trace):
            await callback(*args, **kwds)
        self._callbacks.append((True, call))
        return callback
    async def aclose(self):
        await self.__aexit__(None, None, None)
    async def __aexit__(self, kind, value, trace):
        error = value
        while self._callbacks:
            waits, each = self._callbacks.pop()
            try:
                done = each(type(error) if error is not None else None, error, trace)
                if (await done) if waits else done:
                    error = None
            except BaseException as new:
                error = new
        if error is not None and error is not value:
            raise error
        return value is not None and error is None
