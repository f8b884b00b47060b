# Our own Python-Markdown, with the extensions that are used most. Those of other people are not simulated.
from .core import Markdown, markdown, markdownFromFile
from .extensions import Extension
__version__ = '3.11'
