# How texts and attributes are spelled when a tree is written.
def _minimal(text):
    return text.replace('&', '&amp;').replace('<', '&lt;').replace('>', '&gt;')

def _named(text):
    from html.entities import codepoint2name
    return ''.join('&%s;' % codepoint2name[ord(char)] if char != '"' and ord(char) in codepoint2name else char for char in text)

class Formatter:
    def __init__(self, language=None, entity_substitution=None, void_element_close_prefix='/', cdata_containing_tags=None, empty_attributes_are_booleans=False, indent=1):
        self.entity_substitution, self.void_element_close_prefix = entity_substitution, void_element_close_prefix or ''
        self.empty_attributes_are_booleans = empty_attributes_are_booleans
        self.indent = indent if isinstance(indent, str) else ' ' * (indent or 0)
    def substitute(self, text):
        return self.entity_substitution(text) if self.entity_substitution else text
    def attributes(self, tag):
        return sorted((name, None if value == '' and self.empty_attributes_are_booleans else value) for name, value in tag.attrs.items())

class HTMLFormatter(Formatter):
    def __init__(self, *args, **options):
        super().__init__('html', *args, **options)

_BY_NAME = {None: HTMLFormatter(), 'minimal': HTMLFormatter(_minimal), 'html': HTMLFormatter(_named), 'html5': HTMLFormatter(_named, '', None, True)}

def formatter_for(wish):
    return wish if isinstance(wish, Formatter) else HTMLFormatter(wish) if callable(wish) else _BY_NAME[wish]
