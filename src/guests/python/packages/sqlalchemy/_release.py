# The version under which pip installed this package. Below 2, what 2.0 removed is still allowed.
import os

def installed(name, otherwise):
    for entry in os.listdir(os.path.dirname(os.path.dirname(__file__))):
        if entry.lower().startswith(name + '-') and entry.endswith('.dist-info'):
            return entry[len(name) + 1:-len('.dist-info')]
    return otherwise

VERSION = installed('sqlalchemy', '2.0.54')
LEGACY = VERSION.startswith(('0.', '1.'))
SERIES = ''.join(VERSION.split('.')[:2])
