# Boxes for notes and warnings, which begin with `!!!`.
import re
from . import Extension

class AdmonitionExtension(Extension):
    def extendMarkdown(self, md):
        reader = md._blocks
        def rule(parent, piece, is_tight):
            found, box = re.search(r'(?m)^!!! ?([-\w]+(?: +[-\w]+)*)(?: +"(.*)")? *$', piece), parent.last('div')
            if found:
                piece, kind = reader.before(parent, piece, found, is_tight), found[1].lower()
                box, title = parent.add('div', **{'class': 'admonition ' + kind}), kind.split()[0].capitalize() if found[2] is None else found[2]
                if title:
                    box.add('p', title, **{'class': 'admonition-title'})
            elif not box or not piece.startswith(reader.tab):
                return None
            inner, rest = reader.split_indented(piece)
            reader.read(box, inner)
            return rest
        reader.rules.insert(1, rule)

makeExtension = AdmonitionExtension
