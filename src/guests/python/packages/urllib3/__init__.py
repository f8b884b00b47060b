# The part of urllib3 that programs use through requests: its retry policy and its exceptions.
import warnings
from . import exceptions, util
from .util.retry import Retry
__version__ = '2.1.0'

def disable_warnings(category=exceptions.HTTPWarning):
    warnings.simplefilter('ignore', category)
