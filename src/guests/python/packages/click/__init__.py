# Our own click: commands, groups, options, prompts and help pages. Completion in shells, editors and pagers are not simulated.
from .context import Context, get_current_context
from .core import Command, CommandCollection, Group
from .decorators import (argument, command, confirmation_option, group, help_option, make_pass_decorator, option, pass_context, pass_obj, password_option, version_option)
from .exceptions import (Abort, BadArgumentUsage, BadOptionUsage, BadParameter, ClickException, FileError, MissingParameter, NoSuchCommand, NoSuchOption, UsageError)
from .formatting import HelpFormatter, wrap_text
from .parameters import Argument, Option, Parameter, ParameterSource
from .progress import progressbar
from .termui import clear, confirm, echo_via_pager, edit, getchar, launch, pause, prompt, secho, style
from .types import BOOL, FLOAT, INT, STRING, UNPROCESSED, UUID, Choice, DateTime, File, FloatRange, IntRange, ParamType, Path, Tuple
from .utils import echo, format_filename, get_app_dir, get_binary_stream, get_text_stream, open_file, unstyle
BaseCommand, MultiCommand = Command, Group
__version__ = '8.5.0'
