# The converter: puts blocks of HTML aside, reads the rest, and writes the tree.
import re
import sys
from .blocks import Block, BlockReader
from .extensions import build_extension
from .inline import MARK, Inline, attributes, escape

_BLOCK_TAGS = ('address|article|aside|blockquote|body|canvas|center|dd|details|div|dl|dt|fieldset|figcaption|figure|footer|form|h[1-6]|header|hr|html|'
               'iframe|li|main|math|menu|nav|noscript|object|ol|option|p|pre|script|section|style|summary|table|tbody|td|textarea|tfoot|th|thead|tr|ul|video')
_HTML_START = re.compile(r'^ {0,3}(<!--.*?-->|<!doctype[^>]*>|<(%s)(?=[\s/>])[^>]*>)' % _BLOCK_TAGS, re.M | re.I | re.S)

class Markdown:
    def __init__(self, extensions=(), extension_configs=None, output_format='xhtml', tab_length=4, **ignored):
        self.tab_length, self.output_format = tab_length, output_format
        self._void_end = ' />' if output_format.lower().startswith('x') else '>'
        self.ESCAPED_CHARS = list('\\`*_{}[]()>#+-.!')
        # What extensions change. Steps take the whole text, a paragraph's text, the tree, and the tree once its texts are HTML.
        self._text_steps, self._early_steps, self._tree_steps, self._late_steps = [], [], [], []
        self._breaks_lines = self._has_sane_lists = self._has_markdown_in_html = self._read_attributes = False
        self._blocks = BlockReader(self)
        self.reset().registerExtensions(extensions, extension_configs or {})
    def __getattr__(self, name):
        if name in ('preprocessors', 'parser', 'inlinePatterns', 'treeprocessors', 'postprocessors', 'htmlStash', 'registerExtension'):
            raise NotImplementedError("not simulated: third-party Markdown extensions")
        raise AttributeError("'Markdown' object has no attribute %r" % name)
    def registerExtensions(self, extensions, configs):
        for each in extensions:
            (build_extension(each, configs.get(each, {})) if isinstance(each, str) else each).extendMarkdown(self)
        return self
    def reset(self):
        self.references, self._inline = {}, Inline(self)
        return self
    def convert(self, source):
        if not source.strip():
            return ''
        text = re.sub('[\x02\x03]', '', re.sub('\r\n?', '\n', str(source))).expandtabs(self.tab_length)
        text = re.sub(r'(?m)^ +$', '', text) + '\n\n'
        for step in self._text_steps:
            text = step(text)
        root = Block('div')
        self._blocks.read(root, self._without_html(text))
        for step in self._tree_steps:
            step(root)
        for block in root.walk():
            if block.tag == 'p' and MARK.fullmatch(block.text):
                block.tag = 'raw'
            block.text = escape(block.text.rstrip()) if block.tag == 'pre' else block.text and self._inline.html(block.text)
        for step in self._late_steps:
            step(root)
        return ''.join(map(self._written, root.children)).strip()
    def convertFile(self, input=None, output=None, encoding=None):
        if isinstance(input, str):
            with open(input, encoding=encoding or 'utf-8') as file:
                text = file.read()
        else:
            text = (input or sys.stdin).read()
        html = self.convert((text.decode(encoding or 'utf-8') if isinstance(text, bytes) else text).lstrip('\ufeff'))
        if isinstance(output, str):
            with open(output, 'w', encoding=encoding or 'utf-8') as file:
                file.write(html)
        elif output:
            output.write(html.encode(encoding or 'utf-8'))
        else:
            sys.stdout.write(html)
        return self

    def _without_html(self, text):
        done = ''
        while found := '<' in text and _HTML_START.search(text):
            end, name = found.end(), found[2]
            if name and self._has_markdown_in_html and re.search(r'\smarkdown\b', found[1]):
                raise NotImplementedError('not simulated: Markdown within HTML')
            if name and name.lower() != 'hr' and not found[1].endswith('/>'):
                depth, end = 1, len(text.rstrip('\n'))
                for tag in re.compile(r'<(/?)%s(?=[\s>])[^>]*>' % name, re.I).finditer(text, found.end()):
                    depth += -1 if tag[1] else 1
                    if depth == 0:
                        end = tag.end()
                        break
            html = text[found.start(1):end] + ('\n' if text.startswith('\n\n', end) else '')
            done += text[:found.start()] + '\n\n' + self._inline.keep(html) + '\n\n'
            text = text[end:]
        return done + text
    def _written(self, block):
        tag = block.tag
        if tag is None or tag == 'raw':
            return block.text + ('\n' if tag else '')
        if tag == 'pre':
            return '<pre><code>%s\n</code></pre>\n' % block.text
        if tag == 'hr':
            return '<hr%s\n' % self._void_end
        is_nest = block.children and block.children[0].tag is not None or tag == 'blockquote'
        inner = ''.join(self._written(child).rstrip('\n') if child.tag and following and following.tag is None else self._written(child)
                        for child, following in zip(block.children, block.children[1:] + [None]))
        return '<%s%s>%s%s</%s>\n' % (tag, attributes(block.attrs), '\n' if is_nest else block.text, inner, tag)

def markdown(text, **options):
    return Markdown(**options).convert(text)

def markdownFromFile(input=None, output=None, encoding=None, **options):
    Markdown(**options).convertFile(input, output, encoding)
