# What extensions have in common, and how one is found by its name.
import importlib
_OURS = 'admonition attr_list codehilite def_list extra fenced_code footnotes meta nl2br sane_lists tables toc'.split()
_LEFT_OUT = 'abbr legacy_attrs legacy_em md_in_html smarty wikilinks'.split()

class Extension:
    defaults = {}
    def __init__(self, **options):
        for key in options.keys() - self.defaults.keys():
            raise NotImplementedError('not simulated: the option %s of %s' % (key, type(self).__name__))
        self.options = {**self.defaults, **options}
    def getConfig(self, key, default=''):
        return self.options.get(key, default)

def build_extension(name, options):
    short = name.partition(':')[0].removeprefix('markdown.extensions.')
    if short in _OURS:
        return importlib.import_module('markdown.extensions.' + short).makeExtension(**options)
    if short not in _LEFT_OUT:
        importlib.import_module(short)
    raise NotImplementedError('not simulated: the extension %s of Markdown' % short)
