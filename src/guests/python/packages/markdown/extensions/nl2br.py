# Every end of a line is a break.
from . import Extension

class Nl2BrExtension(Extension):
    def extendMarkdown(self, md):
        md._breaks_lines = True

makeExtension = Nl2BrExtension
