# Our own termcolor: colours for text, where it goes to a terminal or the environment asks for them.
import os
import sys
__version__ = '3.3.0'
RESET = '\033[0m'
ATTRIBUTES = {'bold': 1, 'dark': 2, 'italic': 3, 'underline': 4, 'blink': 5, 'reverse': 7, 'concealed': 8, 'strike': 9}
_HUES = 'red green yellow blue magenta cyan'.split()
COLORS = {'black': 30, 'grey': 30, **dict(zip(_HUES, range(31, 37))), 'light_grey': 37, 'dark_grey': 90, **{'light_' + hue: 91 + n for n, hue in enumerate(_HUES)}, 'white': 97}
HIGHLIGHTS = {'on_' + name: code + 10 for name, code in COLORS.items()}

def can_colorize(*, no_color=None, force_color=None):
    if no_color or force_color:
        return not no_color
    if os.getenv('ANSI_COLORS_DISABLED') or os.getenv('NO_COLOR'):
        return False
    return bool(os.getenv('FORCE_COLOR')) or os.getenv('TERM') != 'dumb' and hasattr(sys.stdout, 'isatty') and sys.stdout.isatty()

def colored(text, color=None, on_color=None, attrs=None, *, no_color=None, force_color=None):
    if not can_colorize(no_color=no_color, force_color=force_color):
        return str(text)
    codes = ['%d;2;%d;%d;%d' % (layer, *wish) if isinstance(wish, tuple) else table[wish] for wish, table, layer in ((color, COLORS, 38), (on_color, HIGHLIGHTS, 48)) if wish is not None]
    codes += [ATTRIBUTES[name] for name in attrs or ()]
    return ''.join('\033[%sm' % code for code in reversed(codes)) + str(text) + RESET

def cprint(text, color=None, on_color=None, attrs=None, *, no_color=None, force_color=None, **options):
    print(colored(text, color, on_color, attrs, no_color=no_color, force_color=force_color), **options)
