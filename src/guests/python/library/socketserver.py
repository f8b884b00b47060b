# Our own socketserver, with the interface of CPython's.
import _poll
import _posix
import os
import socket
import sys

class BaseServer:
    timeout = None
    _wakeup, _is_stopping, _is_stopped = None, False, False
    def __init__(self, server_address, RequestHandlerClass):
        self.server_address, self.RequestHandlerClass = server_address, RequestHandlerClass
    def __enter__(self):
        return self
    def __exit__(self, *args):
        self.server_close()
    def serve_forever(self, poll_interval=0.5):
        # `shutdown` writes to a pipe, so an idle server wakes up only if it has something to do.
        wait = None if type(self).service_actions is BaseServer.service_actions else poll_interval
        self._wakeup, self._is_stopped = _posix.pipe(), False
        try:
            while not self._is_stopping:
                if _poll.wait([self.fileno(), self._wakeup[0]], [], wait) and not self._is_stopping:
                    self._handle_request_noblock()
                self.service_actions()
        finally:
            wakeup, self._wakeup = self._wakeup, None
            for fd in wakeup:
                _posix.close(fd)
            self._is_stopping, self._is_stopped = False, True
    def shutdown(self):
        import _thread
        self._is_stopping = True
        if self._wakeup:
            _posix.write(self._wakeup[1], b'.')
        _thread.wait(self, '_is_stopped', None)
    def handle_request(self):
        if _poll.wait([self.fileno()], [], self.timeout):
            return self._handle_request_noblock()
        self.handle_timeout()
    def _handle_request_noblock(self):
        try:
            request, client_address = self.get_request()
        except OSError:
            return
        if not self.verify_request(request, client_address):
            return self.shutdown_request(request)
        try:
            self.process_request(request, client_address)
        except Exception:
            self.handle_error(request, client_address)
            self.shutdown_request(request)
    def verify_request(self, request, client_address):
        return True
    def process_request(self, request, client_address):
        self.finish_request(request, client_address)
        self.shutdown_request(request)
    def finish_request(self, request, client_address):
        self.RequestHandlerClass(request, client_address, self)
    def shutdown_request(self, request):
        self.close_request(request)
    def handle_error(self, request, client_address):
        if isinstance(sys.exc_info()[1], (BrokenPipeError, ConnectionResetError)):
            return
        import traceback
        line = '-' * 40
        sys.stderr.write('%s\nException occurred during processing of request from %r\n%s%s\n' % (line, client_address, traceback.format_exc(), line))
    def close_request(self, request):
        pass
    def service_actions(self):
        pass
    def handle_timeout(self):
        pass
    def server_close(self):
        pass

class TCPServer(BaseServer):
    address_family, socket_type = socket.AF_INET, socket.SOCK_STREAM
    request_queue_size, allow_reuse_address = 5, False
    def __init__(self, server_address, RequestHandlerClass, bind_and_activate=True):
        BaseServer.__init__(self, server_address, RequestHandlerClass)
        self.socket = socket.socket(self.address_family, self.socket_type)
        if bind_and_activate:
            self.server_bind()
            self.server_activate()
    def server_bind(self):
        self.socket.bind(self.server_address)
    def server_activate(self):
        self.socket.listen(self.request_queue_size)
        self.server_address = self.socket.getsockname()
    def server_close(self):
        self.socket.close()
    def fileno(self):
        return self.socket.fileno()
    def get_request(self):
        return self.socket.accept()
    def close_request(self, request):
        request.close()

class ThreadingMixIn:
    daemon_threads, block_on_close, _threads = False, True, ()
    def process_request_thread(self, request, client_address):
        try:
            self.finish_request(request, client_address)
        except Exception:
            self.handle_error(request, client_address)
        finally:
            self.shutdown_request(request)
    def process_request(self, request, client_address):
        import threading
        thread = threading.Thread(None, self.process_request_thread, None, (request, client_address))
        thread.daemon = self.daemon_threads
        thread.start()
        if self.block_on_close and not self.daemon_threads:
            self._threads = [each for each in self._threads if each.is_alive()] + [thread]
    def server_close(self):
        super().server_close()
        for thread in self._threads:
            thread.join()

class ForkingMixIn:
    max_children, block_on_close, active_children = 40, True, ()
    def collect_children(self, *, blocking=False):
        if len(self.active_children) >= self.max_children:
            self.active_children.remove(os.waitpid(-1, 0)[0])
        self.active_children = [pid for pid in self.active_children if not os.waitpid(pid, 0 if blocking else 1)[0]]
    def service_actions(self):
        self.collect_children()
    def process_request(self, request, client_address):
        pid = os.fork()
        if pid:
            self.active_children = [*self.active_children, pid]
            return self.close_request(request)
        try:
            ThreadingMixIn.process_request_thread(self, request, client_address)
        finally:
            os._exit(0)
    def server_close(self):
        super().server_close()
        self.collect_children(blocking=self.block_on_close)

class ThreadingTCPServer(ThreadingMixIn, TCPServer):
    pass

class ForkingTCPServer(ForkingMixIn, TCPServer):
    pass

class BaseRequestHandler:
    def __init__(self, request, client_address, server):
        self.request, self.client_address, self.server = request, client_address, server
        self.setup()
        try:
            self.handle()
        finally:
            self.finish()
    def setup(self):
        pass
    def handle(self):
        pass
    def finish(self):
        pass

class StreamRequestHandler(BaseRequestHandler):
    timeout = None
    def setup(self):
        self.connection = self.request
        if self.timeout is not None:
            self.connection.settimeout(self.timeout)
        self.rfile = _Reader(self.request)
        self.wfile = _Writer(self.request)

class _Reader:
    def __init__(self, conn):
        self._conn = conn
        self._data = b''
    def readline(self, limit=None):
        while b'\n' not in self._data:
            part = self._conn.recv(65536)
            if not part:
                break
            self._data += part
        line, mark, self._data = self._data.partition(b'\n')
        return line + mark
    def __iter__(self):
        return iter(self.readline, b'')
    def read1(self, count):
        self._data = self._data or self._conn.recv(65536)
        return self.read(min(count, len(self._data)))
    def read(self, count=-1):
        while count < 0 or len(self._data) < count:
            part = self._conn.recv(65536)
            if not part:
                break
            self._data += part
        count = len(self._data) if count < 0 else count
        data = self._data[:count]
        self._data = self._data[count:]
        return data

class _Writer:
    def __init__(self, conn):
        self._conn = conn
    def write(self, data):
        self._conn.sendall(data)
        return len(data)
    def flush(self):
        pass
