# Several extensions at once. Abbreviations and Markdown within HTML are refused where a text has them.
import re
from . import Extension

def _refuse_abbreviations(text):
    if re.search(r'(?m)^\*\[.+\] ?:', text):
        raise NotImplementedError('not simulated: Markdown abbreviations')
    return text

class ExtraExtension(Extension):
    def extendMarkdown(self, md):
        md.registerExtensions(['fenced_code', 'footnotes', 'attr_list', 'def_list', 'tables'], {})
        md._text_steps.append(_refuse_abbreviations)
        md._has_markdown_in_html = True

makeExtension = ExtraExtension
