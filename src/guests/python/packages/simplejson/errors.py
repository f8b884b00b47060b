# The error of a text that is no JSON.
def _place(doc, pos):
    return doc.count('\n', 0, pos) + 1, pos - doc.rfind('\n', 0, pos)

class JSONDecodeError(ValueError):
    def __init__(self, msg, doc, pos, end=None):
        self.msg, self.doc, self.pos, self.end, (self.lineno, self.colno) = msg, doc, pos, end, _place(doc, pos)
        rest = '(char %d)' % pos if end is None else '- line %d column %d (char %d - %d)' % (*_place(doc, end), pos, end)
        super().__init__('%s: line %d column %d %s' % (msg, self.lineno, self.colno, rest))
