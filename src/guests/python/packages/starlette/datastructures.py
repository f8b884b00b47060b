class Headers:
    """Names in any case, several of one name."""
    def __init__(self, headers=None, raw=None):
        if raw is not None:
            self._pairs = [(name.decode('latin-1').lower(), value.decode('latin-1')) for name, value in raw]
        else:
            self._pairs = [(name.lower(), value) for name, value in dict(headers or {}).items()]
    @property
    def raw(self):
        return [(name.encode('latin-1'), value.encode('latin-1')) for name, value in self._pairs]
    def getlist(self, key):
        return [value for name, value in self._pairs if name == key.lower()]
    def get(self, key, default=None):
        found = self.getlist(key)
        return found[0] if found else default
    def __getitem__(self, key):
        found = self.getlist(key)
        if not found:
            raise KeyError(key)
        return found[0]
    def __setitem__(self, key, value):
        self._pairs = [pair for pair in self._pairs if pair[0] != key.lower()] + [(key.lower(), str(value))]
    def __delitem__(self, key):
        self._pairs = [pair for pair in self._pairs if pair[0] != key.lower()]
    def append(self, key, value):
        self._pairs.append((key.lower(), value))
    def setdefault(self, key, value):
        if key not in self:
            self[key] = value
        return self[key]
    def update(self, other):
        for name, value in dict(other).items():
            self[name] = value
    def __contains__(self, key):
        return bool(self.getlist(key))
    def keys(self):
        return [name for name, _ in self._pairs]
    def values(self):
        return [value for _, value in self._pairs]
    def items(self):
        return list(self._pairs)
    def __iter__(self):
        return iter(self.keys())
    def __len__(self):
        return len(self._pairs)
MutableHeaders = Headers
class QueryParams(dict):
    def __init__(self, pairs):
        self._pairs = pairs
        dict.__init__(self, pairs)
    def getlist(self, key):
        return [value for name, value in self._pairs if name == key]
    def multi_items(self):
        return list(self._pairs)
FormData = QueryParams
class State:
    pass
class Address(tuple):
    host = property(lambda self: self[0])
    port = property(lambda self: self[1])
class URL(str):
    @property
    def path(self):
        from urllib.parse import urlparse
        return urlparse(self).path
    @property
    def query(self):
        return self.partition('?')[2]
    @property
    def hostname(self):
        from urllib.parse import urlparse
        return urlparse(self).hostname
class UploadFile:
    def __init__(self, file, *, size=None, filename=None, headers=None):
        self.file, self.size, self.filename, self.headers = file, size, filename, headers
        self.content_type = (headers or {}).get('content-type')
    async def read(self, size=-1):
        return self.file.read(size)
    async def write(self, data):
        self.file.write(data)
    async def seek(self, offset):
        self.file.seek(offset)
    async def close(self):
        self.file.close()
