# Our own email.utils, with the interface of CPython's.
#@ -
import re
import time
import datetime
_DAYS, _MONTHS = 'Mon Tue Wed Thu Fri Sat Sun'.split(), 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split()
def formatdate(timeval=None, localtime=False, usegmt=False):
    made = datetime.datetime.fromtimestamp(time.time() if timeval is None else timeval, datetime.timezone.utc)
    return format_datetime(made.astimezone()) if localtime else _date(made, 'GMT' if usegmt else '-0000')
def _date(dt, zone):
    return '%s, %02d %s %04d %02d:%02d:%02d %s' % (_DAYS[dt.weekday()], dt.day, _MONTHS[dt.month - 1], dt.year, dt.hour, dt.minute, dt.second, zone)
def format_datetime(dt, usegmt=False):
    return _date(dt, 'GMT' if usegmt else '-0000' if dt.tzinfo is None else dt.strftime('%z'))
def parsedate_tz(data):
    match = re.match(r'\s*(?:\w+,?\s+)?(\d+)[ -](\w{3})\w*[ -](\d+)\s+(\d+):(\d+)(?::(\d+))?\s*(\S+)?', data or '')
    if not match or match[2].capitalize() not in _MONTHS:
        return None
    year = int(match[3])
    year += 0 if year > 99 else 2000 if year < 69 else 1900
    zone = match[7]
    away = None if zone == '-0000' else 0
    if zone and zone[0] in '+-' and zone != '-0000':
        away = (int(zone[1:3]) * 3600 + int(zone[3:5]) * 60) * (-1 if zone[0] == '-' else 1)
    elif zone in ('EST', 'EDT', 'CST', 'CDT', 'MST', 'MDT', 'PST', 'PDT'):
        away = {'E': -5, 'C': -6, 'M': -7, 'P': -8}[zone[0]] * 3600 + (3600 if zone[1] == 'D' else 0)
    return (year, _MONTHS.index(match[2].capitalize()) + 1, int(match[1]), int(match[4]), int(match[5]), int(match[6] or 0), 0, 1, -1, away)
def parsedate(data):
    found = parsedate_tz(data)
    return found and found[:9]
def mktime_tz(data):
    import calendar
    return calendar.timegm(data[:6] + (0, 1, 0)) - (data[9] or 0)
def parsedate_to_datetime(data):
    found = parsedate_tz(data)
    if found is None:
        raise ValueError('Invalid date value or format "%s"' % str(data))
    if found[9] is None:
        return datetime.datetime(*found[:6])
    return datetime.datetime(*found[:6], tzinfo=datetime.timezone(datetime.timedelta(seconds=found[9])))
def formataddr(pair, charset='utf-8'):
    name, address = pair
    if not name:
        return address
    if not name.isascii():
        from email.header import Header
        return '%s <%s>' % (Header(name, 'utf-8').encode(), address)
    quotes = '"' if re.search(r'[][\\()<>@,:;".]', name) else ''
    return '%s%s%s <%s>' % (quotes, re.sub(r'[\\"]', lambda m: '\\' + m[0], name), quotes, address)
def getaddresses(fieldvalues, *, strict=True):
    found = []
    for each in re.findall(r'(?:"(?:[^"\\]|\\.)*"|[^,"])+', ', '.join([str(each) for each in fieldvalues])):
        match = re.match(r'\s*(.*?)\s*<([^>]*)>', each)
        name, address = (match[1], match[2]) if match else ('', each.strip())
        if name[:1] == '"':
            name = re.sub(r'\\(.)', r'\1', name[1:-1])
        if address or name:
            found.append((name, address))
    return found
def parseaddr(addr, *, strict=True):
    found = getaddresses([addr])
    return found[0] if found else ('', '')
def make_msgid(idstring=None, domain=None):
    import os, random, socket
    return '<%d.%d.%d%s@%s>' % (int(time.time() * 100), os.getpid(), random.getrandbits(64), '.' + idstring if idstring else '', domain or socket.gethostname())
def quote(text):
    return text.replace('\\', '\\\\').replace('"', '\\"')
def unquote(text):
    return text[1:-1].replace('\\\\', '\\').replace('\\"', '"') if len(text) > 1 and text[0] == '"' == text[-1] else text
def localtime(dt=None):
    return (dt or datetime.datetime.now()).astimezone()
