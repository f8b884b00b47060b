# Types for the arguments of a request.
import datetime
import re

def boolean(value):
    if value == '':
        raise ValueError('boolean type must be non-null')
    if str(value).lower() not in ('true', 'false', '1', '0'):
        raise ValueError('Invalid literal for boolean(): %s' % str(value).lower())
    return str(value).lower() in ('true', '1')

def date(value):
    return datetime.datetime.strptime(value, '%Y-%m-%d')

def regex(pattern, flags=0):
    def read(value):
        if not re.search(pattern, value, flags):
            raise ValueError('Value does not match pattern: "%s"' % pattern)
        return value
    return read
