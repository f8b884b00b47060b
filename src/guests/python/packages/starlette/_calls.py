import asyncio
import contextvars
import inspect
import threading
async def called(f, *args, **kwargs):
    """Calls a function, which may be asynchronous."""
    found = f(*args, **kwargs)
    return await found if inspect.isawaitable(found) else found

_idle = []
def _work(job):
    # A thread stays for a moment, so that a request's dependencies and endpoint usually share it, as sqlite3 needs.
    slot = threading.Event()
    while True:
        loop, future, call = job
        try:
            settle, outcome = future.set_result, call()
        except BaseException as error:
            settle, outcome = future.set_exception, error
        slot.clear()
        _idle.append(slot)
        loop.call_soon_threadsafe(lambda future, settle, outcome: future.done() or settle(outcome), future, settle, outcome)
        if not slot.wait(0.02) and slot in _idle:
            return _idle.remove(slot)
        slot.wait()
        job = slot.job

async def in_pool(f, /, *args, **kwargs):
    """Like `called`, but runs a synchronous function in a thread, so that it doesn't hold up other requests."""
    if asyncio.iscoroutinefunction(f):
        return await f(*args, **kwargs)
    loop, context = asyncio.get_running_loop(), contextvars.copy_context()
    job = loop, loop.create_future(), lambda: context.run(lambda: f(*args, **kwargs))
    if _idle:
        slot = _idle.pop()
        slot.job = job
        slot.set()
    else:
        threading.Thread(target=_work, args=(job,), name='AnyIO worker thread', daemon=True).start()
    found = await job[1]
    return await found if inspect.isawaitable(found) else found
