# The types, under their other name.
from ..types import *
