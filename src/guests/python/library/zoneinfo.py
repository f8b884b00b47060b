# Our own zoneinfo, with the interface of CPython's: today's rules of each zone, for all years.
#@ -
import datetime
import _zones
class ZoneInfoNotFoundError(KeyError):
    pass
class ZoneInfo(datetime.tzinfo):
    _made = {}
    def __new__(cls, key):
        if key in cls._made:
            return cls._made[key]
        rule = _zones.named(key)
        if rule is None:
            raise ZoneInfoNotFoundError('No time zone found with key ' + key)
        self = cls._made[key] = object.__new__(cls)
        self.key, self._rule = key, rule
        return self
    def __init__(self, key):
        pass
    def _zone(self, dt):
        if dt is None:
            return None if ',' in self._rule else _zones.at(self._rule, 0)
        return _zones.at_local(self._rule, dt._us() // 1000000, dt.fold)
    def utcoffset(self, dt):
        zone = self._zone(dt)
        return zone and datetime.timedelta(seconds=zone[0])
    def tzname(self, dt):
        zone = self._zone(dt)
        return zone and zone[1]
    def dst(self, dt):
        zone = self._zone(dt)
        return zone and datetime.timedelta(seconds=zone[2])
    def fromutc(self, dt):
        return datetime.datetime._local(dt._us(), self._rule).replace(tzinfo=self)
    @classmethod
    def no_cache(cls, key):
        return cls(key)
    @classmethod
    def clear_cache(cls, *, only_keys=None):
        cls._made.clear()
    def __str__(self):
        return self.key
    def __repr__(self):
        return 'zoneinfo.ZoneInfo(key=%r)' % self.key
    def __reduce__(self):
        return ZoneInfo, (self.key,)
def available_timezones():
    return set(_zones.names())
TZPATH = ('/usr/share/zoneinfo', '/usr/lib/zoneinfo', '/usr/share/lib/zoneinfo', '/etc/zoneinfo')
