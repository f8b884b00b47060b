# Our own faulthandler. The interpreter has no faults of memory to tell of.
_on = False
def enable(file=None, all_threads=True):
    global _on
    _on = True
def disable():
    global _on
    was, _on = _on, False
    return was
def is_enabled():
    return _on
def cancel_dump_traceback_later():
    pass
