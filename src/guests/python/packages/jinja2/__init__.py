# Our own jinja2, for the parts of its interface that courses use.
from .environment import Environment, Template, FileSystemLoader, DictLoader, render, select_autoescape
from .exceptions import TemplateError, TemplateNotFound, TemplateSyntaxError, UndefinedError
from .filters import StrictUndefined, Undefined
from markupsafe import Markup, escape
