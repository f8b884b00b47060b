# Our own getpass, with the interface of CPython's.
import os
import sys
def getuser():
    for name in ('LOGNAME', 'USER', 'LNAME', 'USERNAME'):
        if os.environ.get(name):
            return os.environ[name]
    import pwd
    try:
        return pwd.getpwuid(os.getuid())[0]
    except KeyError as error:
        if sys.version_info < (3, 13):
            raise
        raise OSError('No username set in the environment') from error
def getpass(prompt='Password: '):
    return input(prompt)
