# Code between lines of backticks or tildes.
import re
from . import Extension
from ..inline import escape

_FENCED = re.compile(r'^(`{3,}|~{3,}) *(?:\{ *)?\.?([-\w#.+]*) *(?:\} *|hl_lines=".*?" *)?\n(.*?)^\1 *$', re.M | re.S)

def code_block(code, language, outer=None, prefix='language-'):
    named = lambda name: ' class="%s"' % name if name else ''
    return '<pre%s><code%s>%s</code></pre>' % (named(outer), named(language and prefix + language), escape(code).replace('"', '&quot;'))

class FencedCodeExtension(Extension):
    defaults = {'lang_prefix': 'language-'}
    def extendMarkdown(self, md):
        def aside(found):
            outer = getattr(md, '_fenced_class', None)
            html = code_block(found[3], found[2], outer, self.options['lang_prefix'])
            return '\n%s\n' % md._inline.keep(html + '\n' if outer else html)
        md._text_steps.append(lambda text: _FENCED.sub(aside, text))

makeExtension = FencedCodeExtension
