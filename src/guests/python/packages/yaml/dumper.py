# The dumpers, which differ in the types that they know.
from .emitter import Emitter
from .representer import Representer, SafeRepresenter
from .resolver import Resolver

class _Dumping(Emitter, Resolver):
    def __init__(self, stream, default_style=None, default_flow_style=False, canonical=None, indent=None, width=None, allow_unicode=None, line_break=None, encoding=None, explicit_start=None, explicit_end=None, version=None, tags=None, sort_keys=True):
        if canonical or tags:
            raise NotImplementedError('not simulated: canonical and tags of yaml.dump')
        Emitter.__init__(self, indent, width, allow_unicode)
        SafeRepresenter.__init__(self, default_style, default_flow_style, sort_keys)
        self.stream, self._line_break, self._version, self._has_start, self._has_end = stream, line_break, version, explicit_start, explicit_end
    def _text(self, documents):
        for number, data in enumerate(documents):
            self._seen = {}
            if self._version:
                self._line('%%YAML %d.%d' % self._version)
            self._document(self.represent_data(data), number or self._has_start or self._version, self._has_end)
        if self._is_open:
            self._line('...')
        return ''.join(self._parts).replace('\n', self._line_break or '\n')

class SafeDumper(_Dumping, SafeRepresenter):
    pass
class Dumper(_Dumping, Representer):
    pass
