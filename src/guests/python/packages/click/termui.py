# Questions to the user, and colours.
#@ -
import sys
from .exceptions import Abort, UsageError
from .types import Choice, convert_type
from .utils import echo, is_terminal, unstyle

COLOURS = 'black red green yellow blue magenta cyan white'.split()
# The codes that switch each on and off.
EFFECTS = {'bold': (1, 22), 'dim': (2, 22), 'underline': (4, 24), 'overline': (53, 55), 'italic': (3, 23), 'blink': (5, 25), 'reverse': (7, 27), 'strikethrough': (9, 29)}

def read_line(question, is_hidden):
    """CliRunner puts its own in the place of this."""
    if is_hidden:
        import getpass
        return getpass.getpass(question)
    return input(question)

def _ask(question, is_hidden, err):
    try:
        if err:
            echo(question, nl=False, err=True)
        return read_line('' if err else question if is_terminal(sys.stdout) else unstyle(question), is_hidden)
    except (KeyboardInterrupt, EOFError):
        if is_hidden:
            echo(err=err)
        raise Abort() from None

def prompt(text, default=None, hide_input=False, confirmation_prompt=False, type=None, value_proc=None, prompt_suffix=': ', show_default=True, err=False, show_choices=True):
    convert = value_proc or convert_type(type, default)
    if show_choices and isinstance(type, Choice):
        text += ' (%s)' % ', '.join(map(str, type.choices))
    if isinstance(show_default, str):
        text += ' [(%s)]' % show_default
    elif show_default and default is not None:
        text += ' [%s]' % (default.name if hasattr(default, 'read') else default,)
    again = 'Repeat for confirmation' if confirmation_prompt is True else confirmation_prompt
    while True:
        answer = _ask(text + prompt_suffix, hide_input, err) or default
        if answer is None:
            continue
        try:
            value = convert(answer)
        except UsageError as error:
            echo('Error: ' + (error.message.replace(repr(answer), "'***'") if hide_input else error.message), err=err)
            continue
        repeated = answer
        while again:
            repeated = _ask(again + prompt_suffix, hide_input, err)
            if repeated or not answer:
                break
        if repeated == answer:
            return value
        echo('Error: The two entered values do not match.', err=err)

def confirm(text, default=False, abort=False, prompt_suffix=': ', show_default=True, err=False):
    hint = ' [%s]' % ('y/n' if default is None else 'Y/n' if default else 'y/N') if show_default else ''
    while True:
        answer = {'y': True, 'yes': True, 'n': False, 'no': False, '': default}.get(_ask(text + hint + prompt_suffix, False, err).strip().lower())
        if answer is not None:
            break
        echo('Error: invalid input', err=err)
    if abort and not answer:
        raise Abort()
    return answer

def _colour(colour, base):
    if isinstance(colour, int):
        return '%d;5;%d' % (base + 8, colour)
    if isinstance(colour, (tuple, list)):
        return '%d;2;%d;%d;%d' % (base + 8, *colour)
    if colour != 'reset' and colour.removeprefix('bright_') not in COLOURS:
        raise ValueError('Unknown color %r' % colour)
    return base + 9 if colour == 'reset' else base + COLOURS.index(colour.removeprefix('bright_')) + 60 * colour.startswith('bright_')

def style(text, fg=None, bg=None, bold=None, dim=None, underline=None, overline=None, italic=None, blink=None, reverse=None, strikethrough=None, reset=True):
    codes = [_colour(colour, base) for colour, base in ((fg, 30), (bg, 40)) if colour not in (None, '')]
    codes += [pair[not is_on] for pair, is_on in zip(EFFECTS.values(), (bold, dim, underline, overline, italic, blink, reverse, strikethrough)) if is_on is not None]
    return ''.join(['\x1b[%sm' % each for each in codes]) + str(text) + '\x1b[0m' * reset

def secho(message=None, file=None, nl=True, err=False, color=None, **styles):
    echo(message if message is None or isinstance(message, (bytes, bytearray)) else style(message, **styles), file, nl, err, color)

def clear():
    if is_terminal(sys.stdout):
        echo('\x1b[2J\x1b[1;1H', nl=False)

def getchar(echo=False):
    if not is_terminal(sys.stdin):
        key = sys.stdin.read(1)
    else:
        import os, termios, tty
        before = termios.tcgetattr(0)
        tty.setraw(0)
        try:
            key = os.read(0, 32).decode('utf-8', 'replace')
        finally:
            termios.tcsetattr(0, termios.TCSADRAIN, before)
    if key in ('\x03', '\x04'):
        raise KeyboardInterrupt if key == '\x03' else EOFError
    if echo:
        print(key, end='', flush=True)
    return key

def pause(info=None, err=False):
    if is_terminal(sys.stdin) and is_terminal(sys.stdout):
        echo('Press any key to continue...' if info is None else info, nl=False, err=err)
        try:
            getchar()
        except (KeyboardInterrupt, EOFError):
            pass
        echo(err=err)

def echo_via_pager(text_or_generator, color=None):
    if is_terminal(sys.stdin) and is_terminal(sys.stdout):
        raise NotImplementedError('not simulated: the click pager')
    echo(''.join(map(str, text_or_generator() if callable(text_or_generator) else text_or_generator)), color=color)

def edit(*args, **kwargs):
    raise NotImplementedError('not simulated: click.edit')

def launch(*args, **kwargs):
    raise NotImplementedError('not simulated: click.launch')
