# Our own wcwidth: how many columns of a terminal a text takes. Emoji that are joined count one by one.
import unicodedata
__version__ = '0.9.2'

def wcwidth(wc):
    if wc < ' ' or '\x7f' <= wc < '\xa0':
        return 0 if wc in '\0' else -1
    return 0 if unicodedata.combining(wc) or wc in '\u200b\u200d\ufe0f' else 2 if unicodedata.east_asian_width(wc) in ('W', 'F') else 1

def wcswidth(pwcs, n=None):
    widths = [wcwidth(char) for char in pwcs[:n]]
    return -1 if -1 in widths else sum(widths)
