# Our own pytz, on zoneinfo: it has the zones and the rules that zoneinfo has.
import datetime
import zoneinfo
from ._mean_times import MINUTES
from .exceptions import AmbiguousTimeError, InvalidTimeError, NonExistentTimeError, UnknownTimeZoneError
__version__ = VERSION = '2026.5'
_ZERO = datetime.timedelta(0)

def _need_naive(dt):
    if dt.tzinfo is not None:
        raise ValueError('Not naive datetime (tzinfo is already set)')

class BaseTzInfo(datetime.tzinfo):
    """A zone at one of its offsets, which it keeps whatever is added to a time."""
    def __init__(self, zone, offset, dst, name):
        self.zone, self._offset, self._dst, self._name = zone, offset, dst, name
    def _for(self, dt, is_dst):
        return self
    def utcoffset(self, dt, is_dst=None):
        return self._for(dt, is_dst)._offset
    def dst(self, dt, is_dst=None):
        return self._for(dt, is_dst)._dst
    def tzname(self, dt, is_dst=None):
        return self._for(dt, is_dst)._name
    def fromutc(self, dt):
        return (dt + self._offset).replace(tzinfo=self)
    def localize(self, dt, is_dst=False):
        _need_naive(dt)
        return dt.replace(tzinfo=self._for(dt, is_dst))
    def normalize(self, dt):
        if dt.tzinfo is None:
            raise ValueError('Naive time - no tzinfo set')
        return self.fromutc(dt.replace(tzinfo=None) - dt.utcoffset())
    def __str__(self):
        return self.zone or repr(self)
    def __repr__(self):
        return '<UTC>' if self is utc else '<StaticTzInfo %r>' % self.zone if self.zone else 'pytz.FixedOffset(%d)' % (self._offset.total_seconds() // 60)
    def __deepcopy__(self, memo):
        return self

class DstTzInfo(BaseTzInfo):
    def _as_at(self, local):
        facts = self.zone, local.utcoffset(), local.dst(), local.tzname()
        return _made.setdefault(facts, DstTzInfo(*facts))
    def _for(self, dt, is_dst):
        if dt is None or dt.tzinfo is not None:
            return self
        first, second = (self._as_at(dt.replace(tzinfo=zoneinfo.ZoneInfo(self.zone), fold=fold)) for fold in (0, 1))
        if first is not second and is_dst is None:
            raise (AmbiguousTimeError if first._offset > second._offset else NonExistentTimeError)(dt)
        return first if bool(first._dst) == bool(is_dst) else second
    def fromutc(self, dt):
        rules = zoneinfo.ZoneInfo(self.zone)
        local = rules.fromutc(dt.replace(tzinfo=rules))
        return local.replace(tzinfo=self._as_at(local), fold=0)
    def __repr__(self):
        return '<DstTzInfo %r %s%s%s %s>' % (self.zone, self._name, '+' if self._offset >= _ZERO else '', self._offset, 'DST' if self._dst else 'STD')

utc = UTC = BaseTzInfo('UTC', _ZERO, _ZERO, 'UTC')
_made = {'utc': utc, 'etc/utc': BaseTzInfo('Etc/UTC', _ZERO, _ZERO, 'UTC'), 'gmt': BaseTzInfo('GMT', _ZERO, _ZERO, 'GMT')}

def timezone(zone):
    if zone is None:
        raise UnknownTimeZoneError(None)
    if zone.lower() not in _made:
        name = next((each for each in MINUTES if each.lower() == zone.lower()), None)
        if name is None:
            if '/' in zone and zone.partition('/')[0] in 'Africa America Antarctica Asia Atlantic Australia Canada Etc Europe Indian Pacific US'.split() or zone in 'CET EET EST MST HST WET Japan Singapore'.split():
                raise NotImplementedError('not simulated: the time zone ' + zone)
            raise UnknownTimeZoneError(zone)
        _made[zone.lower()] = DstTzInfo(name, datetime.timedelta(minutes=MINUTES[name]), _ZERO, 'LMT')
    return _made[zone.lower()]

def FixedOffset(offset):
    return _made.setdefault(offset, BaseTzInfo(None, datetime.timedelta(minutes=offset), _ZERO, None)) if offset else utc

all_timezones = common_timezones = sorted([*MINUTES, 'Etc/UTC', 'GMT', 'UTC'])
all_timezones_set = common_timezones_set = set(all_timezones)
