# SimpleTemplate: text with `{{values}}`, lines of Python behind `%`, and blocks of it in `<% %>`.
import functools
import os
import re
from ._messages import HTTPError

TEMPLATE_PATH = ['./', './views/']
_PIECE = re.compile(r'^[ \t]*<%(?P<block>[\s\S]*?)%>[ \t]*\n?|^[ \t]*%(?P<line>.*)\n?|(?P<text>.+\n?|\n)', re.M)

def html_escape(text):
    return text.replace('&', '&amp;').replace('<', '&lt;').replace('>', '&gt;').replace('"', '&quot;').replace("'", '&#039;')

def _statements(source):
    for piece in _PIECE.finditer(source):
        if piece['text'] is None:
            yield from (line.strip() for line in (piece['block'] or piece['line'] or '').split('\n'))
            continue
        text = re.sub(r'^(\s*)\\(?=%|<%)', r'\1', piece['text']).removesuffix('\\\\\n')
        for at, part in enumerate(re.split(r'\{\{(.*?\}*)\}\}', text)):
            yield '_put(%r)' % part if at % 2 == 0 else '_put(_text(%s))' % part[1:] if part.startswith('!') else '_put(_escape(_text(%s)))' % part

def _program(source):
    lines, depth = [], 0
    for statement in _statements(source):
        is_end, goes_on = re.fullmatch(r'end\s*(#.*)?', statement), re.match(r'(elif|else|except|finally)\b.*:\s*(#.*)?$', statement)
        depth -= bool(is_end or goes_on)
        if not is_end:
            lines.append(' ' * depth + statement)
        if goes_on or re.match(r'(if|for|while|with|try|def|class)\b.*:\s*(#.*)?$', statement):
            depth += 1
            lines.append(' ' * depth + 'pass')
    return '\n'.join(lines)

def _text(value):
    return '' if value is None else value.decode() if isinstance(value, bytes) else str(value)

class SimpleTemplate:
    defaults = {}
    def __init__(self, source=None, name=None, lookup=None):
        self.lookup = TEMPLATE_PATH if lookup is None else lookup
        if source is None:
            paths = (os.path.join(folder, name + ending) for folder in self.lookup for ending in ('', '.tpl', '.html', '.thtml', '.stpl'))
            path = next(filter(os.path.isfile, paths), None)
            if path is None:
                raise HTTPError(500, 'Template %r not found.' % name)
            with open(path, encoding='utf-8') as file:
                source = file.read()
        self.code = _program(source)
    def render(self, *mappings, **given):
        names, parts, outer = dict(self.defaults), [], []
        for each in (*mappings, given):
            names.update(each)
        other = lambda name, more: SimpleTemplate(None, name, self.lookup).render(names, more)
        names.update(_put=parts.append, _text=_text, _escape=html_escape, get=names.get, setdefault=names.setdefault, defined=lambda name: name in names,
                     include=lambda name, /, **more: parts.append(other(name, more)), rebase=lambda name, /, **more: outer.append((name, more)))
        exec(self.code, names)
        return other(outer[0][0], {**outer[0][1], 'base': ''.join(parts)}) if outer else ''.join(parts)
BaseTemplate = SimpleTemplate

def template(text, /, *mappings, template_lookup=None, **given):
    is_source = re.search(r'[\n{%$]', text)
    return SimpleTemplate(text if is_source else None, text, template_lookup).render(*mappings, **given)

def view(tpl_name, **defaults):
    def decorate(function):
        @functools.wraps(function)
        def wrapper(*args, **named):
            result = function(*args, **named)
            return template(tpl_name, defaults, result or {}) if result is None or isinstance(result, dict) else result
        return wrapper
    return decorate
