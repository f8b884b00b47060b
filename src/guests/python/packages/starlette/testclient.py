# A client of httpx that asks an application in its own process.
#@ -
import asyncio
try:
    import httpx
except ModuleNotFoundError:
    raise RuntimeError('The starlette.testclient module requires the httpx package to be installed.\nYou can install this with:\n    $ pip install httpx\n')

class _Transport(httpx.BaseTransport):
    def __init__(self, app, loop, raises):
        self._inner, self._loop = httpx.ASGITransport(app, raises, client=('testclient', 50000)), loop
    def handle_request(self, request):
        request.read()
        return self._loop.run_until_complete(self._answer(request))
    async def _answer(self, request):
        answer = await self._inner.handle_async_request(request)
        body = b''.join([part async for part in answer.stream])
        if answer.status_code == 500 and not answer.headers:
            return httpx.Response(500, text='Internal Server Error')
        return httpx.Response(answer.status_code, headers=answer.headers, stream=httpx.ByteStream(body))

class TestClient(httpx.Client):
    __test__ = False
    def __init__(self, app, base_url='http://testserver', raise_server_exceptions=True, root_path='', backend='asyncio', backend_options=None, cookies=None, headers=None, follow_redirects=True):
        self.app, self._loop = app, asyncio.new_event_loop()
        super().__init__(base_url=base_url, headers={'user-agent': 'testclient', **(headers or {})}, cookies=cookies,
            transport=_Transport(app, self._loop, raise_server_exceptions), follow_redirects=follow_redirects)
    def websocket_connect(self, *args, **kw):
        raise NotImplementedError('not simulated: WebSockets in Starlette')
    async def _tell(self, event):
        if event == 'startup':
            self._told, self._heard = asyncio.Queue(), asyncio.Queue()
            self._life = asyncio.ensure_future(self.app({'type': 'lifespan'}, self._told.get, self._heard.put))
        await self._told.put({'type': 'lifespan.' + event})
        heard = asyncio.ensure_future(self._heard.get())
        await asyncio.wait([heard, self._life], return_when=asyncio.FIRST_COMPLETED)
        if not heard.done() or heard.result()['type'].endswith('.failed'):
            await self._life
    def __enter__(self):
        self._loop.run_until_complete(self._tell('startup'))
        return self
    def __exit__(self, *error):
        self._loop.run_until_complete(self._tell('shutdown'))
