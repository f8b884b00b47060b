# Our own xml.etree.ElementTree, with the interface of CPython's.
#@ -
import re
import sys

class ParseError(SyntaxError):
    pass

class Element:
    def __init__(self, tag, attrib={}, **extra):
        if not isinstance(attrib, dict):
            raise TypeError('attrib must be dict, not %s' % attrib.__class__.__name__)
        self.tag, self.attrib, self.text, self.tail, self._children = tag, {**attrib, **extra}, None, None, []
    def __repr__(self):
        return '<%s %r at 0x%x>' % (self.__class__.__name__, self.tag, id(self))
    def makeelement(self, tag, attrib):
        return self.__class__(tag, attrib)
    def __copy__(self):
        made = self.makeelement(self.tag, self.attrib)
        made.text, made.tail, made._children = self.text, self.tail, self._children[:]
        return made
    def __len__(self):
        return len(self._children)
    def __bool__(self):
        return len(self._children) != 0
    def __getitem__(self, index):
        return self._children[index]
    def __setitem__(self, index, element):
        self._children[index] = element
    def __delitem__(self, index):
        del self._children[index]
    def __iter__(self):
        return iter(self._children)
    def _check(self, element):
        if not isinstance(element, Element):
            raise TypeError('append() argument must be xml.etree.ElementTree.Element, not %s' % type(element).__name__)
    def append(self, subelement):
        self._check(subelement)
        self._children.append(subelement)
    def extend(self, elements):
        for each in elements:
            self.append(each)
    def insert(self, index, subelement):
        self._check(subelement)
        self._children.insert(index, subelement)
    def remove(self, subelement):
        self._children.remove(subelement)
    def clear(self):
        self.attrib.clear()
        self._children, self.text, self.tail = [], None, None
    def get(self, key, default=None):
        return self.attrib.get(key, default)
    def set(self, key, value):
        self.attrib[key] = value
    def keys(self):
        return self.attrib.keys()
    def items(self):
        return self.attrib.items()
    def iter(self, tag=None):
        tag = None if tag == '*' else tag
        if tag is None or self.tag == tag:
            yield self
        for each in self._children:
            yield from each.iter(tag)
    def itertext(self):
        if not isinstance(self.tag, str) and self.tag is not None:
            return
        if self.text:
            yield self.text
        for each in self._children:
            yield from each.itertext()
            if each.tail:
                yield each.tail
    def find(self, path, namespaces=None):
        return next(self.iterfind(path, namespaces), None)
    def findall(self, path, namespaces=None):
        return list(self.iterfind(path, namespaces))
    def findtext(self, path, default=None, namespaces=None):
        found = self.find(path, namespaces)
        return default if found is None else found.text or ''
    def iterfind(self, path, namespaces=None):
        return iter(_select(self, path, namespaces or {}))

def _named(tag, spaces):
    if ':' in tag and tag[0] != '{':
        prefix, name = tag.split(':', 1)
        if prefix not in spaces:
            raise SyntaxError('prefix %r not found in prefix map' % (prefix,))
        return '{%s}%s' % (spaces[prefix], name)
    return '{%s}%s' % (spaces[''], tag) if spaces.get('') and tag not in ('*', '.', '..') and tag[0] != '{' else tag
def _fits(tag, wanted):
    if wanted in ('*', '{*}*') or tag == wanted:
        return True
    if not isinstance(tag, str):
        return False
    if wanted[:3] == '{*}':
        return tag.rpartition('}')[2] == wanted[3:]
    return wanted[-2:] == '}*' and tag.startswith(wanted[:-1])
def _select(root, path, spaces):
    if path[:1] == '/':
        raise SyntaxError('cannot use absolute path on element')
    if path[-1:] == '/':
        path += '*'
    parents = {}
    for each in root.iter():
        for child in each:
            parents[id(child)] = each
    found, deep = [root], False
    for step in re.findall(r'//|/|(?:\{[^}]*\})?[^/\[\]{}]+|\[(?:[^\]"\']|"[^"]*"|\'[^\']*\')*\]', path):
        if step == '/':
            continue
        if step == '//':
            deep = True
        elif step[0] == '[':
            found = _filter(found, step[1:-1].strip(), spaces, parents)
        elif step == '.':
            pass
        elif step == '..':
            kept = []
            for each in found:
                up = parents.get(id(each))
                if up is not None and not any([up is one for one in kept]):
                    kept.append(up)
            found = kept
        else:
            wanted = _named(step, spaces)
            if deep:
                found = [each for one in found for each in one.iter() if each is not one and _fits(each.tag, wanted)]
            else:
                found = [each for one in found for each in one if _fits(each.tag, wanted)]
            deep = False
    return found
def _filter(found, test, spaces, parents):
    match = re.fullmatch(r"@([^\s=!]+)(?:\s*(!?=)\s*(?:'([^']*)'|\"([^\"]*)\"))?", test)
    if match:
        key, op, value = match[1], match[2], match[3] if match[3] is not None else match[4]
        if op is None:
            return [each for each in found if each.get(key) is not None]
        return [each for each in found if each.get(key) is not None and (each.get(key) == value) == (op == '=')]
    match = re.fullmatch(r"([^\s=!]+)\s*(!?=)\s*(?:'([^']*)'|\"([^\"]*)\")", test)
    if match:
        tag, op, value = _named(match[1], spaces), match[2], match[3] if match[3] is not None else match[4]
        def holds(each):
            if tag == '.':
                return (''.join(each.itertext()) == value) == (op == '=')
            return any([(''.join(one.itertext()) == value) == (op == '=') for one in each.findall(tag)])
        return [each for each in found if holds(each)]
    match = re.fullmatch(r'(-?\d+)|last\(\)(?:\s*-\s*(\d+))?', test)
    if match:
        index = int(match[1]) - 1 if match[1] else -1 - int(match[2] or 0)
        kept = []
        for each in found:
            same = [one for one in parents.get(id(each), ()) if one.tag == each.tag]
            if -len(same) <= index < len(same) and same[index] is each:
                kept.append(each)
        return kept
    if re.fullmatch(r'(?:\{[^}]*\})?[\w:.-]+', test):
        return [each for each in found if each.find(_named(test, spaces)) is not None]
    raise SyntaxError('invalid predicate')

def SubElement(parent, tag, attrib={}, **extra):
    made = parent.makeelement(tag, {**attrib, **extra})
    parent.append(made)
    return made
def Comment(text=None):
    made = Element(Comment)
    made.text = text
    return made
def ProcessingInstruction(target, text=None):
    made = Element(ProcessingInstruction)
    made.text = target + (' ' + text if text else '')
    return made
PI = ProcessingInstruction
def iselement(element):
    return hasattr(element, 'tag')

class QName:
    def __init__(self, text_or_uri, tag=None):
        self.text = '{%s}%s' % (text_or_uri, tag) if tag else text_or_uri
    def __str__(self):
        return self.text
    def __repr__(self):
        return '<%s %r>' % (self.__class__.__name__, self.text)
    def __hash__(self):
        return hash(self.text)
    def __eq__(self, other):
        return self.text == (other.text if isinstance(other, QName) else other)

_namespace_map = {'http://www.w3.org/XML/1998/namespace': 'xml', 'http://www.w3.org/1999/xhtml': 'html', 'http://www.w3.org/1999/02/22-rdf-syntax-ns#': 'rdf', 'http://schemas.xmlsoap.org/wsdl/': 'wsdl', 'http://www.w3.org/2001/XMLSchema': 'xs', 'http://www.w3.org/2001/XMLSchema-instance': 'xsi', 'http://purl.org/dc/elements/1.1/': 'dc'}
def register_namespace(prefix, uri):
    if re.match(r'ns\d+$', prefix):
        raise ValueError('Prefix format reserved for internal use')
    for key, value in list(_namespace_map.items()):
        if key == uri or value == prefix:
            del _namespace_map[key]
    _namespace_map[uri] = prefix

class TreeBuilder:
    def __init__(self, element_factory=None, *, comment_factory=None, pi_factory=None, insert_comments=False, insert_pis=False):
        self._factory, self._comments = element_factory or Element, insert_comments
        self._open, self._last, self._text, self._tail, self._root = [], None, [], False, None
    def _flush(self):
        if self._text and self._last is not None:
            text = ''.join(self._text)
            if self._tail:
                self._last.tail = text
            else:
                self._last.text = text
        self._text = []
    def data(self, data):
        self._text.append(data)
    def start(self, tag, attrs):
        self._flush()
        self._last = made = self._factory(tag, attrs)
        if self._open:
            self._open[-1].append(made)
        elif self._root is None:
            self._root = made
        self._open.append(made)
        self._tail = False
        return made
    def end(self, tag):
        self._flush()
        self._last = self._open.pop()
        self._tail = True
        return self._last
    def comment(self, text):
        if self._comments:
            self._flush()
            self._last, self._tail = Comment(text), True
            if self._open:
                self._open[-1].append(self._last)
    def close(self):
        return self._root

_WORDS = {2: 'syntax error', 3: 'no element found', 4: 'not well-formed (invalid token)', 5: 'unclosed token', 7: 'mismatched tag', 8: 'duplicate attribute', 9: 'junk after document element', 11: 'undefined entity', 27: 'unbound prefix'}
_TOKEN = re.compile(r'<!--(.*?)-->|<\?(.*?)\?>|<!\[CDATA\[(.*?)\]\]>|<!DOCTYPE[^\[>]*(?:\[.*?\])?\s*>|</([^\s>]+)\s*>|<([^\s<>/=!?"\']+)((?:\s+[^\s<>=/"\']+\s*=\s*(?:"[^"<]*"|\'[^\'<]*\'))*)\s*(/?)>', re.S)
_ENTITY = {'lt': '<', 'gt': '>', 'amp': '&', 'quot': '"', 'apos': "'"}

class XMLParser:
    def __init__(self, *, target=None, encoding=None):
        self.target = target if target is not None else TreeBuilder()
        self.entity, self._parts, self._decoder, self._line, self._column = {}, [], None, 1, 0
    def feed(self, data):
        self._parts.append(self._decoded(data))
    def _decoded(self, data):
        if isinstance(data, str):
            return data
        if not self._decoder:
            import codecs
            data = bytes(data).removeprefix(codecs.BOM_UTF8)
            named = re.match(rb'\s*<\?xml[^>]*encoding=["\']([\w-]+)', data)
            self._decoder = codecs.getincrementaldecoder(named[1].decode().lower() if named else 'utf-8')()
        return self._decoder.decode(bytes(data))
    def _position(self, at):
        before = self._data[:at]
        start = before.rfind('\n') + 1
        return self._line + before.count('\n'), at - start + (0 if start else self._column)
    def _fail(self, code, at):
        line, column = self._position(at)
        error = ParseError('%s: line %d, column %d' % (_WORDS[code], line, column))
        error.code, error.position = code, (line, column)
        raise error
    def _plain(self, text, at):
        def one(match):
            name = match[1]
            if name[:1] == '#':
                return chr(int(name[2:], 16) if name[1] == 'x' else int(name[1:]))
            if name in _ENTITY:
                return _ENTITY[name]
            if name in self.entity:
                return self.entity[name]
            self._fail(11, at + match.start())
        if '&' not in text:
            return text
        bad = re.search(r'&(?!#\d+;|#x[0-9a-fA-F]+;|[A-Za-z_][\w.-]*;)', text)
        if bad:
            self._fail(4, at + bad.start() + 1)
        return re.sub(r'&(#\d+|#x[0-9a-fA-F]+|[\w.-]+);', one, text)
    def close(self):
        list(self._steps(None))
        return self.target.close() if hasattr(self.target, 'close') else None
    def _steps(self, read):
        """Parses what was fed, and then what `read` returns. Yields before each read."""
        target, self._data = self.target, ''.join(self._parts).replace('\r\n', '\n')
        data, i, open_, done = self._data, 0, [], False
        spaces = [{'xml': 'http://www.w3.org/XML/1998/namespace'}]
        def full(name, at, plain=False):
            prefix, colon, rest = name.rpartition(':')
            uri = spaces[-1].get(prefix) if colon or not plain else None
            if colon and uri is None:
                self._fail(27, at)
            return '{%s}%s' % (uri, rest) if uri else name
        while read or i < len(data):
            if read and not (_TOKEN.match(data, i) if data[i:i + 1] == '<' else data.find('<', i) >= 0):
                yield
                part = read(16384)
                self._line, self._column = self._position(i)
                data = self._data = (data[i:] + self._decoded(part)).replace('\r\n', '\n')
                i, read = 0, part and read
                continue
            if data[i] != '<':
                end = data.find('<', i)
                end = len(data) if end < 0 else end
                text = data[i:end]
                if open_:
                    target.data(self._plain(text, i))
                elif text.strip():
                    self._fail(9 if done else 2, i + len(text) - len(text.lstrip()))
                i = end
                continue
            match = _TOKEN.match(data, i)
            if not match:
                rest = re.match(r'</?[\w:.-]*', data[i:])
                self._fail(5 if '>' not in data[i:] else 4, i if '>' not in data[i:] else i + max(1, rest.end()) + (re.match(r'\s*(?:[\w:.-]+\s*=\s*(?:"[^"]*"|\'[^\']*\')\s*)*[\w:.-]*\s*=?\s*', data[i + rest.end():]).end()))
            comment, instruction, cdata, close, name, attributes, empty = match.groups()
            if comment is not None:
                if hasattr(target, 'comment'):
                    target.comment(comment)
            elif cdata is not None:
                target.data(cdata)
            elif close is not None:
                if not open_ or open_[-1][0] != close:
                    self._fail(7, i + 2)
                target.end(open_.pop()[1])
                spaces.pop()
                done = not open_
            elif name is not None:
                if done:
                    self._fail(9, i)
                given, own = {}, dict(spaces[-1])
                for key, one, two in re.findall(r'([^\s=]+)\s*=\s*(?:"([^"]*)"|\'([^\']*)\')', attributes):
                    if key in given:
                        self._fail(8, i + match.start(6) - i + attributes.rindex(key))
                    value = self._plain(re.sub(r'[\n\t]', ' ', one or two), i)
                    if key == 'xmlns' or key[:6] == 'xmlns:':
                        own[key[6:]] = value
                        if hasattr(target, 'start_ns'):
                            target.start_ns(key[6:], value)
                    else:
                        given[key] = value
                spaces.append(own)
                tag = full(name, i + 1)
                target.start(tag, {full(key, i, True): value for key, value in given.items()})
                if empty:
                    target.end(tag)
                    spaces.pop()
                    done = not open_
                else:
                    open_.append((name, tag))
            i = match.end()
        if open_ or not done:
            self._fail(3, len(data))
        yield

def XML(text, parser=None):
    parser = parser or XMLParser()
    parser.feed(text)
    return parser.close()
fromstring = XML
def XMLID(text, parser=None):
    tree = XML(text, parser)
    return tree, {each.get('id'): each for each in tree.iter() if each.get('id')}
def fromstringlist(sequence, parser=None):
    return XML(''.join(sequence), parser)
def parse(source, parser=None):
    tree = ElementTree()
    tree.parse(source, parser)
    return tree
def iterparse(source, events=None, parser=None):
    events, found = events or ('end',), []
    class Told(TreeBuilder):
        def start(self, tag, attrs):
            made = super().start(tag, attrs)
            if 'start' in events:
                found.append(('start', made))
            return made
        def end(self, tag):
            made = super().end(tag)
            if 'end' in events:
                found.append(('end', made))
            return made
    file = source if hasattr(source, 'read') else open(source, 'rb')
    def parsed():
        try:
            for _ in XMLParser(target=Told())._steps(file.read):
                yield from found
                found.clear()
        finally:
            if file is not source:
                file.close()
    return parsed()

class ElementTree:
    def __init__(self, element=None, file=None):
        self._root = element
        if file:
            self.parse(file)
    def getroot(self):
        return self._root
    def _setroot(self, element):
        self._root = element
    def parse(self, source, parser=None):
        if hasattr(source, 'read'):
            data = source.read()
        else:
            with open(source, 'rb') as file:
                data = file.read()
        self._root = XML(data, parser)
        return self._root
    def iter(self, tag=None):
        return self._root.iter(tag)
    def find(self, path, namespaces=None):
        return self._root.find('.' + path if path[:1] == '/' else path, namespaces)
    def findall(self, path, namespaces=None):
        return self._root.findall('.' + path if path[:1] == '/' else path, namespaces)
    def iterfind(self, path, namespaces=None):
        return self._root.iterfind('.' + path if path[:1] == '/' else path, namespaces)
    def findtext(self, path, default=None, namespaces=None):
        return self._root.findtext('.' + path if path[:1] == '/' else path, default, namespaces)
    def write(self, file_or_filename, encoding=None, xml_declaration=None, default_namespace=None, method=None, *, short_empty_elements=True):
        encoding = encoding or 'us-ascii'
        text = _serialized(self._root, method or 'xml', short_empty_elements, default_namespace)
        if method != 'text' and (xml_declaration or xml_declaration is None and encoding.lower() not in ('unicode', 'utf-8', 'us-ascii')):
            text = "<?xml version='1.0' encoding='%s'?>\n%s" % ('UTF-8' if encoding.lower() == 'unicode' else encoding, text)
        data = text if encoding.lower() == 'unicode' else text.encode(encoding, 'xmlcharrefreplace')
        if hasattr(file_or_filename, 'write'):
            file_or_filename.write(data)
        elif isinstance(data, str):
            with open(file_or_filename, 'w', encoding='utf-8') as file:
                file.write(data)
        else:
            with open(file_or_filename, 'wb') as file:
                file.write(data)

def _escape(text, quote=False):
    if not isinstance(text, str):
        raise TypeError('cannot serialize %r (type %s)' % (text, type(text).__name__))
    text = text.replace('&', '&amp;').replace('<', '&lt;').replace('>', '&gt;')
    return text.replace('"', '&quot;').replace('\r', '&#13;').replace('\n', '&#10;').replace('\t', '&#09;') if quote else text
HTML_EMPTY = _VOID = ('area', 'base', 'br', 'col', 'embed', 'frame', 'hr', 'img', 'input', 'isindex', 'link', 'meta', 'param', 'source', 'track', 'wbr')
def _serialized(root, method, short, default=None):
    if method == 'text':
        return ''.join(root.itertext())
    spaces = {default: ''} if default else {}
    def name(tag):
        if isinstance(tag, QName):
            tag = tag.text
        if not isinstance(tag, str):
            raise TypeError('cannot serialize %r (type %s)' % (tag, type(tag).__name__))
        if tag[:1] != '{':
            return tag
        uri, _, rest = tag[1:].rpartition('}')
        if uri not in spaces:
            prefix = _namespace_map.get(uri) or 'ns%d' % len(spaces)
            if prefix == 'xml':
                return 'xml:' + rest
            spaces[uri] = prefix
        return spaces[uri] + ':' + rest if spaces[uri] else rest
    for each in root.iter():
        if not callable(each.tag):
            name(each.tag)
        for key in each.keys():
            name(key)
    out = []
    def write(each, top):
        if each.tag is Comment:
            out.append('<!--%s-->' % each.text)
        elif each.tag is ProcessingInstruction:
            out.append('<?%s?>' % each.text)
        elif each.tag is None:
            if each.text:
                out.append(_escape(each.text))
            for child in each:
                write(child, False)
        else:
            tag = name(each.tag)
            out.append('<' + tag)
            if top:
                for uri, prefix in sorted(spaces.items(), key=lambda pair: pair[1]):
                    out.append(' xmlns%s="%s"' % (':' + prefix if prefix else '', _escape(uri, True)))
            for key, value in each.items():
                out.append(' %s="%s"' % (name(key), _escape(value.text if isinstance(value, QName) else value, True)))
            if each.text or len(each) or not short or method == 'html':
                out.append('>')
                if each.text:
                    out.append(_escape(each.text))
                for child in each:
                    write(child, False)
                if method != 'html' or tag.lower() not in _VOID:
                    out.append('</%s>' % tag)
            else:
                out.append(' />')
        if each.tail and not top:
            out.append(_escape(each.tail))
        elif each.tail:
            out.append(_escape(each.tail))
    write(root, True)
    return ''.join(out)

def tostring(element, encoding=None, method=None, *, xml_declaration=None, default_namespace=None, short_empty_elements=True):
    import io
    stream = io.StringIO() if encoding == 'unicode' else io.BytesIO()
    ElementTree(element).write(stream, encoding, xml_declaration, default_namespace, method, short_empty_elements=short_empty_elements)
    return stream.getvalue()
def tostringlist(element, encoding=None, method=None, **kw):
    return [tostring(element, encoding, method, **kw)]
def dump(elem):
    if not isinstance(elem, ElementTree):
        elem = ElementTree(elem)
    text = tostring(elem.getroot(), 'unicode')
    sys.stdout.write(text if text.endswith('\n') else text + '\n')
def indent(tree, space='  ', level=0):
    root = tree.getroot() if isinstance(tree, ElementTree) else tree
    if level < 0:
        raise ValueError('Initial indentation level must be >= 0, got %s' % level)
    def within(elem, level):
        inner = '\n' + (level + 1) * space
        if not elem.text or not elem.text.strip():
            elem.text = inner
        for child in elem:
            if len(child):
                within(child, level + 1)
            if not child.tail or not child.tail.strip():
                child.tail = inner
        if not child.tail.strip():
            child.tail = '\n' + level * space
    if len(root):
        within(root, level)
