# Our own humanize, in English. Other languages are not simulated.
from .number import apnumber, clamp, fractional, intcomma, intword, metric, natural_list, naturalsize, ordinal, scientific
from .time import naturaldate, naturalday, naturaldelta, naturaltime, precisedelta
__version__ = '4.16.0'
