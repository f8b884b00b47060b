# Code marked for a highlighter in the browser, as it is without Pygments. Pygments itself is not simulated.
import os
import re
import sys
from . import Extension
from .fenced_code import code_block

class CodeHiliteExtension(Extension):
    defaults = {'css_class': 'codehilite', 'use_pygments': True, 'guess_lang': True, 'linenums': None, 'pygments_style': 'default', 'noclasses': False}
    def extendMarkdown(self, md):
        if self.options['linenums'] or self.options['use_pygments'] and any(os.path.isdir(folder + '/pygments') for folder in sys.path):
            raise NotImplementedError('not simulated: highlighting by Pygments')
        md._fenced_class = self.options['use_pygments'] and self.options['css_class']
        def mark(root):
            for block in root.walk():
                if block.tag == 'pre':
                    language, code = re.match(r'(?s)(?::::([-\w#.+]*)\n)?(.*)', block.text).groups()
                    block.tag, block.text = 'p', md._inline.keep(code_block(code.strip('\n') + '\n', language, self.options['css_class']) + '\n')
        md._tree_steps.append(mark)

makeExtension = CodeHiliteExtension
