# One uvicorn process, which handles its requests concurrently. Responses are sent whole, and there are no WebSockets.
import asyncio
import os
import signal
import sys
import time
import traceback
from http import HTTPStatus
from _http_request import read

class _Life:
    """The lifespan protocol: an application's startup and shutdown."""
    def __init__(self, app, loop):
        self._app, self._loop, self._messages = app, loop, asyncio.Queue()
        self.answer, self._task = None, None
    async def _run(self):
        async def send(message):
            self.answer = message
            self._said.set()
        try:
            await self._app({'type': 'lifespan', 'asgi': {'version': '3.0'}, 'state': {}}, self._messages.get, send)
        except BaseException as error:
            self.answer = self.answer or {'type': 'unsupported', 'error': error}
        self._said.set()
    async def _ask(self, kind):
        self._said = asyncio.Event()
        if self._task is None:
            self._task = self._loop.create_task(self._run())
        await self._messages.put({'type': kind})
        await self._said.wait()
        return self.answer
    def ask(self, kind):
        return self._loop.run_until_complete(self._ask(kind))

def _scope(request, peer, server):
    headers = [(name.lower().encode('latin-1'), value.encode('latin-1')) for name, value in request.headers.items()]
    return {'type': 'http', 'asgi': {'version': '3.0', 'spec_version': '2.3'}, 'http_version': '1.1', 'method': request.method, 'scheme': 'http', 'path': request.path,
        'raw_path': request.target.partition('?')[0].encode(), 'query_string': request.target.partition('?')[2].encode(), 'root_path': '', 'headers': headers, 'client': peer, 'server': server}

class Server:
    def __init__(self, app, say, access_log, grace=None):
        self.app, self.say, self.access_log, self.grace = app, say, access_log, grace
        self.loop, self.requests = asyncio.new_event_loop(), set()

    def _reply(self, conn, request, status, headers, body):
        phrase = '%d %s' % (status, HTTPStatus(status).phrase)
        if self.access_log:
            sys.stdout.write('INFO:     %s:%d - "%s %s HTTP/1.1" %s\n' % (*conn.getpeername(), request.method, request.target, phrase))
            sys.stdout.flush()
        lines = ['HTTP/1.1 ' + phrase, 'date: ' + time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime()), 'server: uvicorn']
        lines += ['%s: %s' % (name.decode('latin-1'), value.decode('latin-1')) for name, value in headers] + ['connection: close']
        try:
            conn.sendall('\r\n'.join(lines).encode('latin-1') + b'\r\n\r\n' + (b'' if request.method == 'HEAD' else body))
        except (BrokenPipeError, ConnectionResetError):
            pass
        conn.close()

    async def _respond(self, conn, request):
        head, body, unread = {}, [], [{'type': 'http.request', 'body': request.body, 'more_body': False}]
        async def receive():
            return unread.pop() if unread else {'type': 'http.disconnect'}
        async def send(message):
            if message['type'] == 'http.response.start':
                return head.update(message)
            body.append(message.get('body', b''))
            if not message.get('more_body'):
                self._reply(conn, request, head['status'], head.get('headers', []), b''.join(body))
        failure = None
        try:
            await self.app(_scope(request, conn.getpeername(), conn.getsockname()), receive, send)
        except (Exception, asyncio.CancelledError):
            failure = traceback.format_exc()
        if conn.fileno() >= 0:
            self._reply(conn, request, 500, [(b'content-type', b'text/plain; charset=utf-8'), (b'content-length', b'21')], b'Internal Server Error')
        if failure:
            self.say('Exception in ASGI application\n' + failure, 'ERROR')

    def _read(self, conn):
        self.loop.remove_reader(conn.fileno())
        try:
            request = read(conn)
        except (ConnectionResetError, ValueError):
            request = None
        if request is None:
            return conn.close()
        task = self.loop.create_task(self._respond(conn, request))
        self.requests.add(task)
        task.add_done_callback(self.requests.discard)

    def _accept(self, listener):
        try:
            conn, _ = listener.accept()
        except OSError:
            return  # Another worker took the connection.
        self.loop.add_reader(conn.fileno(), self._read, conn)

    async def _serve(self, listener):
        stopping = asyncio.Event()
        for number in (signal.SIGINT, signal.SIGTERM):
            self.loop.add_signal_handler(number, stopping.set)
        listener.settimeout(0)
        self.loop.add_reader(listener.fileno(), self._accept, listener)
        await stopping.wait()
        self.say('Shutting down')
        self.loop.remove_reader(listener.fileno())
        listener.close()
        await asyncio.sleep(0.1)
        if not self.requests:
            return
        self.say('Waiting for connections to close. (CTRL+C to force quit)')
        self.loop.add_signal_handler(signal.SIGINT, sys.exit)
        _, unfinished = await asyncio.wait(list(self.requests), timeout=self.grace)
        if unfinished:
            self.say('Cancel %d running task(s), timeout graceful shutdown exceeded' % len(unfinished), 'ERROR')
        for task in unfinished:
            task.cancel()

    def run(self, listen):
        """Returns the exit code. `listen` returns the listening socket, and is called once the application has started."""
        asyncio.set_event_loop(self.loop)
        self.say('Started server process [%d]' % os.getpid())
        self.say('Waiting for application startup.')
        life = _Life(self.app, self.loop)
        answer = life.ask('lifespan.startup') or {'type': 'unsupported'}
        if answer['type'] == 'lifespan.startup.failed':
            self.say(answer.get('message', ''), 'ERROR')
            self.say('Application startup failed. Exiting.', 'ERROR')
            return 3
        self.say('Application startup complete.')
        self.loop.run_until_complete(self._serve(listen()))
        if answer['type'] == 'lifespan.startup.complete':
            self.say('Waiting for application shutdown.')
            life.ask('lifespan.shutdown')
            self.say('Application shutdown complete.')
        self.say('Finished server process [%d]' % os.getpid())
        return 0
