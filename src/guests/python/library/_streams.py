# The streams of asyncio, over TCP. A thread waits for each socket.
#@ -
import asyncio
import socket
import sys
import traceback

class IncompleteReadError(EOFError):
    def __init__(self, partial, expected):
        super().__init__('%d bytes read on a total of %s expected bytes' % (len(partial), 'undefined' if expected is None else expected))
        self.partial, self.expected = partial, expected

class StreamReader:
    def __init__(self, connected):
        self._socket, self._held, self._is_over, self._coming = connected, b'', False, None
    async def _more(self):
        # What comes for a reader that gave up is for the next one.
        self._coming = self._coming or asyncio.get_running_loop().run_in_executor(None, self._socket.recv, 65536)
        part = await asyncio.shield(self._coming)
        self._held, self._is_over, self._coming = self._held + part, not part, None
    def _take(self, count):
        found, self._held = self._held[:count], self._held[count:]
        return found
    def at_eof(self):
        return self._is_over and not self._held
    async def read(self, n=-1):
        while not self._is_over and (n < 0 or n and not self._held):
            await self._more()
        return self._take(len(self._held) if n < 0 else n)
    async def readexactly(self, n):
        while len(self._held) < n:
            if self._is_over:
                raise IncompleteReadError(self._take(n), n)
            await self._more()
        return self._take(n)
    async def readuntil(self, separator=b'\n'):
        while separator not in self._held:
            if self._is_over:
                raise IncompleteReadError(self._take(len(self._held)), None)
            await self._more()
        return self._take(self._held.index(separator) + len(separator))
    async def readline(self):
        try:
            return await self.readuntil()
        except IncompleteReadError as error:
            return error.partial
    def __aiter__(self):
        return self
    async def __anext__(self):
        line = await self.readline()
        if not line:
            raise StopAsyncIteration
        return line

class StreamWriter:
    def __init__(self, connected):
        self._socket = connected
    def write(self, data):
        self._socket.sendall(bytes(data))
    def writelines(self, data):
        self.write(b''.join(data))
    def write_eof(self):
        self._socket.shutdown(socket.SHUT_WR)
    def get_extra_info(self, name, default=None):
        return {'peername': self._socket.getpeername(), 'sockname': self._socket.getsockname(), 'socket': self._socket}.get(name, default)
    def close(self):
        self._socket.close()
    def is_closing(self):
        return self._socket.fileno() < 0
    async def drain(self):
        await asyncio.sleep(0)
    wait_closed = drain

async def open_connection(host=None, port=None):
    try:
        connected = await asyncio.to_thread(socket.create_connection, (host, port))
    except ConnectionRefusedError as error:
        raise ConnectionRefusedError(error.errno, 'Connect call failed %r' % ((socket.gethostbyname(host), port),)) from None
    return StreamReader(connected), StreamWriter(connected)

class Server:
    def __init__(self, listener, handle):
        self.sockets, self._handle = (listener,), handle
        self._accepting = asyncio.ensure_future(self._accept())
    async def _accept(self):
        while True:
            connected, _ = await asyncio.to_thread(self.sockets[0].accept)
            asyncio.ensure_future(self._serve(connected))
    async def _serve(self, connected):
        try:
            found = self._handle(StreamReader(connected), StreamWriter(connected))
            if asyncio.iscoroutine(found):
                await found
        except Exception:
            sys.stderr.write('Unhandled exception in client_connected_cb\n' + traceback.format_exc())
            connected.close()
    async def serve_forever(self):
        await self._accepting
    def close(self):
        self._accepting.cancel()
        self.sockets[0].close()
    async def wait_closed(self):
        pass
    async def __aenter__(self):
        return self
    async def __aexit__(self, *error):
        self.close()

async def start_server(client_connected_cb, host=None, port=None, *, backlog=100, reuse_address=None):
    listener = socket.socket()
    listener.bind((host or '', port))
    listener.listen(backlog)
    return Server(listener, client_connected_cb)
