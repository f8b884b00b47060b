# The language of statements.
from .expression import *
from . import expression
