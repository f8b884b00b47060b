# Spans of time and dates in words.
import datetime
from .number import intcomma, natural_list

_DAY_US = 86400 * 10 ** 6
_UNITS_US = {'years': 365 * _DAY_US, 'months': 61 * _DAY_US // 2, 'days': _DAY_US, 'hours': 3600 * 10 ** 6, 'minutes': 60 * 10 ** 6, 'seconds': 10 ** 6, 'milliseconds': 1000, 'microseconds': 1}

def _span(value, when=None):
    if isinstance(value, datetime.datetime):
        return (when or datetime.datetime.now(value.tzinfo)) - value
    try:
        return value if isinstance(value, datetime.timedelta) else datetime.timedelta(seconds=float(value))
    except (TypeError, ValueError):
        return None

def _counted(count, unit, one=None):
    return '%s %ss' % (intcomma(count), unit) if count != 1 else one or '1 ' + unit

def naturaldelta(value, months=True, minimum_unit='seconds'):
    if minimum_unit not in ('seconds', 'milliseconds', 'microseconds'):
        raise ValueError("Minimum unit '%s' not supported" % minimum_unit)
    span = None if isinstance(value, datetime.datetime) else _span(value)
    if span is None:
        return str(value)
    span = abs(span)
    years, days = divmod(span.days, 365)
    count = round(days / 30.5)
    if not span.days:
        if not span.seconds and minimum_unit != 'seconds':
            is_tiny = minimum_unit == 'microseconds' and span.microseconds < 1000
            return _counted(span.microseconds, 'microsecond') if is_tiny else _counted(span.microseconds // 1000, 'millisecond')
        for unit, seconds, limit in ('second', 1, 60), ('minute', 60, 60), ('hour', 3600, 24):
            if round(span.seconds / seconds) < limit:
                return _counted(round(span.seconds / seconds), unit, 'an hour' if unit == 'hour' else 'a ' + unit) if span.seconds else 'a moment'
        return 'a day'
    if years > 1:
        return _counted(years, 'year')
    if months and count == 12:
        return _counted(years + 1, 'year', 'a year')
    rest = (count, 'month') if months and count else (days, 'day')
    return _counted(*rest, 'a ' + rest[1]) if not years else '1 year, ' + _counted(*rest) if days else 'a year'

def naturaltime(value, future=False, months=True, minimum_unit='seconds', when=None):
    span = _span(value, when)
    if span is None:
        return str(value)
    if isinstance(value, (datetime.datetime, datetime.timedelta)):
        future = span.days < 0
    words = naturaldelta(span, months, minimum_unit)
    return 'now' if words == 'a moment' else words + (' from now' if future else ' ago')

def _days_ahead(value):
    return value.toordinal() - datetime.datetime.now(getattr(value, 'tzinfo', None)).toordinal()

def naturalday(value, format='%b %d'):
    if not isinstance(value, datetime.date):
        return str(value)
    return {-1: 'yesterday', 0: 'today', 1: 'tomorrow'}.get(_days_ahead(value)) or value.strftime(format)

def naturaldate(value):
    return naturalday(value, '%b %d %Y' if isinstance(value, datetime.date) and abs(_days_ahead(value)) >= 5 * 365 / 12 else '%b %d')

def precisedelta(value, minimum_unit='seconds', suppress=(), format='%0.2f'):
    span = _span(value)
    if span is None:
        return str(value)
    units = [unit for unit, size in _UNITS_US.items() if size >= _UNITS_US[minimum_unit] and unit not in suppress]
    left, parts = abs(span) // datetime.timedelta(microseconds=1), []
    # Rounded first, so that what rounds up is carried over.
    left = round(float(format % (left / _UNITS_US[units[-1]])) * _UNITS_US[units[-1]])
    for unit in units[:-1]:
        count, left = divmod(left, _UNITS_US[unit])
        # The half day of an odd number of months is not told.
        if unit == 'months' and count % 2:
            left = max(left - _DAY_US // 2, 0)
        if count:
            parts.append(_counted(count, unit[:-1]))
    count = float(format % (left / _UNITS_US[units[-1]]))
    if count or not parts:
        parts.append(_counted(int(count), units[-1][:-1]) if count == int(count) else '%s %s' % (format % count, units[-1]))
    return natural_list(parts)
