# Terms, each with definitions behind colons.
import re
from . import Extension

class DefListExtension(Extension):
    def extendMarkdown(self, md):
        def rule(parent, piece, is_tight):
            terms, *definitions = re.split(r'(?m)^ {0,3}: {1,3}', piece)
            if not definitions or not terms and not parent.last('p', 'dl'):
                return None
            is_tight = bool(terms)
            if not terms and parent.last('p'):
                terms = parent.children.pop().text
            whole = parent.last('dl') or parent.add('dl')
            for term in terms.splitlines():
                whole.add('dt', term.strip())
            for text in definitions:
                md._blocks.read(whole.add('dd'), md._blocks.outdented(text.rstrip('\n')), is_tight)
            return ''
        md._blocks.rules.insert(-2, rule)

makeExtension = DefListExtension
