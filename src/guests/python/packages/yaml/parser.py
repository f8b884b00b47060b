# Makes trees of tokens, one a document.
from .composer import ComposerError
from .error import MarkedYAMLError
from .nodes import MappingNode, ScalarNode, SequenceNode
from .resolver import CORE
from .scanner import Scanner

class ParserError(MarkedYAMLError):
    pass

class Parser:
    def __init__(self, stream, tag_of):
        self.tokens, self.tag_of, self.is_first = Scanner(stream), tag_of, True
        self.name = self.tokens.name
    def _next_is(self, *kinds):
        return self.tokens.peek().kind in kinds
    def _skip(self, kind):
        return self.tokens.peek().kind == kind and self.tokens.take()
    def _expected(self, what, context=None, start=None, verb='found'):
        token = self.tokens.peek()
        raise ParserError(context, start, 'expected %s, but %s %r' % (what, verb, token.kind), token.mark)
    def has_document(self):
        while self._skip('<document end>'):
            pass
        if not self.is_first and not self._next_is('<stream end>', '<directive>', '<document start>'):
            self._expected("'<document start>'")
        return not self._next_is('<stream end>')
    def document(self):
        self.is_first, self.anchors, self.handles = False, {}, {'!': '!', '!!': CORE}
        while self._next_is('<directive>'):
            words = self.tokens.take().value.split()
            if words[0] == '%TAG':
                self.handles[words[1]] = words[2]
        self._skip('<document start>')
        return self._node_unless(('<directive>', '<document start>', '<document end>', '<stream end>'), 'block')
    def only_document(self):
        node = self.document() if self.has_document() else None
        if self.has_document():
            raise ComposerError('expected a single document in the stream', node.start_mark, 'but found another document', self.tokens.peek().mark)
        return node

    def _empty(self):
        return ScalarNode(self.tag_of(''), '', self.tokens.peek().mark)
    def _node_unless(self, ends, where, may_be_list=False):
        return self._empty() if self.tokens.peek().kind in ends else self._node(where, may_be_list)
    def _full_tag(self, token, start):
        text = token.value
        if text.startswith('!<'):
            return text[2:-1]
        handle = text[:text.find('!', 1) + 1] or '!'
        if handle not in self.handles:
            raise ParserError('while parsing a node', start, 'found undefined tag handle %r' % handle, token.mark)
        return None if text == '!' else self.handles[handle] + text[len(handle):]
    def _node(self, where, may_be_list=False):
        token = self.tokens.peek()
        start, anchor, tag = token.mark, None, None
        if token.kind == '<alias>':
            if self.tokens.take().value not in self.anchors:
                raise ComposerError(None, None, 'found undefined alias %r' % token.value, start)
            return self.anchors[token.value]
        while token.kind == '<anchor>' and not anchor or token.kind == '<tag>' and not tag:
            if self.tokens.take().kind == '<tag>':
                tag = self._full_tag(token, start)
            else:
                anchor = token.value
            token = self.tokens.peek()
        kind, fill = token.kind, None
        if kind == '<scalar>':
            self.tokens.take()
            node = ScalarNode(tag or (CORE + 'str' if token.style else self.tag_of(token.value)), token.value, start, style=token.style)
        elif kind in ('[', '<block sequence start>') or kind == '-' and may_be_list:
            node, fill = SequenceNode(tag or CORE + 'seq', [], start, flow_style=kind == '['), self._block_list
        elif kind in ('{', '<block mapping start>'):
            node, fill = MappingNode(tag or CORE + 'map', [], start, flow_style=kind == '{'), self._block_mapping
        elif anchor or tag:
            node = ScalarNode(tag or self.tag_of(''), '', start)
        else:
            self._expected('the node content', 'while parsing a %s node' % where, start)
        if anchor in self.anchors:
            raise ComposerError('found duplicate anchor %r; first occurrence' % anchor, self.anchors[anchor].start_mark, 'second occurrence', start)
        if anchor:
            self.anchors[anchor] = node
        if fill:
            (self._flow if node.flow_style else fill)(node)
        return node
    def _block_list(self, node):
        # Below a key its dashes need not be indented, and then nothing opens or closes it.
        opening = self._skip('<block sequence start>')
        ends = ('-', '<block end>') if opening else ('-', '<block end>', '?', ':')
        while self._skip('-'):
            node.value.append(self._node_unless(ends, 'block'))
        if opening and not self._skip('<block end>'):
            self._expected('<block end>', 'while parsing a block collection', opening.mark)
    def _block_mapping(self, node):
        start, ends = self.tokens.take().mark, ('?', ':', '<block end>')
        while self._skip('?'):
            node.value.append(self._pair(ends, 'block'))
        if not self._skip('<block end>'):
            self._expected('<block end>', 'while parsing a block mapping', start)
    def _pair(self, ends, where):
        key = self._node_unless(ends, where, where == 'block')
        return key, self._node_unless(ends, where, where == 'block') if self._skip(':') else self._empty()
    def _flow(self, node):
        start, end = self.tokens.take().mark, ']' if node.id == 'sequence' else '}'
        while not self._skip(end):
            if node.value and not self._skip(','):
                self._expected("',' or %r" % end, 'while parsing a flow ' + node.id, start, 'got')
            key = self._skip('?')
            if key:
                pair = self._pair((':', ',', end), 'flow')
                node.value.append(pair if end == '}' else MappingNode(CORE + 'map', [pair], key.mark, flow_style=True))
            elif not self._next_is(end):
                item = self._node('flow')
                node.value.append((item, self._empty()) if end == '}' else item)
