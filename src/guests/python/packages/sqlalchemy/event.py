# Listeners on engines, tables, sessions, mapped classes and their attributes.
from ._absent import no_options, refuse
from .exc import InvalidRequestError

_KNOWN = '''connect first_connect checkout checkin begin commit rollback before_cursor_execute after_cursor_execute
    before_create after_create before_drop after_drop before_flush after_flush after_flush_postexec before_commit after_commit
    after_rollback after_begin before_insert after_insert before_update after_update before_delete after_delete load
    set append remove'''.split()
_listeners = {}

def listen(target, identifier, fn, propagate=False, retval=False, once=False, insert=False, **options):
    no_options('event.listen', options)
    if identifier not in _KNOWN:
        refuse('the event %r' % identifier)
    if once:
        def first_time(*args, **named):
            remove(target, identifier, fn)
            return fn(*args, **named)
    entries = _listeners.setdefault(identifier, [])
    entries.insert(0 if insert else len(entries), (target, fn, first_time if once else fn, retval))

def listens_for(target, identifier, **options):
    def decorate(fn):
        listen(target, identifier, fn, **options)
        return fn
    return decorate

def contains(target, identifier, fn):
    return any(entry[0] is target and entry[1] == fn for entry in _listeners.get(identifier, ()))

def remove(target, identifier, fn):
    if not contains(target, identifier, fn):
        raise InvalidRequestError('No listeners found for event %r / %r / %r ' % (target, identifier, fn))
    _listeners[identifier] = [entry for entry in _listeners[identifier] if not (entry[0] is target and entry[1] == fn)]

def _listening(identifier, sources):
    """Those that listen on one of the sources or on its class, each with whether its answer counts."""
    return [(call, retval) for target, _, call, retval in _listeners.get(identifier, ())
        if any(target is source or isinstance(target, type) and isinstance(source, target) for source in sources)]

def _fire(identifier, sources, *args, **named):
    if identifier in _listeners:
        for call, _ in _listening(identifier, sources):
            call(*args, **named)
