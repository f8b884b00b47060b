# Attributes in braces, behind headings, paragraphs, links and images.
import re
from . import Extension

def _read(text):
    found = {}
    for word in re.findall(r'''[^\s=]+=(?:"[^"]*"|'[^']*')|\S+''', text):
        name, sign, value = word.partition('=')
        if word[0] == '.':
            found['class'] = (found.get('class', '') + ' ' + word[1:]).strip()
        elif word[0] == '#':
            found['id'] = word[1:]
        else:
            found[name] = value.strip('"\'') if sign else name
    return found

def _apply(root):
    for parent in root.walk():
        for block in parent.children:
            gap = ' +' if re.fullmatch(r'h\d|t[dh]|dt', block.tag or '') else '\n *'
            found = block.tag != 'pre' and re.search(gap + r'\{:?([^}\n]+)\} *$', block.text)
            if found:
                block.text = block.text[:found.start()].rstrip('# ')
                (block if block.tag else parent).attrs.update(_read(found[1]))

class AttrListExtension(Extension):
    def extendMarkdown(self, md):
        md._read_attributes = _read
        md._tree_steps.append(_apply)

makeExtension = AttrListExtension
