# Numbers, sizes and lists in words. What is no number is given back as text.
import functools
import math
import re

def _of_number(function):
    @functools.wraps(function)
    def guarded(value, *args, **options):
        try:
            number = float(value)
        except (TypeError, ValueError):
            return str(value)
        if not math.isfinite(number):
            return 'NaN' if number != number else '+Inf' if number > 0 else '-Inf'
        return function((int(value) if value.lstrip('-').isdigit() else number) if isinstance(value, str) else value, *args, **options)
    return guarded

@_of_number
def ordinal(value, gender='male'):
    value = int(value)
    return '%d%s' % (value, 'th' if value % 100 in (11, 12, 13) else {1: 'st', 2: 'nd', 3: 'rd'}.get(value % 10, 'th'))

@_of_number
def intcomma(value, ndigits=None):
    return format(value, ',' if ndigits is None else ',.%df' % ndigits)

@_of_number
def intword(value, format='%.1f'):
    value, words = int(value), 'thousand million billion trillion quadrillion quintillion sextillion septillion octillion nonillion decillion'.split()
    if abs(value) < 1000:
        return str(value)
    for power, word in enumerate(words, 1):
        text = format % (value / 1000 ** power)
        if abs(float(text)) < 1000 or word == words[-1]:
            return text + ' ' + word

@_of_number
def apnumber(value):
    return 'zero one two three four five six seven eight nine'.split()[int(value)] if 0 <= value < 10 else str(int(value))

@_of_number
def fractional(value):
    from fractions import Fraction
    whole = int(value)
    part = Fraction(float(value) - whole).limit_denominator(1000)
    return str(whole + part) if part.denominator == 1 else '%d %s' % (whole, abs(part)) if whole else str(part)

@_of_number
def scientific(value, precision=2):
    digits, _, exponent = format(float(value), '.%de' % precision).partition('e')
    return digits + ' x 10' + str(int(exponent)).translate(str.maketrans('-0123456789', '⁻⁰¹²³⁴⁵⁶⁷⁸⁹'))

def clamp(value, format='{:}', floor=None, ceil=None, floor_token='<', ceil_token='>'):
    if value is None:
        return None
    token, value = (floor_token, floor) if floor is not None and value < floor else (ceil_token, ceil) if ceil is not None and value > ceil else ('', value)
    return token + (format(value) if callable(format) else format.format(value))

@_of_number
def metric(value, unit='', precision=3):
    exponent = math.floor(math.log10(abs(value))) if value else 0
    if not -30 <= exponent < 33:
        return scientific(value, precision - 1) + unit
    unit = 'qryzafpnμm kMGTPEZYRQ'[10 + exponent // 3].strip() + unit
    return '%.*f%s%s' % (max(0, precision - exponent % 3 - 1), value / 10 ** (exponent // 3 * 3), '' if re.fullmatch('[°′″]?', unit) else ' ', unit)

def naturalsize(value, binary=False, gnu=False, format='%.1f'):
    size, base = float(value), 1024 if binary or gnu else 1000
    if abs(size) < base:
        return '%d%s' % (size, 'B' if gnu else ' Byte' if abs(size) == 1 else ' Bytes')
    for letter in 'KMGTPEZYRQ':
        size /= base
        if round(abs(size), 1) < base:
            break
    return format % size + (letter if gnu else ' %siB' % letter if binary else ' %sB' % letter.replace('K', 'k'))

def natural_list(items):
    words = [str(each) for each in items]
    return ' and '.join(filter(None, [', '.join(words[:-1]), *words[-1:]]))
