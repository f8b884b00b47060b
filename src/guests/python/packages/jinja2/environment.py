# Templates: tags become a tree that is walked.
#@ -
import os
import re
from markupsafe import escape, Markup
from _template import evaluate_in
from .exceptions import TemplateNotFound, TemplateSyntaxError
from .filters import FILTERS, Undefined, apply_filter, apply_test, attribute, item, join
from .parser import Reader

PIECES = re.compile(r'''(\{#.*?#\}|\{\{(?:"[^"]*"|'[^']*'|.)*?\}\}|\{%(?:"[^"]*"|'[^']*'|.)*?%\})''', re.S)

def split(source, env):
    """Texts and tags. A dash in a tag takes the blanks beside it away; a plus keeps them from the options."""
    parts = PIECES.split(source[:-1] if source.endswith('\n') and not env.keep_trailing_newline else source)
    raw, starts_line = False, True
    for i in range(1, len(parts), 2):
        part = parts[i]
        word = part[2:-2].strip('+-').strip() if part[1] == '%' else ''
        if raw and word != 'endraw':
            continue
        raw = word == 'raw'
        before, after, is_value = parts[i - 1], parts[i + 1], part[1] == '{'
        if part[2] == '-':
            parts[i - 1] = before.rstrip()
        elif env.lstrip_blocks and part[2] != '+' and not is_value:
            line = before.rfind('\n') + 1
            if (line or starts_line) and not before[line:].strip():
                parts[i - 1] = before[:line]
        starts_line = False
        if part[-3] == '-':
            parts[i + 1] = after.lstrip()
        elif env.trim_blocks and part[-3] != '+' and not is_value and not raw and after.startswith('\n'):
            parts[i + 1], starts_line = after[1:], True
    return parts

def wanted(ends, opener):
    tags = ' or '.join([repr(each) for each in ends])
    return ' Jinja was looking for the following tags: %s. The innermost block that needs to be closed is %r.' % (tags, opener)

class Parser:
    def __init__(self, source, env):
        self.parts, self.at = split(source, env), 0
    def body(self, ends=(), opener=None):
        """Nodes up to one of those tags, which is answered with its rest."""
        nodes = []
        while self.at < len(self.parts):
            part = self.parts[self.at]
            self.at += 1
            if self.at % 2 == 1:
                nodes.append(('text', part))
            elif part.startswith('{{'):
                nodes.append(('value', Reader(part[2:-2].strip('-')).whole()))
            elif part.startswith('{%'):
                word, _, rest = part[2:-2].strip('+-').strip().partition(' ')
                if word in ends:
                    return nodes, word, rest.strip()
                nodes.append(self.tag(word, rest.strip(), ends, opener))
        if ends:
            raise TemplateSyntaxError('Unexpected end of template.' + wanted(ends, opener))
        return nodes, '', ''
    def tag(self, word, rest, ends, opener):
        if word == 'if':
            branches, test = [], rest
            while True:
                body, end, more = self.body(('elif', 'else', 'endif') if test else ('endif',), 'if')
                branches.append((Reader(test).whole() if test else 'True', body))
                if end == 'endif':
                    return 'if', branches
                test = more
        if word == 'for':
            target, _, source = rest.partition(' in ')
            source, _, test = source.partition(' if ') if ' else ' not in source else (source, '', '')
            body, end, _ = self.body(('else', 'endfor'), 'for')
            other = self.body(('endfor',), 'for')[0] if end == 'else' else []
            names = [name.strip() for name in target.strip('() ').split(',')]
            return 'for', names, Reader(source.replace(' recursive', '')).whole(), Reader(test).whole() if test else '', body, other
        if word == 'set':
            name, mark, value = rest.partition('=')
            if not mark:
                return 'capture', name.strip(), self.body(('endset',), 'set')[0]
            return 'set', [each.strip() for each in name.split(',')], Reader(value).whole()
        if word == 'with':
            pairs = [each.partition('=') for each in rest.split(',')] if rest else []
            return 'with', [(name.strip(), Reader(value).whole()) for name, _, value in pairs], self.body(('endwith',), 'with')[0]
        if word in ('block', 'filter', 'autoescape', 'call'):
            if word == 'call':
                raise TemplateSyntaxError('not simulated: the tag call')
            return word, rest.split(' ')[0], self.body(('end' + word,), word)[0]
        if word == 'macro':
            name, _, params = rest.partition('(')
            given = []
            for each in [one for one in params.rstrip(')').split(',') if one.strip()]:
                param, mark, value = each.partition('=')
                given.append((param.strip(), Reader(value).whole() if mark else None))
            return 'macro', name.strip(), given, self.body(('endmacro',), 'macro')[0]
        if word in ('extends', 'include'):
            return word, Reader(rest.replace(' ignore missing', '')).whole(), 'ignore missing' in rest
        if word == 'import':
            path, _, name = rest.partition(' as ')
            return 'import', Reader(path).whole(), name.strip()
        if word == 'from':
            path, _, names = rest.partition(' import ')
            return 'from', Reader(path).whole(), [one.strip().split(' as ') for one in names.split(',')]
        if word == 'raw':
            start = self.at
            while self.at < len(self.parts) and not re.match(r'\{%[-+]?\s*endraw', self.parts[self.at]):
                self.at += 1
            self.at += 1
            return 'text', ''.join(self.parts[start:self.at - 1])
        raise TemplateSyntaxError('Encountered unknown tag %r.' % word + (wanted(ends, opener) if ends else ''))

class Loop:
    def __init__(self, items, at):
        self.index0, self.index, self.length = at, at + 1, len(items)
        self.first, self.last = at == 0, at == len(items) - 1
        self.revindex, self.revindex0 = len(items) - at, len(items) - at - 1
        self.previtem = items[at - 1] if at else Undefined('there is no previous item')
        self.nextitem = items[at + 1] if not self.last else Undefined('there is no next item')
    def cycle(self, *values):
        return values[self.index0 % len(values)]

class Macros:
    pass

class Walk:
    """One rendering: its environment, whether to escape, and the blocks of all that was extended."""
    def __init__(self, env, name):
        self.env, self.auto, self.blocks = env, env.autoescape(name) if callable(env.autoescape) else env.autoescape, {}
    def value(self, code, names):
        def name(word):
            # An imported file sees no other names than these of the environment.
            known = names if word in names else self.env.globals
            return known[word] if word in known else self.env.undefined(word)
        helpers = {'_name': name, '_attr': attribute, '_item': item, '_join': join, '_filter': apply_filter, '_test': apply_test}
        found = evaluate_in(code, helpers)
        return self.env.undefined(found._name) if type(found) is Undefined else found
    def template(self, code, names):
        return Parser(self.env.read(self.value(code, names)), self.env).body()[0]
    def whole(self, nodes, names):
        for node in nodes:
            if node[0] == 'block':
                self.blocks.setdefault(node[1], []).append(node[2])
        for node in nodes:
            if node[0] == 'extends':
                self.run([each for each in nodes if each[0] in ('set', 'macro', 'import', 'from')], names)
                return self.whole(self.template(node[1], names), names)
        return self.run(nodes, names)
    def run(self, nodes, names):
        return ''.join([getattr(self, 'do_' + node[0].replace('if', 'test'))(names, *node[1:]) for node in nodes])
    def do_text(self, names, text):
        return text
    def do_value(self, names, code):
        value = self.value(code, names)
        return str(escape(value) if self.auto else value)
    def do_test(self, names, branches):
        for code, body in branches:
            if self.value(code, names):
                return self.run(body, names)
        return ''
    def assign(self, names, targets, value):
        for name, each in zip(targets, [value] if len(targets) == 1 else value):
            if '.' in name:
                setattr(names[name.partition('.')[0]], name.partition('.')[2], each)
            else:
                names[name] = each
    def do_for(self, names, targets, source, test, body, other):
        items, out = list(self.value(source, names)), []
        if test:
            kept = []
            for each in items:
                inner = dict(names)
                self.assign(inner, targets, each)
                if self.value(test, inner):
                    kept.append(each)
            items = kept
        for at, each in enumerate(items):
            inner = dict(names)
            self.assign(inner, targets, each)
            inner['loop'] = Loop(items, at)
            out.append(self.run(body, inner))
        return ''.join(out) if items else self.run(other, names)
    def do_set(self, names, targets, code):
        self.assign(names, targets, self.value(code, names))
        return ''
    def do_capture(self, names, name, body):
        names[name] = Markup(self.run(body, names))
        return ''
    def do_with(self, names, pairs, body):
        inner = dict(names)
        for name, code in pairs:
            inner[name] = self.value(code, names)
        return self.run(body, inner)
    def do_filter(self, names, name, body):
        return str(apply_filter(name, self.run(body, names)))
    def do_autoescape(self, names, value, body):
        before, self.auto = self.auto, value == 'true'
        out = self.run(body, names)
        self.auto = before
        return out
    def do_block(self, names, name, body, depth=0):
        bodies = self.blocks.get(name, [body])
        inner = dict(names)
        inner['super'] = lambda: Markup(self.do_block(names, name, body, depth + 1))
        return self.run(bodies[depth], inner)
    def do_macro(self, names, name, params, body):
        def call(*args, **kw):
            inner = dict(names)
            for at, (param, code) in enumerate(params):
                if at < len(args):
                    inner[param] = args[at]
                elif param in kw:
                    inner[param] = kw[param]
                else:
                    inner[param] = self.value(code, names) if code else Undefined(param)
            return Markup(self.run(body, inner))
        names[name] = call
        return ''
    def do_extends(self, names, code, missing):
        return ''
    def do_include(self, names, code, missing):
        try:
            return self.run(self.template(code, names), dict(names))
        except TemplateNotFound:
            if missing:
                return ''
            raise
    def exported(self, code, names):
        inner = {}
        self.run(self.template(code, names), inner)
        return inner
    def do_import(self, names, code, name):
        made = Macros()
        for key, value in self.exported(code, names).items():
            setattr(made, key, value)
        names[name] = made
        return ''
    def do_from(self, names, code, wanted):
        found = self.exported(code, names)
        for words in wanted:
            names[words[-1].strip()] = found[words[0].strip()]
        return ''

class _Namespace:
    def __init__(self, **kw):
        for name, value in kw.items():
            setattr(self, name, value)

def render(source, context, env, name=None):
    return Walk(env, name).whole(Parser(source, env).body()[0], dict(context))

class Template:
    name = None
    def __init__(self, source, environment=None, **options):
        self.source, self.environment = source, environment or Environment(**options)
    def render(self, *args, **values):
        context = dict(*args)
        context.update(values)
        return render(self.source, context, self.environment, self.name)

class FileSystemLoader:
    def __init__(self, searchpath):
        self.paths = [searchpath] if isinstance(searchpath, (str, os.PathLike)) else list(searchpath)
    def read(self, name):
        for path in self.paths:
            if os.path.isfile(os.path.join(path, name)):
                with open(os.path.join(path, name)) as f:
                    return f.read()
        raise TemplateNotFound(name)

class DictLoader:
    def __init__(self, mapping):
        self.mapping = mapping
    def read(self, name):
        if name not in self.mapping:
            raise TemplateNotFound(name)
        return self.mapping[name]

# They change how fast a template comes, not what it says.
QUIET = ('auto_reload', 'bytecode_cache', 'cache_size', 'optimized')

class Environment:
    def __init__(self, loader=None, autoescape=False, trim_blocks=False, lstrip_blocks=False,
                 keep_trailing_newline=False, undefined=Undefined, **options):
        for name in options:
            if name not in QUIET:
                raise NotImplementedError('not simulated: the option %s of jinja2' % name)
        self.loader, self.autoescape, self.undefined = loader, autoescape, undefined
        self.trim_blocks, self.lstrip_blocks = trim_blocks, lstrip_blocks
        self.keep_trailing_newline = keep_trailing_newline
        self.filters = FILTERS
        self.globals = {'range': range, 'dict': dict, 'namespace': _Namespace}
    def read(self, name):
        return self.loader.read(name)
    def get_template(self, name):
        made = Template(self.read(name), self)
        made.name = name
        return made
    def from_string(self, source):
        return Template(source, self)

def select_autoescape(enabled_extensions=('html', 'htm', 'xml'), disabled_extensions=(), default_for_string=True, default=False):
    def autoescape(name):
        if name is None:
            return default_for_string
        has = lambda endings: name.lower().endswith(tuple(['.' + each.lstrip('.') for each in endings]))
        return has(enabled_extensions) or default and not has(disabled_extensions)
    return autoescape
