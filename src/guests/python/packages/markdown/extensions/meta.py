# Lines of `key: value` at the top of a text, which go to `Meta`.
import re
from . import Extension

class MetaExtension(Extension):
    def extendMarkdown(self, md):
        def take(text):
            md.Meta, lines, key = {}, re.sub(r'^---.*\n', '', text).split('\n'), None
            while lines:
                found = re.match(r' {0,3}([-\w]+):(.*)', lines[0])
                if found:
                    key = found[1].lower()
                elif not key or not lines[0].startswith('    '):
                    return '\n'.join(lines[1:] if lines[0].startswith(('---', '...')) else lines)
                md.Meta.setdefault(key, []).append((found[2] if found else lines[0]).strip())
                del lines[0]
            return ''
        md.Meta = {}
        md._text_steps.insert(0, take)

makeExtension = MetaExtension
