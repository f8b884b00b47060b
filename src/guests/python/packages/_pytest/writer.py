# Writes lines, rules and colours to the terminal, and knows how full the present line is.
#@ -
import os
import shutil

CODES = {'black': 30, 'red': 31, 'green': 32, 'yellow': 33, 'blue': 34, 'purple': 35, 'cyan': 36, 'white': 37, 'bold': 1, 'light': 2, 'blink': 5, 'invert': 7}

def terminal_width():
    columns = shutil.get_terminal_size((80, 24)).columns
    return columns if columns >= 40 else 80

def _is_coloured(file):
    env = os.environ
    if env.get('PY_COLORS') in ('0', '1'):
        return env['PY_COLORS'] == '1'
    return not env.get('NO_COLOR') and bool(env.get('FORCE_COLOR') or file.isatty() and env.get('TERM') != 'dumb')

class Writer:
    def __init__(self, file, colour):
        self.file, self.fullwidth, self.column = file, terminal_width(), 0
        self.hasmarkup = _is_coloured(file) if colour == 'auto' else colour == 'yes'
    def markup(self, text, **colours):
        codes = ''.join(['\x1b[%dm' % CODES[name] for name, is_on in colours.items() if is_on])
        return codes + text + '\x1b[0m' if self.hasmarkup and codes and text else text
    def write(self, text, flush=False, **colours):
        self.column = len(text.rpartition('\n')[2]) + (0 if '\n' in text else self.column)
        self.file.write(self.markup(text, **colours))
        self.file.flush()
    def line(self, text='', **colours):
        self.write(self.markup(text, **colours) + '\n')
    def sep(self, sign, title=None, fullwidth=None, **colours):
        width = fullwidth or self.fullwidth
        if title is None:
            text = sign * (width // len(sign))
        else:
            side = sign * max((width - len(title) - 2) // (2 * len(sign)), 1)
            text = '%s %s %s' % (side, title, side)
        self.line(text + sign.rstrip() if len(text) + len(sign.rstrip()) <= width else text, **colours)
