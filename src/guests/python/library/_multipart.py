# The parser of multipart forms, which the web frameworks share. A large upload goes to a temporary file.
#@ -
import io

_MEMORY_MAX = 1 << 20

class Spool:
    def __init__(self):
        self.file, self.size = io.BytesIO(), 0
    def write(self, data):
        if self.size <= _MEMORY_MAX < self.size + len(data):
            import tempfile
            held, self.file = self.file.getvalue(), tempfile.TemporaryFile()
            self.file.write(held)
        self.size += self.file.write(data)

class Part(Spool):
    def __init__(self, head):
        Spool.__init__(self)
        pairs = [line.partition(':') for line in head.decode().split('\r\n')]
        self.headers = {name.strip().lower(): value.strip() for name, _, value in pairs if name}
        pairs = [each.partition('=') for each in self.headers.get('content-disposition', '').split(';')[1:]]
        facts = {name.strip(): value.strip('"') for name, _, value in pairs}
        self.name, self.filename, self.content_type = facts.get('name'), facts.get('filename'), self.headers.get('content-type')
    text = property(lambda self: self.file.read().decode())

class Parser:
    def __init__(self, content_type):
        self._mark = b'\r\n--' + content_type.partition('boundary=')[2].partition(';')[0].strip('"').encode()
        self.parts, self._part, self._data = [], None, b'\r\n'
    def feed(self, data):
        data = self._data + data
        while True:
            at = data.find(self._mark)
            # The end of the data may be the start of a boundary.
            end = at if at >= 0 else max(0, len(data) - len(self._mark))
            if self._part:
                self._part.write(data[:end])
            data = data[end:]
            if at < 0:
                break
            if self._part:
                self._part.file.seek(0)
                self.parts.append(self._part)
            head, blank, rest = data[len(self._mark):].partition(b'\r\n\r\n')
            self._part = Part(head) if blank and not head.startswith(b'--') else None
            if not self._part:
                break
            data = rest
        self._data = data

def parse(stream, content_type):
    parser = Parser(content_type)
    while data := stream.read(65536):
        parser.feed(data)
    return parser.parts
