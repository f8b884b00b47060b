# Notices about options that a module accepts but doesn't implement. The program continues.
#@ -
import _posix
_reported = set()

def option(subject, name):
    if (subject, name) in _reported:
        return
    _reported.add((subject, name))
    text = 'the option %s has no effect' % name
    _posix.notice(subject, text)
    _posix.write(2, ('%s: not simulated: %s\n' % (subject, text)).encode())
