import asyncio
from ..requests import Request
from ..responses import StreamingResponse
class BaseHTTPMiddleware:
    def __init__(self, app, dispatch=None):
        self.app, self._dispatch = app, dispatch or self.dispatch
    async def dispatch(self, request, call_next):
        raise NotImplementedError()
    async def __call__(self, scope, receive, send):
        if scope['type'] != 'http':
            return await self.app(scope, receive, send)
        calls, answered = [], asyncio.Event()
        async def receive_until_answered():
            waits = [asyncio.ensure_future(each) for each in (receive(), answered.wait())]
            try:
                await asyncio.wait(waits, return_when=asyncio.FIRST_COMPLETED)
                return waits[0].result() if waits[0].done() else {'type': 'http.disconnect'}
            finally:
                for each in waits:
                    each.cancel()
        async def call_next(request):
            # The application runs in a task of its own, so that its body can pass through as it is made.
            messages = asyncio.Queue(1)
            async def put(message):
                if not answered.is_set():
                    await messages.put(message)
            task = asyncio.ensure_future(self.app(request.scope, receive_until_answered, put))
            calls.append((task, messages))
            async def take():
                getting = asyncio.ensure_future(messages.get())
                try:
                    await asyncio.wait([getting, task], return_when=asyncio.FIRST_COMPLETED)
                    if getting.done() or not messages.empty():
                        return await getting
                finally:
                    getting.cancel()
                calls.remove((task, messages))
                task.result()
                raise RuntimeError('No response returned.')
            async def parts():
                message = {'more_body': True}
                while message.get('more_body'):
                    message = await take()
                    yield message.get('body', b'')
            start = await take()
            found = StreamingResponse(parts(), start['status'])
            found.headers._pairs = [(name.decode('latin-1').lower(), value.decode('latin-1')) for name, value in start['headers']]
            return found
        try:
            response = await self._dispatch(Request(scope, receive), call_next)
            await response(scope, receive, send)
        finally:
            # The application goes on, as its background tasks must, but nobody takes its messages any more.
            answered.set()
            for _, messages in calls:
                messages.empty() or messages.get_nowait()
        await asyncio.gather(*[task for task, _ in calls])
