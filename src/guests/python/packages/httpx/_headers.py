# Headers: in their order, found in any case, and several of a name joined by commas.
#@ -
from collections.abc import MutableMapping

def _text(value):
    if isinstance(value, bytes):
        try:
            return value.decode()
        except UnicodeDecodeError:
            return value.decode('latin-1')
    if not isinstance(value, str):
        raise TypeError('Header value must be str or bytes, not %s' % type(value))
    return value

class Headers(MutableMapping):
    def __init__(self, headers=None, encoding=None):
        pairs = headers._pairs if isinstance(headers, Headers) else headers.items() if hasattr(headers, 'items') else headers or ()
        self._pairs, self.encoding = [(_text(name), _text(value)) for name, value in pairs], encoding or 'ascii'
    raw = property(lambda self: [(name.encode(), value.encode()) for name, value in self._pairs])
    def multi_items(self):
        return [(name.lower(), value) for name, value in self._pairs]
    def get_list(self, key, split_commas=False):
        values = [value for name, value in self._pairs if name.lower() == key.lower()]
        return [part.strip() for each in values for part in each.split(',')] if split_commas else values
    def __getitem__(self, key):
        values = self.get_list(key)
        if not values:
            raise KeyError(key)
        return ', '.join(values)
    def __contains__(self, key):
        return bool(self.get_list(key))
    def __setitem__(self, key, value):
        at = next((at for at, (name, _) in enumerate(self._pairs) if name.lower() == key.lower()), len(self._pairs))
        self.pop(key, None)
        self._pairs.insert(at, (key, _text(value)))
    def __delitem__(self, key):
        if key not in self:
            raise KeyError(key)
        self._pairs = [each for each in self._pairs if each[0].lower() != key.lower()]
    def __iter__(self):
        return iter(self.keys())
    def __len__(self):
        return len(self._pairs)
    def _joined(self):
        return {name: self[name] for name, _ in self.multi_items()}
    def keys(self):
        return self._joined().keys()
    def values(self):
        return self._joined().values()
    def items(self):
        return self._joined().items()
    def update(self, headers=None):
        new = Headers(headers)
        self._pairs = [each for each in self._pairs if each[0] not in new] + new._pairs
    def copy(self):
        return Headers(self)
    def __eq__(self, other):
        return isinstance(other, (dict, list, Headers)) and sorted(self.multi_items()) == sorted(Headers(other).multi_items())
    def __repr__(self):
        pairs = [(name, '[secure]' if name in ('authorization', 'proxy-authorization') else value) for name, value in self.multi_items()]
        return 'Headers(%r)' % (dict(pairs) if len(dict(pairs)) == len(pairs) else pairs)
