# What is written in Python of it; the clock is in _clock.
from _clock import time, time_ns, monotonic, perf_counter, process_time, sleep
import _clock
import _zones

CLOCK_REALTIME = 0
CLOCK_MONOTONIC = 1
_NAMES = ('tm_year', 'tm_mon', 'tm_mday', 'tm_hour', 'tm_min', 'tm_sec', 'tm_wday', 'tm_yday', 'tm_isdst')

class struct_time(tuple):
    tm_gmtoff = tm_zone = None
    def __getattr__(self, name):
        if name in _NAMES:
            return self[_NAMES.index(name)]
        raise AttributeError("'time.struct_time' object has no attribute '%s'" % name)
    def __repr__(self):
        return 'time.struct_time(%s)' % ', '.join(['%s=%d' % pair for pair in zip(_NAMES, self)])

def monotonic_ns():
    return int(monotonic() * 1000000000)

def perf_counter_ns():
    return int(perf_counter() * 1000000000)

def thread_time():
    return process_time()

def tzset():
    global _rule, timezone, altzone, daylight, tzname
    _rule = _zones.own()
    # Mid-January and mid-July.
    winter, summer = sorted([_zones.at(_rule, days * 86400) for days in (15, 195)])
    timezone, altzone, daylight, tzname = -winter[0], -summer[0], int(winter != summer), (winter[1], summer[1])

tzset()

def _fields(seconds, offset, name, dst):
    numbers = [int(field) for field in _clock.format('%Y %m %d %H %M %S %u %j', (seconds + offset) * 1000000).split()]
    numbers[6] -= 1
    made = struct_time(numbers + [dst])
    made.tm_gmtoff, made.tm_zone = offset if name else None, name
    return made

def _whole(seconds):
    return int((time() if seconds is None else seconds) // 1)

def gmtime(seconds=None):
    return _fields(_whole(seconds), 0, 'GMT', 0)

def localtime(seconds=None):
    seconds = _whole(seconds)
    offset, name, dst = _zones.at(_rule, seconds)
    return _fields(seconds, offset, name, int(dst != 0))

def _as_utc(t):
    year, month = t[0] - (t[1] <= 2), t[1] + (12 if t[1] <= 2 else 0)
    days = 365 * year + year // 4 - year // 100 + year // 400 + (153 * (month - 3) + 2) // 5 + t[2] - 1
    return (days - 719468) * 86400 + t[3] * 3600 + t[4] * 60 + t[5]

def mktime(t):
    seconds = _as_utc(t)
    return float(seconds + (-_zones.at_local(_rule, seconds, 0)[0] if t[8] < 0 else altzone if t[8] else timezone))

def strftime(format, t=None):
    if t is None:
        now = _whole(None)
        offset, name, _ = _zones.at(_rule, now)
        local = now + offset
    else:
        local, offset, name = int(_as_utc(t)), getattr(t, 'tm_gmtoff', None) or 0, getattr(t, 'tm_zone', None)
        name = name or ('' if t[8] < 0 else tzname[t[8] > 0])
    if '%z' in format or '%Z' in format or '%s' in format:
        sign, minutes = '-' if offset < 0 else '+', abs(offset) // 60
        shift, stamp = '%s%02d%02d' % (sign, minutes // 60, minutes % 60), '%d' % (now if t is None else mktime(t))
        format = '%%'.join([part.replace('%z', shift).replace('%Z', name).replace('%s', stamp) for part in format.split('%%')])
    return _clock.format(format, local * 1000000)

def asctime(t=None):
    return strftime('%a %b %e %H:%M:%S %Y', t)

def ctime(seconds=None):
    return asctime(localtime(seconds))

def strptime(text, format='%a %b %d %H:%M:%S %Y'):
    from datetime import _strptime, date
    found = _strptime(text, format)
    day = date(*found[:3])
    first = date(found[0], 1, 1)
    return struct_time(list(found[:6]) + [day.weekday(), (day - first).days + 1, -1])
