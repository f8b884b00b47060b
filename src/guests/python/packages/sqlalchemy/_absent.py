# How this package says that the real one has something that it has not.
def refuse(what):
    raise NotImplementedError('not simulated: %s of SQLAlchemy' % what)

def no_options(where, options):
    for name in options:
        refuse('%s(%s=...)' % (where, name))

def module_lacks(module, name):
    from ._absent_names import ABSENT
    if name in ABSENT['modules'].split():
        refuse(name)
    raise AttributeError('module %r has no attribute %r' % (module, name))

class Partial:
    """A class that has fewer attributes than the real one."""
    def __getattr__(self, name):
        if not name.startswith('_'):
            from ._absent_names import ABSENT
            for kind in type(self).__mro__:
                if name in ABSENT.get(kind.__name__, '').split():
                    refuse('%s.%s' % (kind.__name__, name))
        raise AttributeError(self._no_attribute(name))
    def _no_attribute(self, name):
        return '%r object has no attribute %r' % (type(self).__name__, name)
