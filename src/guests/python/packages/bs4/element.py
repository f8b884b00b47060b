# The tree of a page: tags and strings, the ways from one to the next, and how they are changed and written.
import re
import warnings
from .filter import ResultSet, SoupStrainer
from .formatter import formatter_for

VOID = frozenset('area base br col embed hr img input keygen link menuitem meta param source track wbr basefont bgsound command frame image isindex nextid spacer'.split())
KEEP_SPACE = ('pre', 'textarea')
_WORD_LISTS = {'class': None, 'accesskey': None, 'dropzone': None, 'rel': ('a', 'link', 'area'), 'rev': ('a', 'link'), 'headers': ('td', 'th'), 'accept-charset': ('form',), 'sandbox': ('iframe',)}

def _search(elements, name, attrs, string, limit, more):
    strainer = name if isinstance(name, SoupStrainer) else SoupStrainer(name, attrs, string, **more)
    found = ResultSet(strainer)
    for element in elements:
        if strainer.match(element):
            found.append(element)
            if len(found) == limit:
                break
    return found

def _finders(way):
    """The methods that find the first and all of the elements along a way."""
    def first(self, name=None, attrs=None, string=None, **more):
        return next(iter(_search(getattr(self, way), name, attrs, string, 1, more)), None)
    def every(self, name=None, attrs=None, string=None, limit=None, **more):
        return _search(getattr(self, way), name, attrs, string, limit, more)
    return first, every

def _chain(link):
    def walk(self):
        element = getattr(self, link)
        while element is not None:
            following = getattr(element, link)
            yield element
            element = following
    return property(walk)

def _element(given):
    return given if isinstance(given, PageElement) else NavigableString(given)

class PageElement:
    name = parent = next_sibling = previous_sibling = None
    decomposed = False
    @property
    def next_element(self):
        if self.name is not None and self.contents:
            return self.contents[0]
        element = self
        while element is not None and element.next_sibling is None:
            element = element.parent
        return None if element is None else element.next_sibling
    @property
    def previous_element(self):
        element = self.previous_sibling
        if element is None:
            return None if self.parent is None or self.parent.hidden else self.parent
        while element.name is not None and element.contents:
            element = element.contents[-1]
        return element
    next, previous = next_element, previous_element
    nextSibling, previousSibling = property(lambda self: self.next_sibling), property(lambda self: self.previous_sibling)
    parents, next_elements, previous_elements = _chain('parent'), _chain('next_element'), _chain('previous_element')
    next_siblings, previous_siblings = _chain('next_sibling'), _chain('previous_sibling')
    find_parent, find_parents = findParent, findParents = _finders('parents')
    find_next, find_all_next = findNext, findAllNext = _finders('next_elements')
    find_previous, find_all_previous = findPrevious, findAllPrevious = _finders('previous_elements')
    find_next_sibling, find_next_siblings = findNextSibling, findNextSiblings = _finders('next_siblings')
    find_previous_sibling, find_previous_siblings = findPreviousSibling, findPreviousSiblings = _finders('previous_siblings')
    @property
    def stripped_strings(self):
        return (text.strip() for text in self.strings if text.strip())
    def get_text(self, separator='', strip=False):
        return separator.join(self.stripped_strings if strip else self.strings)
    getText, text = get_text, property(get_text)

    def extract(self):
        if self.parent is not None:
            del self.parent.contents[self.parent.index(self)]
            _link(self.previous_sibling, self.next_sibling)
        self.parent = self.next_sibling = self.previous_sibling = None
        return self
    def decompose(self):
        self.extract().decomposed = True
    def _insert_beside(self, elements, offset, word):
        if self.parent is None:
            raise ValueError("Element has no parent, so '%s' has no meaning." % word)
        elements = [_element(each).extract() for each in elements]
        return self.parent.insert(self.parent.index(self) + offset, *elements)
    def insert_before(self, *elements):
        return self._insert_beside(elements, 0, 'before')
    def insert_after(self, *elements):
        return self._insert_beside(elements, 1, 'after')
    def replace_with(self, *elements):
        if self.parent is None:
            raise ValueError('Cannot replace one element with another when the element to be replaced is not part of a tree.')
        if len(elements) == 1 and elements[0] is self:
            return self
        self.insert_after(*elements)
        return self.extract()
    replaceWith = replace_with
    def wrap(self, wrap_inside):
        wrap_inside.append(self.replace_with(wrap_inside))
        return wrap_inside
    def __deepcopy__(self, memo):
        return self.__copy__()

def _link(before, after):
    if before is not None:
        before.next_sibling = after
    if after is not None:
        after.previous_sibling = before

class NavigableString(str, PageElement):
    PREFIX = SUFFIX = ''
    string = property(lambda self: self)
    @property
    def strings(self):
        return iter([self] if type(self) in (NavigableString, CData) else [])
    def output_ready(self, formatter='minimal'):
        is_raw = self.PREFIX or self.parent is not None and self.parent.name in ('script', 'style')
        return self.PREFIX + (self if is_raw else formatter_for(formatter).substitute(self)) + self.SUFFIX
    def __getitem__(self, key):
        if isinstance(key, str):
            raise TypeError("string indices must be integers, not 'str'. Are you treating a NavigableString like a Tag?")
        return str(self)[key]
    def __copy__(self):
        return type(self)(self)

class Comment(NavigableString):
    PREFIX, SUFFIX = '<!--', '-->'
class CData(NavigableString):
    PREFIX, SUFFIX = '<![CDATA[', ']]>'
class ProcessingInstruction(NavigableString):
    PREFIX, SUFFIX = '<?', '>'
class Declaration(NavigableString):
    PREFIX, SUFFIX = '<?', '?>'
class Doctype(NavigableString):
    PREFIX, SUFFIX = '<!DOCTYPE ', '>\n'
class Script(NavigableString):
    pass
class Stylesheet(NavigableString):
    pass
class TemplateString(NavigableString):
    pass
STRING_KINDS = {'script': Script, 'style': Stylesheet, 'template': TemplateString}

def _as_written(key, value):
    """What a meta tag says of the encoding has to be true of what is written."""
    return 'utf-8' if key == 'charset' else re.sub(r'(?<=charset=)[^;]*', 'utf-8', str(value)) if key == 'content' else value

class AttributeValueList(list):
    pass

class Tag(PageElement):
    hidden, sourceline, sourcepos = False, None, None
    def __init__(self, parser=None, builder=None, name=None, namespace=None, prefix=None, attrs=None):
        self.name, self.attrs, self.contents = name, dict(attrs or {}), []
    def _split_word_lists(self):
        for key, value in self.attrs.items():
            if key in _WORD_LISTS and isinstance(value, str) and self.name in (_WORD_LISTS[key] or (self.name,)):
                self.attrs[key] = AttributeValueList(value.split())
        return self
    def get(self, key, default=None):
        return self.attrs.get(key, default)
    def get_attribute_list(self, key, default=None):
        value = self.get(key, default)
        return [] if value is None else value if isinstance(value, list) else [value]
    def has_attr(self, key):
        return key in self.attrs
    def __getitem__(self, key):
        return self.attrs[key]
    def __setitem__(self, key, value):
        self.attrs[key] = value
    def __delitem__(self, key):
        self.attrs.pop(key, None)
    def __iter__(self):
        return iter(self.contents)
    def __len__(self):
        return len(self.contents)
    def __contains__(self, element):
        return element in self.contents
    def __bool__(self):
        return True
    def __eq__(self, other):
        return self is other or isinstance(other, Tag) and (self.name, self.attrs, self.contents) == (other.name, other.attrs, other.contents)
    def __hash__(self):
        return hash(str(self))
    def __getattr__(self, name):
        if name.startswith('__') or name == 'contents':
            raise AttributeError("'%s' object has no attribute '%s'" % (type(self), name))
        return self.find(name)
    def __copy__(self):
        made = Tag(name=self.name, attrs={key: value[:] if isinstance(value, list) else value for key, value in self.attrs.items()})
        made.hidden = self.hidden
        made.extend([child.__copy__() for child in self.contents])
        return made

    children = property(__iter__)
    is_empty_element = property(lambda self: self.name in VOID and not self.contents)
    @property
    def descendants(self):
        waiting = self.contents[::-1]
        while waiting:
            element = waiting.pop()
            if element.name is not None:
                waiting += element.contents[::-1]
            yield element
    @property
    def strings(self):
        kinds = (STRING_KINDS[self.name],) if self.name in STRING_KINDS else (NavigableString, CData)
        return (element for element in self.descendants if type(element) in kinds)
    @property
    def string(self):
        return self.contents[0].string if len(self.contents) == 1 else None
    @string.setter
    def string(self, text):
        self.clear()
        self.append(text.__copy__() if isinstance(text, NavigableString) else text)
    def find_all(self, name=None, attrs=None, recursive=True, string=None, limit=None, **more):
        return _search(self.descendants if recursive else self.contents, name, attrs, string, limit, more)
    def find(self, name=None, attrs=None, recursive=True, string=None, **more):
        return next(iter(_search(self.descendants if recursive else self.contents, name, attrs, string, 1, more)), None)
    __call__ = findChildren = find_all
    def findAll(self, *args, **more):
        warnings.warn('Call to deprecated method findAll. (Replaced by find_all) -- Deprecated since version 4.0.0.', DeprecationWarning, stacklevel=2)
        return self.find_all(*args, **more)
    findChild = find
    @property
    def css(self):
        from .css import CSS
        return CSS(self)
    def select(self, selector, namespaces=None, limit=0):
        return self.css.select(selector, limit=limit)
    def select_one(self, selector, namespaces=None):
        return self.css.select_one(selector)

    def index(self, element):
        for at, child in enumerate(self.contents):
            if child is element:
                return at
        raise ValueError('Tag.index: element not in tag')
    def _adopt(self, at, child):
        child.parent = self
        _link(self.contents[at - 1] if at else None, child)
        _link(child, self.contents[at] if at < len(self.contents) else None)
        self.contents.insert(at, child)
    def insert(self, position, *new_children):
        if any(each is None for each in new_children):
            raise ValueError('Cannot insert None into a tag.')
        if any(each is self for each in new_children):
            raise ValueError('Cannot insert a tag into itself.')
        children = [child for each in new_children for child in (each.contents if isinstance(each, Tag) and each.hidden else [_element(each)])]
        position = min(position, len(self.contents))
        for child in children:
            if child.parent is self and self.index(child) < position:
                position -= 1
            self._adopt(position, child.extract())
            position += 1
        return children
    def append(self, tag):
        return self.insert(len(self.contents), tag)[0]
    def extend(self, tags):
        return self.insert(len(self.contents), *tags)
    def clear(self, decompose=False):
        for child in self.contents[:]:
            child.extract().decomposed = decompose
    def decompose(self):
        super().decompose()
        self.clear(True)
    def unwrap(self):
        return self.replace_with(*self.contents)
    replace_with_children = unwrap
    def smooth(self):
        for child in self.contents[:]:
            before = child.previous_sibling
            if child.name is not None:
                child.smooth()
            elif type(child) is type(before) is NavigableString:
                child.replace_with(before.extract() + child)

    def _opening(self, formatter):
        words = [self.name]
        for key, value in formatter.attributes(self):
            if value is not None:
                if self.name == 'meta':
                    value = _as_written(key, value)
                text = formatter.substitute(' '.join(value) if isinstance(value, (list, tuple)) else str(value))
                key += "='%s'" % text if '"' in text and "'" not in text else '="%s"' % text.replace('"', '&quot;')
            words.append(key)
        return '<%s%s>' % (' '.join(words), formatter.void_element_close_prefix if self.is_empty_element else '')
    def _written(self, elements, level, formatter):
        # Without recursion, for pages that never close their tags are deep. What waits is an element or an end tag.
        formatter, parts, waiting = formatter_for(formatter), [], [(each, level) for each in reversed(elements)]
        while waiting:
            element, level = waiting.pop()
            if type(element) is str:
                text = element
            elif element.name is None:
                text = element.output_ready(formatter)
            elif level is not None and element.name in KEEP_SPACE:
                text = element.decode(formatter=formatter)
            else:
                text = element._opening(formatter)
                if not element.is_empty_element:
                    waiting.append(('</%s>' % element.name, level))
                    waiting += [(child, None if level is None else level + 1) for child in reversed(element.contents)]
            if level is None:
                parts.append(text)
            elif text.strip():
                parts.append(formatter.indent * level + text.strip() + '\n')
        return ''.join(parts)
    def decode(self, indent_level=None, eventual_encoding='utf-8', formatter='minimal'):
        return self._written(self.contents if self.hidden else [self], indent_level, formatter)
    def decode_contents(self, indent_level=None, eventual_encoding='utf-8', formatter='minimal'):
        return self._written(self.contents, indent_level, formatter)
    def encode(self, encoding='utf-8', indent_level=None, formatter='minimal', errors='xmlcharrefreplace'):
        return self.decode(indent_level, encoding, formatter).encode(encoding, errors)
    def encode_contents(self, indent_level=None, encoding='utf-8', formatter='minimal'):
        return self.decode_contents(indent_level, encoding, formatter).encode(encoding)
    def prettify(self, encoding=None, formatter='minimal'):
        return self.decode(0, formatter=formatter) if encoding is None else self.encode(encoding, 0, formatter)
    def __repr__(self):
        return self.decode()
    __str__ = __repr__
