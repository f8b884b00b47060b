# Builds the tree of what html.parser reads. An end tag closes all that was opened since its start tag; nothing else closes a tag.
from html.parser import HTMLParser
from .element import KEEP_SPACE, STRING_KINDS, VOID, CData, Comment, Declaration, Doctype, NavigableString, ProcessingInstruction, Tag, TemplateString

class TreeBuilder(HTMLParser):
    def __init__(self, root):
        super().__init__()
        self.open, self.names, self.waiting = [root], [root.name], ''
    def _add(self, element):
        self.open[-1]._adopt(len(self.open[-1].contents), element)
    def _end_text(self):
        text, self.waiting = self.waiting, ''
        if text:
            self._add(STRING_KINDS.get(self.names[-1], TemplateString if 'template' in self.names else NavigableString)(self._squeezed(text)))
    def _squeezed(self, text):
        if text.strip(' \n\t\f\r') or any(name in self.names for name in KEEP_SPACE):
            return text
        return '\n' if '\n' in text else ' '
    def _add_after_text(self, element):
        self._end_text()
        self._add(element)
    def handle_data(self, data):
        self.waiting += data
    def handle_starttag(self, name, attrs):
        tag = Tag(name=name, attrs={key: value or '' for key, value in attrs})._split_word_lists()
        tag.sourceline, tag.sourcepos = self.getpos()
        self._add_after_text(tag)
        if name not in VOID:
            self.open.append(tag)
            self.names.append(name)
    def handle_endtag(self, name):
        self._end_text()
        if name in self.names:
            while self.names.pop() != name:
                pass
            del self.open[len(self.names):]
    def handle_comment(self, data):
        self._add_after_text(Comment(self._squeezed(data)))
    def handle_decl(self, decl):
        self._add_after_text(Doctype(decl[len('DOCTYPE '):]))
    def handle_pi(self, data):
        self._add_after_text(ProcessingInstruction(data))
    def unknown_decl(self, data):
        self._add_after_text(CData(data[len('CDATA['):]) if data.upper().startswith('CDATA[') else Declaration(data))
    def close(self):
        super().close()
        self._end_text()
