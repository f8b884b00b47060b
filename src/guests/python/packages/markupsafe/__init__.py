# Our own markupsafe, for the parts of its interface that courses use.
#@ -
class Markup(str):
    def __html__(self):
        return self
    def __repr__(self):
        return 'Markup(%s)' % str.__repr__(self)
    def __add__(self, other):
        return Markup(str(self) + str(escape(other))) if isinstance(other, str) else NotImplemented
    def __radd__(self, other):
        return escape(other) + self if isinstance(other, str) else NotImplemented
    def __mod__(self, values):
        if isinstance(values, dict):
            return Markup(str(self) % {key: _safe(each) for key, each in values.items()})
        return Markup(str(self) % tuple([_safe(each) for each in (values if isinstance(values, tuple) else (values,))]))
    def format(self, *args, **kw):
        return Markup(str(self).format(*[_safe(each) for each in args], **{key: _safe(each) for key, each in kw.items()}))
    def join(self, parts):
        return Markup(str(self).join([str(escape(each)) for each in parts]))
    def unescape(self):
        import html
        return html.unescape(str(self))
    def striptags(self):
        import re
        return Markup(' '.join(re.sub(r'<!--.*?-->|<[^>]*>', '', str(self)).split())).unescape()

def _safe(value):
    return value if isinstance(value, (int, float)) else str(escape(value))

def escape(value):
    if hasattr(value, '__html__'):
        return Markup(str(value))
    text = str(value)
    for plain, entity in [('&', '&amp;'), ('<', '&lt;'), ('>', '&gt;'), ('"', '&#34;'), ("'", '&#39;')]:
        text = text.replace(plain, entity)
    return Markup(text)
