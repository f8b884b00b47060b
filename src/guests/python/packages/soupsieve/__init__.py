# Our own soupsieve: the selectors of Beautiful Soup as functions.
from bs4.css import SelectorSyntaxError
__version__ = '3.0.3'

def select(select, tag, limit=0):
    return list(tag.css.select(select, limit=limit))
def select_one(select, tag):
    return tag.css.select_one(select)
def match(select, tag):
    return tag.css.match(select)
def closest(select, tag):
    return tag.css.closest(select)
