# Our own platform, with the interface of CPython's.
import os
import sys
def node():
    return os.uname()[1]
def system():
    return 'Linux'
def release():
    return os.uname()[2]
def machine():
    return os.uname()[4]
def python_version():
    return sys.version.split()[0]
def platform():
    return 'Linux-%s-%s-with' % (release(), machine())
def processor():
    return ''
def version():
    return os.uname()[3]
def architecture(executable=sys.executable, bits='', linkage=''):
    return '64bit', ''
def python_implementation():
    return 'CPython'
def python_version_tuple():
    return tuple(python_version().split('.'))
def python_compiler():
    return 'GCC 12.2.0'
def python_build():
    return 'main', 'Jun  6 2022 12:02:29'

if __name__ == '__main__':
    print(platform())
