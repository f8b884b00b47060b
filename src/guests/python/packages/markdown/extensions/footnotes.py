# Notes at the end of the text, in the order of their definitions.
import re
from . import Extension

_DEFINITION = re.compile(r'(?m)^ {0,3}\[\^([^\]]*)\]: *(.*(?:\n(?! {0,3}\[\^).+|\n+    .*)*)')
_BACK = '<a class="footnote-backref" href="#fnref%s:%s" title="Jump back to footnote %d in the text">&#8617;</a>'

class FootnoteExtension(Extension):
    def extendMarkdown(self, md):
        self.md = md
        md._text_steps.append(self._take)
        md._early_steps.append(lambda text: re.sub(r'\[\^([^\]]*)\]', self._reference, text))
        md._tree_steps.append(self._list)
        md._late_steps.append(self._link_back)
    def _take(self, text):
        self.notes, self.uses, self.ends = dict(_DEFINITION.findall(text)), {}, []
        return _DEFINITION.sub('', text)
    def _reference(self, found):
        name = found[1]
        if name not in self.notes:
            return found[0]
        self.uses[name] = count = self.uses.get(name, 0) + 1
        link = '<a class="footnote-ref" href="#fn:%s">%d</a>' % (name, list(self.notes).index(name) + 1)
        return self.md._inline.keep('<sup id="fnref%s:%s">%s</sup>' % (count if count > 1 else '', name, link))
    def _list(self, root):
        if self.notes:
            box = root.add('div', **{'class': 'footnote'})
            box.add('hr')
            notes = box.add('ol')
            for name, text in self.notes.items():
                item = notes.add('li', id='fn:' + name)
                self.md._blocks.read(item, self.md._blocks.outdented(text))
                self.ends.append(item.last('p') or item.add('p'))
    def _link_back(self, root):
        for number, (name, end) in enumerate(zip(self.notes, self.ends), 1):
            end.text += (end.text and '&#160;') + ''.join(_BACK % (use + 1 if use else '', name, number) for use in range(self.uses.get(name, 1)))

makeExtension = FootnoteExtension
