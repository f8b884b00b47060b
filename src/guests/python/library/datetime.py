#@ -
import re as _re
import time as _time
import _clock
import _zones

MINYEAR = 1
MAXYEAR = 9999
_DAYS = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]

def _leap(year):
    return year % 4 == 0 and (year % 100 != 0 or year % 400 == 0)

def _ordinal(year, month, day):
    y = year - 1
    total = y * 365 + y // 4 - y // 100 + y // 400
    for m in range(1, month):
        total += _DAYS[m - 1] + (1 if m == 2 and _leap(year) else 0)
    return total + day

def _from_ordinal(n):
    year = n // 366 + 1
    while _ordinal(year + 1, 1, 1) <= n:
        year += 1
    month = 1
    while month < 12 and _ordinal(year, month + 1, 1) <= n:
        month += 1
    return year, month, n - _ordinal(year, month, 1) + 1

class _Ordered:
    def _of_kind(self, other, sign):
        if not isinstance(other, type(self)) and not isinstance(self, type(other)):
            raise TypeError("'%s' not supported between instances of 'datetime.%s' and '%s'" % (sign, type(self).__name__, _named(other)))
        return self._order(other)
    def __lt__(self, other):
        return self._of_kind(other, '<') < 0
    def __le__(self, other):
        return self._of_kind(other, '<=') <= 0
    def __gt__(self, other):
        return self._of_kind(other, '>') > 0
    def __ge__(self, other):
        return self._of_kind(other, '>=') >= 0

def _named(value):
    kind = type(value)
    return kind.__name__ if kind.__module__ == 'builtins' else kind.__module__ + '.' + kind.__name__

class timedelta(_Ordered):
    def __hash__(self):
        return hash(self._us)
    def __init__(self, days=0, seconds=0, microseconds=0, milliseconds=0,
                 minutes=0, hours=0, weeks=0):
        seconds += minutes * 60 + hours * 3600
        total = round((days + weeks * 7) * 86400000000 + seconds * 1000000
                      + milliseconds * 1000 + microseconds)
        self.days, rest = divmod(total, 86400000000)
        self.seconds, self.microseconds = divmod(rest, 1000000)
        self._us = total
    def total_seconds(self):
        return self._us / 1000000
    def _order(self, other):
        return self._us - other._us
    def __add__(self, other):
        if isinstance(other, timedelta):
            return timedelta(microseconds=self._us + other._us)
        return other + self if isinstance(other, date) else NotImplemented
    def __sub__(self, other):
        if not isinstance(other, timedelta):
            return NotImplemented
        return timedelta(microseconds=self._us - other._us)
    def __mul__(self, n):
        return timedelta(microseconds=self._us * n)
    __rmul__ = __mul__
    def __truediv__(self, other):
        return self._us / other._us if isinstance(other, timedelta) else timedelta(microseconds=self._us / other)
    def __floordiv__(self, other):
        return self._us // other._us if isinstance(other, timedelta) else timedelta(microseconds=self._us // other)
    def __mod__(self, other):
        return timedelta(microseconds=self._us % other._us)
    def __neg__(self):
        return timedelta(microseconds=-self._us)
    def __abs__(self):
        return timedelta(microseconds=abs(self._us))
    def __bool__(self):
        return self._us != 0
    def __eq__(self, other):
        return isinstance(other, timedelta) and self._us == other._us
    def __str__(self):
        text = '%d:%02d:%02d' % (self.seconds // 3600, self.seconds // 60 % 60, self.seconds % 60)
        if self.microseconds:
            text += '.%06d' % self.microseconds
        if self.days:
            text = '%d day%s, %s' % (self.days, '' if abs(self.days) == 1 else 's', text)
        return text
    def __repr__(self):
        parts = ['%s=%d' % (n, getattr(self, n)) for n in ('days', 'seconds', 'microseconds') if getattr(self, n)]
        return 'datetime.timedelta(%s)' % (', '.join(parts) or '0')

def _offset_text(delta, colon=':'):
    sign = '-' if delta._us < 0 else '+'
    minutes = abs(delta._us) // 60000000
    return '%s%02d%s%02d' % (sign, minutes // 60, colon, minutes % 60)

class tzinfo:
    def utcoffset(self, dt):
        raise NotImplementedError('tzinfo subclass must override utcoffset()')
    def fromutc(self, dt):
        return dt + self.utcoffset(dt)

class timezone(tzinfo):
    def __init__(self, offset, name=None):
        self._offset, self._name = offset, name
    def utcoffset(self, moment):
        return self._offset
    def tzname(self, moment):
        if self._name:
            return self._name
        return 'UTC' + (_offset_text(self._offset) if self._offset else '')
    def dst(self, moment):
        return None
    def __eq__(self, other):
        return isinstance(other, timezone) and self._offset == other._offset
    def __hash__(self):
        return hash(self._offset)
    def __repr__(self):
        if not self._offset and self._name is None:
            return 'datetime.timezone.utc'
        return 'datetime.timezone(%r%s)' % (self._offset, ', %r' % self._name if self._name else '')
    def __str__(self):
        return self.tzname(None)

timezone.utc = timezone(timedelta(0))

def _clock_text(of, timespec='auto'):
    text = '%02d:%02d' % (of.hour, of.minute)
    if timespec == 'hours':
        return text[:2]
    if timespec == 'minutes':
        return text
    text += ':%02d' % of.second
    if timespec == 'milliseconds':
        return text + '.%03d' % (of.microsecond // 1000)
    if timespec == 'microseconds' or (of.microsecond and timespec == 'auto'):
        text += '.%06d' % of.microsecond
    return text

def _check_clock(hour, minute, second):
    for value, most, name in ((hour, 23, 'hour'), (minute, 59, 'minute'), (second, 59, 'second')):
        if not 0 <= value <= most:
            raise ValueError('%s must be in 0..%d' % (name, most))

class time(_Ordered):
    def __hash__(self):
        return hash(self._all())
    def __init__(self, hour=0, minute=0, second=0, microsecond=0, tzinfo=None):
        _check_clock(hour, minute, second)
        self.hour, self.minute, self.second, self.microsecond = hour, minute, second, microsecond
        self.tzinfo = tzinfo
    @classmethod
    def fromisoformat(cls, text):
        return datetime.fromisoformat('2000-01-01T' + text).time()
    def isoformat(self, timespec='auto'):
        return _clock_text(self, timespec)
    def __str__(self):
        return self.isoformat()
    def strftime(self, format):
        return datetime(1900, 1, 1, *self._all()).strftime(format)
    __format__ = lambda self, format: self.strftime(format) if format else str(self)
    def replace(self, *args, **kw):
        names = ('hour', 'minute', 'second', 'microsecond', 'tzinfo')
        values = dict(zip(names, self._all() + (self.tzinfo,)))
        values.update(zip(names, args))
        values.update(kw)
        return time(**values)
    def _all(self):
        return (self.hour, self.minute, self.second, self.microsecond)
    def _order(self, other):
        return (self._all() > other._all()) - (self._all() < other._all())
    def __eq__(self, other):
        return isinstance(other, time) and self._all() == other._all()
    def __repr__(self):
        shown = list(self._all())
        while len(shown) > 2 and not shown[-1]:
            shown.pop()
        return 'datetime.time(%s)' % ', '.join([str(n) for n in shown])

_MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
_PARTS = {'Y': r'\d{4}', 'm': r'1[0-2]|0?[1-9]', 'd': r'3[01]|[12]\d|0?[1-9]', 'H': r'2[0-3]|[01]?\d', 'I': r'1[0-2]|0?[1-9]', 'M': r'[0-5]?\d', 'S': r'[0-5]?\d', 'f': r'\d{1,6}', 'y': r'\d\d', 'b': r'[A-Za-z]{3}', 'B': r'[A-Za-z]+', 'p': r'[AaPp][Mm]', 'a': r'[A-Za-z]{3}', 'A': r'[A-Za-z]+', 'Z': r'[A-Z]+', 'z': r'[+-]\d\d:?\d\d|Z', 'j': r'\d{1,3}'}
def _strptime(text, format):
    pattern, names, i = '', [], 0
    format_ = format.replace('%T', '%H:%M:%S').replace('%F', '%Y-%m-%d')
    while i < len(format_):
        c = format_[i]
        if c == '%':
            i += 1
            if format_[i] == '%':
                pattern += '%'
            elif format_[i] not in _PARTS:
                raise ValueError("'%s' is a bad directive in format %r" % (format_[i], format))
            else:
                names.append(format_[i])
                pattern += '(' + _PARTS[format_[i]] + ')'
        else:
            pattern += r'\s+' if c == ' ' else _re.escape(c)
        i += 1
    found = _re.match(pattern, text)
    if not found:
        raise ValueError('time data %r does not match format %r' % (text, format))
    if found.end() != len(text):
        raise ValueError('unconverted data remains: ' + text[found.end():])
    given = dict(zip(names, found.groups()))
    year = int(given.get('Y', 1900))
    if 'y' in given:
        year = int(given['y']) + (2000 if int(given['y']) < 69 else 1900)
    month = int(given.get('m', 1))
    if 'b' in given or 'B' in given:
        month = _MONTHS.index(given.get('b', given.get('B'))[:3].lower()) + 1
    hour = int(given.get('H', given.get('I', 0)))
    if 'p' in given:
        hour = hour % 12 + (12 if given['p'].lower() == 'pm' else 0)
    zone = _zone(given['z']) if 'z' in given else None
    return year, month, int(given.get('d', 1)), hour, int(given.get('M', 0)), int(given.get('S', 0)), int((given.get('f', '') + '000000')[:6]), zone

def _zone(text):
    if text == 'Z':
        return timezone.utc
    digits = text.replace(':', '')
    delta = timedelta(hours=int(digits[1:3]), minutes=int(digits[3:5]))
    return timezone(-delta if digits[0] == '-' else delta) if delta else timezone.utc

class date(_Ordered):
    def __hash__(self):
        return hash(self._us())
    def __init__(self, year, month, day):
        if not isinstance(year, int):
            raise TypeError("an integer is required (got type %s)" % type(year).__name__)
        if not 1 <= year <= 9999:
            raise ValueError('year %d is out of range' % year)
        if not 1 <= month <= 12:
            raise ValueError('month must be in 1..12')
        if not 1 <= day <= _DAYS[month - 1] + (1 if month == 2 and _leap(year) else 0):
            raise ValueError('day is out of range for month')
        self.year, self.month, self.day = year, month, day
    @classmethod
    def fromisocalendar(cls, year, week, day):
        first = _ordinal(year, 1, 4)
        return cls(*_from_ordinal(first - (first + 6) % 7 + (week - 1) * 7 + day - 1))
    @classmethod
    def today(cls):
        return datetime.now().date()
    @classmethod
    def fromisoformat(cls, text):
        if _re.fullmatch(r'\d{8}', text):
            text = text[:4] + '-' + text[4:6] + '-' + text[6:]
        if not _re.fullmatch(r'\d{4}-\d\d-\d\d', text):
            raise ValueError('Invalid isoformat string: %r' % text)
        return date(*[int(p) for p in text.split('-')])
    @classmethod
    def fromordinal(cls, n):
        return cls(*_from_ordinal(n))
    @classmethod
    def fromtimestamp(cls, stamp):
        return datetime.fromtimestamp(stamp).date()
    def _us(self):
        return (_ordinal(self.year, self.month, self.day) - 719163) * 86400000000
    def toordinal(self):
        return _ordinal(self.year, self.month, self.day)
    def weekday(self):
        return (self.toordinal() + 6) % 7
    def isoweekday(self):
        return self.weekday() + 1
    def isocalendar(self):
        return IsoCalendarDate(*[int(n) for n in _clock.format('%G %V %u', date._us(self)).split()])
    def timetuple(self):
        dst = self.dst() if isinstance(self, datetime) else None
        return _time._fields(self._us() // 1000000, 0, None, -1 if dst is None else int(bool(dst)))
    def strftime(self, format):
        return self._format(format, '', '')
    def _format(self, format, offset, name):
        stamp = '%d' % _time.mktime(self.timetuple()) if '%s' in format else ''
        parts = [part.replace('%z', offset).replace('%Z', name).replace('%s', stamp) for part in format.split('%%')]
        return _clock.format('%%'.join(parts), self._us())
    def __format__(self, format):
        return self.strftime(format) if format else str(self)
    def ctime(self):
        return self.strftime('%a %b %e %H:%M:%S %Y')
    def isoformat(self):
        return '%04d-%02d-%02d' % (self.year, self.month, self.day)
    def replace(self, year=None, month=None, day=None):
        return type(self)(year or self.year, month or self.month, day or self.day)
    def __add__(self, delta):
        if not isinstance(delta, timedelta):
            return NotImplemented
        return date(*_from_ordinal(self.toordinal() + delta.days))
    __radd__ = __add__
    def __sub__(self, other):
        if isinstance(other, timedelta):
            return date(*_from_ordinal(self.toordinal() - other.days))
        if not isinstance(other, date):
            return NotImplemented
        return timedelta(days=self.toordinal() - other.toordinal())
    def _order(self, other):
        if isinstance(self, datetime) != isinstance(other, datetime):
            raise TypeError("can't compare datetime.datetime to datetime.date")
        return self._us() - other._us()
    def __eq__(self, other):
        alike = isinstance(self, datetime) == isinstance(other, datetime)
        return alike and isinstance(other, date) and self._us() == other._us()
    def __str__(self):
        return self.isoformat()
    def __repr__(self):
        return 'datetime.date(%d, %d, %d)' % (self.year, self.month, self.day)

class IsoCalendarDate(tuple):
    def __new__(cls, year, week, weekday):
        return super().__new__(cls, (year, week, weekday))
    year, week, weekday = [property(lambda self, i=i: self[i]) for i in range(3)]
    def __repr__(self):
        return 'datetime.IsoCalendarDate(year=%d, week=%d, weekday=%d)' % (self.year, self.week, self.weekday)

class datetime(date):
    def __hash__(self):
        return hash(self._absolute())
    def __init__(self, year, month, day, hour=0, minute=0, second=0, microsecond=0, tzinfo=None, *, fold=0):
        date.__init__(self, year, month, day)
        _check_clock(hour, minute, second)
        self.hour, self.minute, self.second = hour, minute, second
        self.microsecond, self.tzinfo, self.fold = microsecond, tzinfo, fold
    @classmethod
    def _of(cls, us, tz=None):
        if tz is not None and not isinstance(tz, timezone) and not hasattr(tz, '_at'):
            return tz.fromutc(datetime._of(us).replace(tzinfo=tz))
        offset = 0 if tz is None else tz._at(us) if hasattr(tz, '_at') else tz.utcoffset(None)._us
        days, rest = divmod(us + offset, 86400000000)
        year, month, day = _from_ordinal(days + 719163)
        seconds, micro = divmod(rest, 1000000)
        return datetime(year, month, day, seconds // 3600, seconds // 60 % 60, seconds % 60, micro, tz)
    @classmethod
    def _local(cls, us, rule):
        offset = _zones.at(rule, us // 1000000)[0]
        made = datetime._of(us + offset * 1000000)
        made.fold = int(_zones.at_local(rule, us // 1000000 + offset, 0)[0] != offset)
        return made
    @classmethod
    def _in(cls, us, tz):
        return datetime._local(us, _time._rule) if tz is None else datetime._of(us, tz)
    @classmethod
    def now(cls, tz=None):
        return datetime._in(_time.time_ns() // 1000, tz)
    @classmethod
    def utcnow(cls):
        return datetime._of(_time.time_ns() // 1000)
    @classmethod
    def today(cls):
        return datetime.now()
    @classmethod
    def fromtimestamp(cls, stamp, tz=None):
        return datetime._in(round(stamp * 1000000), tz)
    @classmethod
    def utcfromtimestamp(cls, stamp):
        return datetime._of(round(stamp * 1000000))
    @classmethod
    def strptime(cls, text, format):
        return datetime(*_strptime(text, format))
    @classmethod
    def combine(cls, date, time, tzinfo=None):
        return datetime(date.year, date.month, date.day, *time._all(), tzinfo or time.tzinfo)
    @classmethod
    def fromisoformat(cls, text):
        found = _re.fullmatch(r'(\d{4})-(\d\d)-(\d\d)(?:.(\d\d)(?::(\d\d)(?::(\d\d)(?:\.(\d{3}|\d{6}))?)?)?([+-]\d\d:?\d\d|Z)?)?', text)
        if not found:
            raise ValueError('Invalid isoformat string: %r' % text)
        parts = found.groups()
        numbers = [int(p or 0) for p in parts[:6]] + [int(((parts[6] or '') + '000000')[:6])]
        return datetime(*numbers, _zone(parts[7]) if parts[7] else None)
    def _us(self):
        seconds = self.hour * 3600 + self.minute * 60 + self.second
        return date._us(self) + seconds * 1000000 + self.microsecond
    def _absolute(self):
        return self._us() - (self.utcoffset()._us if self.tzinfo else 0)
    def utcoffset(self):
        return self.tzinfo.utcoffset(self) if self.tzinfo else None
    def dst(self):
        return self.tzinfo.dst(self) if self.tzinfo else None
    def timetz(self):
        return time(self.hour, self.minute, self.second, self.microsecond, self.tzinfo)
    def utctimetuple(self):
        return _time.gmtime(self._absolute() // 1000000)
    def tzname(self):
        return self.tzinfo.tzname(self) if self.tzinfo else None
    def _instant(self):
        if self.tzinfo:
            return self._absolute()
        return self._us() - _zones.at_local(_time._rule, self._us() // 1000000, self.fold)[0] * 1000000
    def timestamp(self):
        return self._instant() / 1000000
    def date(self):
        return date(self.year, self.month, self.day)
    def time(self):
        return time(self.hour, self.minute, self.second, self.microsecond)
    def strftime(self, format):
        zone = ('%s' % _offset_text(self.utcoffset(), ''), self.tzname()) if self.tzinfo else ('', '')
        return self._format(format, *zone)
    def isoformat(self, sep='T', timespec='auto'):
        text = date.isoformat(self) + sep + _clock_text(self, timespec)
        return text + (_offset_text(self.utcoffset()) if self.tzinfo else '')
    def replace(self, *args, **kw):
        names = ('year', 'month', 'day', 'hour', 'minute', 'second', 'microsecond', 'tzinfo', 'fold')
        values = {n: getattr(self, n) for n in names}
        values.update(zip(names, args))
        values.update(kw)
        return type(self)(**values)
    def astimezone(self, tz=None):
        us = self._instant()
        if tz is None:
            offset, name, _ = _zones.at(_time._rule, us // 1000000)
            tz = timezone(timedelta(seconds=offset), name)
        return datetime._of(us, tz)
    def __add__(self, delta):
        if not isinstance(delta, timedelta):
            return NotImplemented
        return datetime._of(self._us() + delta._us).replace(tzinfo=self.tzinfo)
    __radd__ = __add__
    def __sub__(self, other):
        if isinstance(other, timedelta):
            return self + -other
        if not isinstance(other, datetime):
            return NotImplemented
        self._alike(other, 'subtract')
        return timedelta(microseconds=self._absolute() - other._absolute())
    def _alike(self, other, verb):
        if (self.tzinfo is None) != (other.tzinfo is None):
            raise TypeError("can't %s offset-naive and offset-aware datetimes" % verb)
    def _order(self, other):
        if not isinstance(other, datetime):
            raise TypeError("can't compare datetime.datetime to datetime.date")
        self._alike(other, 'compare')
        return self._absolute() - other._absolute()
    def __eq__(self, other):
        if not isinstance(other, datetime) or (self.tzinfo is None) != (other.tzinfo is None):
            return False
        return self._absolute() == other._absolute()
    def __str__(self):
        return self.isoformat(' ')
    def __repr__(self):
        parts = [self.year, self.month, self.day, self.hour, self.minute]
        if self.second or self.microsecond:
            parts.append(self.second)
        if self.microsecond:
            parts.append(self.microsecond)
        shown = [str(p) for p in parts] + (['tzinfo=%r' % self.tzinfo] if self.tzinfo else [])
        return 'datetime.datetime(%s)' % ', '.join(shown)

UTC = timezone.utc
timedelta.max, timedelta.min = timedelta(999999999), timedelta(-999999999)
timedelta.resolution = timedelta(microseconds=1)
date.min, date.max = date(1, 1, 1), date(9999, 12, 31)
datetime.min, datetime.max = datetime(1, 1, 1), datetime(9999, 12, 31, 23, 59, 59, 999999)
