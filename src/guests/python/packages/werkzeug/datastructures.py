# Our own werkzeug.datastructures, for the parts of its interface that courses use.
import io
class FileStorage:
    def __init__(self, stream=b'', filename=None, name=None, content_type=None):
        self.stream = io.BytesIO(stream) if isinstance(stream, bytes) else stream
        self.filename, self.name, self.content_type, self.mimetype = filename, name, content_type, content_type or ''
    def __getattr__(self, name):
        return getattr(self.stream, name)
    def __bool__(self):
        return bool(self.filename)
    def __repr__(self):
        return '<FileStorage: %r (%r)>' % (self.filename, self.content_type)
    def save(self, dst):
        if hasattr(dst, 'write'):
            while part := self.stream.read(65536):
                dst.write(part)
        else:
            with open(dst, 'wb') as file:
                self.save(file)
