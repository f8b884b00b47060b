# Our own Beautiful Soup, on html.parser. The parsers lxml and html5lib are not simulated.
import os
import re
import sys
import warnings
from .builder import TreeBuilder
from .element import CData, Comment, Declaration, Doctype, NavigableString, PageElement, ProcessingInstruction, Script, Stylesheet, Tag, TemplateString
from .filter import ResultSet, SoupStrainer
__version__ = '4.15.0'

class FeatureNotFound(ValueError):
    __module__ = 'bs4.exceptions'
class GuessedAtParserWarning(UserWarning):
    pass
class MarkupResemblesLocatorWarning(UserWarning):
    pass
class XMLParsedAsHTMLWarning(UserWarning):
    pass

_GUESSED = '''No parser was explicitly specified, so I'm using the best available HTML parser for this system ("html.parser"). This usually isn't a problem, but if you run this code on another system, or in a different virtual environment, it may use a different parser and behave differently.

The code that caused this warning is on line %d of the file %s. To get rid of this warning, pass the additional argument 'features="html.parser"' to the BeautifulSoup constructor.
'''

def _check_parser(features):
    if features in (None, 'html'):
        caller = sys._getframe(2)
        warnings.warn(_GUESSED % (caller.f_lineno, caller.f_globals.get('__file__')), GuessedAtParserWarning, stacklevel=3)
    elif features != 'html.parser':
        package = {'lxml': 'lxml', 'xml': 'lxml', 'lxml-xml': 'lxml', 'html5lib': 'html5lib'}.get(features)
        if package and any(os.path.isdir(os.path.join(folder, package)) for folder in sys.path):
            raise NotImplementedError('not simulated: the parser %s of Beautiful Soup' % features)
        raise FeatureNotFound("Couldn't find a tree builder with the features you requested: %s. Do you need to install a parser library?" % features)

def _decoded(data, given):
    declared = re.search(rb'''(?i)<meta[^>]+charset\s*=\s*["']?([-\w]+)''', data[:2048])
    for encoding in (given, declared and declared[1].decode().lower(), 'utf-8', 'windows-1252', 'iso-8859-1'):
        try:
            if encoding:
                return data.decode(encoding).removeprefix('\ufeff'), encoding
        except (UnicodeDecodeError, LookupError):
            pass

class BeautifulSoup(Tag):
    hidden, original_encoding = True, None
    def __init__(self, markup='', features=None, builder=None, parse_only=None, from_encoding=None):
        super().__init__(name='[document]')
        _check_parser(features)
        if hasattr(markup, 'read'):
            markup = markup.read()
        if isinstance(markup, bytes):
            markup, self.original_encoding = _decoded(markup, from_encoding)
        if not isinstance(markup, str):
            raise TypeError('Incoming markup is of an invalid type: %r. Markup must be a string, a bytestring, or an open filehandle.' % (markup,))
        builder = TreeBuilder(self)
        builder.feed(str(markup))
        builder.close()
        if parse_only is not None:
            kept = [each for each in self.find_all(parse_only) if not any(parse_only.match(above) for above in each.parents if above is not self)]
            self.clear()
            self.extend(kept)
    def new_tag(self, name, namespace=None, nsprefix=None, attrs=None, string=None, **more):
        tag = Tag(name=name, attrs={**more, **(attrs or {})})._split_word_lists()
        if string is not None:
            tag.string = string
        return tag
    def new_string(self, s, subclass=NavigableString):
        return subclass(s)
    def __copy__(self):
        made = BeautifulSoup('', 'html.parser')
        made.extend([child.__copy__() for child in self.contents])
        return made
