# One uvicorn process, which handles its requests concurrently. There are no WebSockets.
import asyncio
import os
import signal
import sys
import time
import traceback
from http import HTTPStatus
from _http_request import parse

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

# A longer write could block, so a thread makes it. No more than this is read ahead of the application.
_BUFFER = 65536

class _Connection:
    def __init__(self, server, conn):
        self.server, self.loop, self.conn, self.fd = server, server.loop, conn, conn.fileno()
        self.peer, self.local = conn.getpeername(), conn.getsockname()
        self.data, self.timer, self.is_gone, self.is_paused = b'', None, False, False
        # The latest request, and a future for a task that waits for more of its body.
        self.request = self.arrival = None
        # Set when the current response is complete or the client has left. None between requests.
        self.finished = None
        server.connections.add(self)
        self.loop.add_reader(self.fd, self._read)

    def close(self):
        if self in self.server.connections:
            self.server.connections.remove(self)
            self.loop.remove_reader(self.fd)
            self.conn.close()

    def _read(self):
        try:
            part = self.conn.recv(_BUFFER)
        except OSError:
            part = b''
        self.data += part
        if self.timer:
            self.timer.cancel()
        if self.arrival and not self.arrival.done():
            self.arrival.set_result(None)
        if part and self.finished and len(self.data) > _BUFFER:
            self.is_paused = True
            self.loop.remove_reader(self.fd)
        if part:
            return self.finished or self._start()
        if not self.finished:
            return self.close()
        self.is_gone = True
        self.loop.remove_reader(self.fd)
        self.finished.set()

    def _take_body(self):
        """Returns what has arrived of the latest request's body, and leaves the bytes after it in `data`."""
        request = self.request
        body, self.data = request.decode(self.data), b''
        if request.is_whole:
            self.data, request.rest = request.rest, b''
        if self.is_paused and not self.is_gone:
            self.is_paused = False
            self.loop.add_reader(self.fd, self._read)
        return body

    def _start(self):
        try:
            if self.request:
                self._take_body()
            request = parse(self.data)
        except ValueError:
            self.server.say('Invalid HTTP request received.', 'WARNING')
            return self.close()
        if request:
            self.request, self.data, self.finished = request, b'', asyncio.Event()
            task = self.loop.create_task(self._respond(request, self.finished))
            self.server.requests.add(task)
            task.add_done_callback(self.server.requests.discard)

    async def _write(self, data):
        try:
            if len(data) > _BUFFER:
                await self.loop.run_in_executor(None, self.conn.sendall, data)
            else:
                self.conn.sendall(data)
        except OSError:
            self.is_gone = True

    def _head(self, request, status, headers):
        phrase = '%d %s' % (status, HTTPStatus(status).phrase)
        if self.server.access_log and not self.is_gone:
            sys.stdout.write('INFO:     %s:%d - "%s %s HTTP/1.1" %s\n' % (*self.peer, request.method, request.target, phrase))
            sys.stdout.flush()
        headers = [(name.decode('latin-1'), value.decode('latin-1')) for name, value in headers]
        has_body = request.method != 'HEAD' and status not in (204, 304)
        is_current = request.version == 'HTTP/1.1'
        request.is_chunked = is_current and has_body and 'content-length' not in [name.lower() for name, _ in headers]
        if request.is_chunked:
            headers.append(('transfer-encoding', 'chunked'))
        if ('connection', 'close') in headers:
            request.keeps_alive = False
        elif not (request.keeps_alive and is_current):
            request.keeps_alive = False
            headers.append(('connection', 'close'))
        lines = ['HTTP/1.1 ' + phrase, 'date: ' + time.strftime('%a, %d %b %Y %H:%M:%S GMT', time.gmtime()), 'server: uvicorn']
        return '\r\n'.join(lines + ['%s: %s' % pair for pair in headers]).encode('latin-1') + b'\r\n\r\n'

    def _finish(self, request):
        self.finished.set()
        self.finished = None
        if self.is_gone or self.server.is_stopping or not request.keeps_alive:
            return self.close()
        if self.data or request.rest:
            self._start()
        if not self.finished:
            self.timer = self.loop.call_later(self.server.keep_alive, self.close)

    async def _respond(self, request, finished):
        start, is_started, is_read = None, False, False
        async def receive():
            nonlocal is_read
            while not is_read and self.finished is finished:
                body, is_read = self._take_body(), request.is_whole
                if body or is_read:
                    return {'type': 'http.request', 'body': body, 'more_body': not is_read}
                if self.is_gone:
                    break
                if not self.arrival or self.arrival.done():
                    self.arrival = self.loop.create_future()
                await asyncio.shield(self.arrival)
            await finished.wait()
            return {'type': 'http.disconnect'}
        async def send(message):
            nonlocal start, is_started
            if message['type'] == 'http.response.start':
                start = message
                return
            head = b'' if is_started else self._head(request, start['status'], start.get('headers', []))
            body, is_last, is_started = b'' if request.method == 'HEAD' else message.get('body', b''), not message.get('more_body'), True
            if request.is_chunked:
                body = (body and ('%x\r\n' % len(body)).encode() + body + b'\r\n') + (b'0\r\n\r\n' if is_last else b'')
            await self._write(head + body)
            if is_last:
                self._finish(request)
        failure = None
        try:
            await self.server.app(_scope(request, self.peer, self.local), receive, send)
        except (Exception, asyncio.CancelledError):
            failure = traceback.format_exc()
        if self.finished is finished and not is_started:
            start = {'status': 500, 'headers': [(b'content-type', b'text/plain; charset=utf-8'), (b'content-length', b'21'), (b'connection', b'close')]}
            await send({'type': 'http.response.body', 'body': b'Internal Server Error'})
        if self.finished is finished or failure and not self.finished:
            self.close()
        if failure:
            self.server.say('Exception in ASGI application\n' + failure, 'ERROR')

class Server:
    def __init__(self, app, say, access_log, grace=None, keep_alive=5):
        self.app, self.say, self.access_log, self.grace, self.keep_alive = app, say, access_log, grace, keep_alive
        self.loop, self.requests, self.connections, self.is_stopping = asyncio.new_event_loop(), set(), set(), False

    def _accept(self, listener):
        try:
            conn, _ = listener.accept()
        except OSError:
            return  # Another worker took the connection.
        _Connection(self, conn)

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
        self.is_stopping = True
        for connection in [each for each in self.connections if not each.finished]:
            connection.close()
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
