# Django's language of templates: text, {{ values }}, {% tags %}.
import datetime
import re
from ..utils.html import conditional_escape
from ..utils.safestring import SafeString, mark_safe
class TemplateSyntaxError(Exception):
    pass
class TemplateDoesNotExist(Exception):
    pass
class Context(dict):
    def __init__(self, values=None, **more):
        dict.__init__(self, values or {}, **more)
        self.setdefault('True', True)
        self.setdefault('False', False)
        self.setdefault('None', None)
class Library:
    def __init__(self):
        self.filters, self.tags = {}, {}
    def filter(self, name=None, f=None, **options):
        if callable(name):
            self.filters[name.__name__] = name
            return name
        def decorator(f):
            self.filters[name or f.__name__] = f
            return f
        return decorator(f) if f else decorator
    def simple_tag(self, f=None, takes_context=None, name=None):
        def decorator(f):
            self.tags[name or f.__name__] = (f, takes_context)
            return f
        return decorator(f) if f else decorator
    def inclusion_tag(self, *args, **kwargs):
        raise NotImplementedError('not simulated: inclusion tags in templates')
_MARK = re.compile(r'(\{%.*?%\}|\{\{.*?\}\}|\{#.*?#\})', re.S)
_WORDS = re.compile(r'(?:[^\s"\']*(?:"[^"]*"|\'[^\']*\'))+\S*|\S+')
_MISSING = object()

def _lookup(value, path):
    for part in path:
        try:
            value = value[part]
        except (KeyError, TypeError, AttributeError, IndexError, ValueError):
            try:
                value = getattr(value, part)
            except (AttributeError, TypeError):
                try:
                    value = value[int(part)]
                except (ValueError, KeyError, TypeError, IndexError):
                    return _MISSING
        if callable(value) and not getattr(value, 'do_not_call_in_templates', False):
            value = value()
    return value
class _Value:
    """A variable or a constant, and its filters."""
    def __init__(self, text, filters):
        parts = re.findall(r'(?:"[^"]*"|\'[^\']*\'|[^|"\'])+', text.strip())
        self.base, self.filters = parts[0].strip() if parts else '', []
        for part in parts[1:]:
            name, mark, argument = part.strip().partition(':')
            if name not in filters:
                raise TemplateSyntaxError("Invalid filter: '%s'" % name)
            self.filters.append((filters[name], _Value(argument, filters) if mark else None))
    def _first(self, context):
        text = self.base
        if text[:1] in ('"', "'"):
            return mark_safe(text[1:-1])
        if text.startswith('_('):
            return text[3:-2]
        try:
            return int(text)
        except ValueError:
            pass
        try:
            return float(text)
        except ValueError:
            return _lookup(context, text.split('.'))
    def of(self, context, missing=''):
        value = self._first(context)
        if value is _MISSING:
            value = missing
        for f, argument in self.filters:
            value = f(value, argument.of(context)) if argument else f(value)
        return value
def shown(value, context):
    if isinstance(value, (datetime.datetime, datetime.date)):
        from .filters import date
        value = date(value, 'N j, Y, P' if isinstance(value, datetime.datetime) else 'N j, Y')
    return str(conditional_escape(value)) if context.get('_escapes', True) else str(value)
class Template:
    def __init__(self, template_string, origin=None, name=None, engine=None):
        from .filters import register
        self.filters, self.tags, self.blocks, self.parent = dict(register.filters), dict(register.tags), {}, None
        self._pieces, self._at = _MARK.split(template_string), 0
        self.nodes, _ = self._parse(())
    def _parse(self, ends):
        """Up to one of the tags that end a part; that tag's words come with it."""
        from .tags import TAGS
        nodes = []
        while self._at < len(self._pieces):
            piece = self._pieces[self._at]
            self._at += 1
            if piece.startswith('{{') and piece.endswith('}}'):
                value = _Value(piece[2:-2], self.filters)
                nodes.append(lambda context, value=value: shown(value.of(context), context))
            elif piece.startswith('{%') and piece.endswith('%}'):
                words = _WORDS.findall(piece[2:-2].strip())
                if words[0] in ends:
                    return nodes, words
                if words[0] in self.tags:
                    nodes.append(self._own(words))
                elif words[0] in TAGS:
                    node = TAGS[words[0]](self, words)
                    if node:
                        nodes.append(node)
                else:
                    raise TemplateSyntaxError("Invalid block tag on line %d: '%s'. Did you forget to register or load this tag?" % (''.join(self._pieces[:self._at - 1]).count('\n') + 1, words[0]))
            elif piece and not piece.startswith('{#'):
                nodes.append(lambda context, piece=piece: piece)
        if ends:
            raise TemplateSyntaxError("Unclosed tag. Looking for one of: %s." % ', '.join(ends))
        return nodes, []
    def _own(self, words):
        f, takes = self.tags[words[0]]
        target = words[-1] if len(words) > 2 and words[-2] == 'as' else None
        given = words[1:-2] if target else words[1:]
        pos = [_Value(word, self.filters) for word in given if not re.match(r'\w+=', word)]
        named = {word.partition('=')[0]: _Value(word.partition('=')[2], self.filters) for word in given if re.match(r'\w+=', word)}
        def render(context):
            made = f(*([context] if takes else []), *[each.of(context) for each in pos], **{name: each.of(context) for name, each in named.items()})
            if target:
                context[target] = made
                return ''
            return shown(made, context)
        return render
    def value(self, text):
        return _Value(text, self.filters)
    def render(self, context=None, request=None):
        context = context if isinstance(context, Context) else Context(context)
        if self.parent:
            from .loader import get_template
            parent = get_template(self.parent.of(context))
            context.setdefault('_blocks', {})
            for name, nodes in self.blocks.items():
                context['_blocks'].setdefault(name, []).append(nodes)
            return parent.render(context)
        return SafeString(draw(self.nodes, context))
def draw(nodes, context):
    return ''.join([node(context) for node in nodes])
