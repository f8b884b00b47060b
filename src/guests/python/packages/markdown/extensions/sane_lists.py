# Lists with numbers and with bullets do not mix, and numbers start where they say.
from . import Extension

class SaneListExtension(Extension):
    def extendMarkdown(self, md):
        md._has_sane_lists = True

makeExtension = SaneListExtension
