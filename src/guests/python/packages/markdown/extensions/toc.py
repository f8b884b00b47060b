# Ids for headings, and the table of contents.
import html
import re
import unicodedata
from . import Extension

def slugify_unicode(value, separator):
    return re.sub(r'[\s%s]+' % re.escape(separator), separator, re.sub(r'[^\w\s-]', '', value).strip().lower())

def slugify(value, separator):
    return slugify_unicode(unicodedata.normalize('NFKD', value).encode('ascii', 'ignore').decode(), separator)

def _listed(entries):
    items = ''.join('<li><a href="#%s">%s</a>%s</li>\n' % (each['id'], each['name'], _listed(each['children']) if each['children'] else '') for each in entries)
    return '<ul>%s</ul>\n' % (items and '\n' + items)

class TocExtension(Extension):
    defaults = {'marker': '[TOC]', 'title': '', 'toc_class': 'toc', 'anchorlink': False, 'permalink': False, 'baselevel': 1, 'slugify': slugify, 'separator': '-', 'toc_depth': 6}
    def extendMarkdown(self, md):
        md.toc, md.toc_tokens = '', []
        md._late_steps.append(lambda root: self._contents(md, root))
    def _entry(self, block, used):
        options = self.options
        level, name = min(int(block.tag[1]) + int(options['baselevel']) - 1, 6), re.sub('<[^>]*>', '', block.text)
        if 'id' not in block.attrs:
            slug = made = options['slugify'](html.unescape(name), options['separator'])
            count = 0
            while not made or made in used:
                count += 1
                made = '%s_%d' % (slug, count)
            block.attrs['id'] = made
            used.add(made)
        entry = {'level': level, 'id': block.attrs['id'], 'name': name, 'html': block.text, 'data-toc-label': '', 'children': []}
        block.tag = 'h%d' % level
        if options['anchorlink']:
            block.text = '<a class="toclink" href="#%s">%s</a>' % (entry['id'], block.text)
        if options['permalink']:
            block.text += '<a class="headerlink" href="#%s" title="Permanent link">%s</a>' % (entry['id'], '&para;' if options['permalink'] is True else options['permalink'])
        return entry
    def _contents(self, md, root):
        options, blocks = self.options, list(root.walk())
        top, _, bottom = str(options['toc_depth']).rpartition('-')
        used, md.toc_tokens = {block.attrs.get('id') for block in blocks}, []
        for entry in [self._entry(block, used) for block in blocks if re.fullmatch(r'h\d', block.tag or '')]:
            if int(top or 1) <= entry['level'] <= int(bottom):
                siblings = md.toc_tokens
                while siblings and siblings[-1]['level'] < entry['level']:
                    siblings = siblings[-1]['children']
                siblings.append(entry)
        title = '<span class="toctitle">%s</span>' % options['title'] if options['title'] else '\n'
        md.toc = '<div class="%s">%s%s</div>\n' % (options['toc_class'], title, _listed(md.toc_tokens))
        for block in blocks:
            if block.tag == 'p' and block.text.strip() == options['marker']:
                block.tag, block.text = 'raw', md.toc.rstrip()

makeExtension = TocExtension
