# What `find` and its kin look for: names, attributes and texts, each as a string, a list, a pattern, a function or True.
def _fits(wish, value):
    if isinstance(wish, str):
        return wish == value
    if wish is None or isinstance(wish, bool):
        return (value is not None) == bool(wish)
    if hasattr(wish, 'search'):
        return value is not None and wish.search(value) is not None
    if callable(wish):
        return bool(wish(value))
    if isinstance(wish, bytes):
        return wish.decode() == value
    return any(_fits(each, value) for each in wish) if hasattr(wish, '__iter__') else str(wish) == value

def _fits_attribute(wish, value):
    if isinstance(value, list):
        return any(_fits(wish, word) for word in value) or len(value) != 1 and _fits(wish, ' '.join(value))
    return _fits(wish, value if value is None else str(value))

class SoupStrainer:
    def __init__(self, name=None, attrs=None, string=None, **more):
        if string is None and 'text' in more:
            import warnings
            string = more.pop('text')
            warnings.warn("The 'text' argument to find()-type methods is deprecated. Use 'string' instead.", DeprecationWarning, stacklevel=4)
        self.name, self.string = name, string
        self.attrs = dict(attrs) if isinstance(attrs, dict) else {} if attrs is None else {'class': attrs}
        self.attrs.update({'class' if key == 'class_' else key: wish for key, wish in more.items()})
    def match(self, element):
        if self.name is None and not self.attrs and self.string is not None:
            return element.name is None and _fits(self.string, element)
        if element.name is None:
            return False
        if self.name is not None and not (self.name(element) if callable(self.name) else _fits(self.name, element.name)):
            return False
        for key, wish in self.attrs.items():
            if not _fits_attribute(wish, element.attrs.get(key)):
                return False
        return self.string is None or element.string is not None and _fits(self.string, element.string)

class ResultSet(list):
    __module__ = 'bs4.element'
    def __init__(self, source, result=()):
        super().__init__(result)
        self.source = source
    def __getattr__(self, key):
        raise AttributeError('ResultSet object has no attribute "%s". You\'re probably treating a list of elements like a single element. Did you call find_all() when you meant to call find()?' % key)
