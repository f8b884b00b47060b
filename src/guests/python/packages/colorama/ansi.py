# The sequences that colour a terminal and move its cursor.
CSI, OSC, BEL = '\033[', '\033]', '\a'
_COLOURS = 'BLACK RED GREEN YELLOW BLUE MAGENTA CYAN WHITE'.split()

def code_to_chars(code):
    return '%s%sm' % (CSI, code)
def set_title(title):
    return OSC + '2;' + title + BEL
def clear_screen(mode=2):
    return '%s%dJ' % (CSI, mode)
def clear_line(mode=2):
    return '%s%dK' % (CSI, mode)

def _set_codes(target, codes):
    for name in sorted(codes):
        setattr(target, name, code_to_chars(codes[name]))
def _palette(first):
    return {'RESET': first + 9, **{form % name: first + shift + n for n, name in enumerate(_COLOURS) for form, shift in (('%s', 0), ('LIGHT%s_EX', 60))}}

class AnsiFore:
    def __init__(self):
        _set_codes(self, _palette(30))
class AnsiBack:
    def __init__(self):
        _set_codes(self, _palette(40))
class AnsiStyle:
    def __init__(self):
        _set_codes(self, {'BRIGHT': 1, 'DIM': 2, 'NORMAL': 22, 'RESET_ALL': 0})

def _move(letter):
    return lambda self, n=1: '%s%s%s' % (CSI, n, letter)
class AnsiCursor:
    UP, DOWN, FORWARD, BACK = map(_move, 'ABCD')
    def POS(self, x=1, y=1):
        return '%s%s;%sH' % (CSI, y, x)

Fore, Back, Style, Cursor = AnsiFore(), AnsiBack(), AnsiStyle(), AnsiCursor()
