# inspect(): what is known of an engine, a mapped class or one of its objects.
from .exc import NoInspectionAvailable

def inspect(subject, raiseerr=True):
    if isinstance(subject, type):
        found = subject.__dict__.get('__mapper__')
    elif hasattr(type(subject), '__mapper__'):
        from .orm.state import state_of
        found = state_of(subject)
    else:
        found = subject._inspected() if hasattr(type(subject), '_inspected') else None
    if found is None and raiseerr:
        raise NoInspectionAvailable('No inspection system is available for object of type %s' % type(subject))
    return found
