# How long a client waits, and how many connections it keeps.
#@ -
PHASES = ('connect', 'read', 'write', 'pool')

class Timeout:
    def __init__(self, timeout=..., **phases):
        for name in set(phases) - set(PHASES):
            raise TypeError('Timeout.__init__() got an unexpected keyword argument %r' % name)
        if timeout is ... and len(phases) < 4:
            raise ValueError('httpx.Timeout must either include a default, or set all four parameters explicitly.')
        usual = timeout.as_dict() if isinstance(timeout, Timeout) else dict(zip(PHASES, timeout)) if isinstance(timeout, tuple) else dict.fromkeys(PHASES, timeout)
        self.connect, self.read, self.write, self.pool = [phases.get(name, usual.get(name)) for name in PHASES]
    def as_dict(self):
        return {name: getattr(self, name) for name in PHASES}
    def __eq__(self, other):
        return isinstance(other, Timeout) and self.as_dict() == other.as_dict()
    def __repr__(self):
        values = self.as_dict()
        return 'Timeout(%s)' % ('timeout=%s' % self.connect if len(set(values.values())) == 1 else ', '.join(['%s=%s' % pair for pair in values.items()]))

class Limits:
    def __init__(self, *, max_connections=None, max_keepalive_connections=None, keepalive_expiry=5.0):
        self.max_connections, self.max_keepalive_connections, self.keepalive_expiry = max_connections, max_keepalive_connections, keepalive_expiry
    def __eq__(self, other):
        return isinstance(other, Limits) and vars(self) == vars(other)
    def __repr__(self):
        return 'Limits(%s)' % ', '.join(['%s=%s' % pair for pair in vars(self).items()])

USUAL_LIMITS = Limits(max_connections=100, max_keepalive_connections=20)
