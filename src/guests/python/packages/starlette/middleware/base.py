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
        tasks = []
        async def call_next(request):
            # The application runs in a task of its own, so that its body can pass through as it is made.
            messages = asyncio.Queue(1)
            task = asyncio.ensure_future(self.app(request.scope, request._receive, messages.put))
            tasks.append(task)
            async def take():
                getting = asyncio.ensure_future(messages.get())
                try:
                    await asyncio.wait([getting, task], return_when=asyncio.FIRST_COMPLETED)
                    if getting.done() or not messages.empty():
                        return await getting
                finally:
                    getting.cancel()
                task.result()
                raise RuntimeError('No response returned.')
            async def parts():
                message = {'more_body': True}
                while message.get('more_body'):
                    message = await take()
                    yield message.get('body', b'')
                task.is_answered = True
            start = await take()
            found = StreamingResponse(parts(), start['status'])
            found.headers._pairs = [(name.decode('latin-1').lower(), value.decode('latin-1')) for name, value in start['headers']]
            return found
        try:
            response = await self._dispatch(Request(scope, receive), call_next)
            await response(scope, receive, send)
            await asyncio.gather(*[task for task in tasks if hasattr(task, 'is_answered')])
        finally:
            for task in tasks:
                task.cancel()
