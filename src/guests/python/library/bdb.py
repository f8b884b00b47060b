# What ends a debugger, which is not simulated.
class BdbQuit(Exception):
    pass
