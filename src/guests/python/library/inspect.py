# Looking at live objects, with the interface of CPython's.
#@ -
import sys
import types
from collections import namedtuple, OrderedDict
from enum import IntEnum
CO_GENERATOR, CO_COROUTINE = 32, 128
def ismodule(o): return isinstance(o, types.ModuleType)
def isclass(o): return isinstance(o, type)
def ismethod(o): return isinstance(o, types.MethodType) and type(o.__func__) is types.FunctionType
def isfunction(o): return type(o) is types.FunctionType
def isbuiltin(o): return type(o) is types.BuiltinFunctionType or isinstance(o, types.MethodType) and not ismethod(o)
def isroutine(o): return isbuiltin(o) or isfunction(o) or ismethod(o)
def isgenerator(o): return isinstance(o, types.GeneratorType)
def isgeneratorfunction(o): return hasattr(o, '__code__') and o.__code__.co_flags & 160 == 32
def iscoroutinefunction(o): return hasattr(o, '__code__') and o.__code__.co_flags & 128 != 0
def isasyncgenfunction(o): return getattr(o, '_is_async_generator', False) is True
def isasyncgen(o): return type(o).__name__ == '_AsyncGenerator'
def iscoroutine(o): return isinstance(o, types.CoroutineType)
def isawaitable(o): return iscoroutine(o) or hasattr(o, '__await__')
def istraceback(o): return isinstance(o, types.TracebackType)
def isframe(o): return isinstance(o, types.FrameType)
def iscode(o): return isinstance(o, types.CodeType)
def isabstract(o): return isinstance(o, type) and bool(getattr(o, '__abstractmethods__', ()))
def ismethoddescriptor(o): return not ismethod(o) and not isfunction(o) and not isclass(o) and hasattr(type(o), '__get__')
def isdatadescriptor(o): return isinstance(o, property) or hasattr(type(o), '__set__')

def getmembers(object, predicate=None):
    found = []
    for name in sorted(dir(object)):
        try:
            value = getattr(object, name)
        except AttributeError:
            continue
        if predicate is None or predicate(value):
            found.append((name, value))
    return found
def getmro(cls): return cls.__mro__
def getmodule(object):
    return object if ismodule(object) else sys.modules.get(getattr(object, '__module__', None))
def getmodulename(path):
    name = path.split('/')[-1]
    return name[:-3] if name.endswith('.py') else None
def unwrap(func, *, stop=None):
    while hasattr(func, '__wrapped__') and not (stop and stop(func)):
        func = func.__wrapped__
    return func
def _code_of(object):
    object = object.tb_frame if istraceback(object) else object
    return object.f_code if isframe(object) else getattr(object, '__code__', object)
def getfile(object):
    if ismodule(object):
        if getattr(object, '__file__', None):
            return object.__file__
        raise TypeError('%r is a built-in module' % object)
    if isclass(object):
        module = sys.modules.get(object.__module__)
        if getattr(module, '__file__', None):
            return module.__file__
        raise TypeError('%r is a built-in class' % object)
    if iscode(_code_of(object)):
        return _code_of(object).co_filename
    raise TypeError('module, class, method, function, traceback, frame, or code object was expected, got %s' % type(object).__name__)
getsourcefile = getfile
def cleandoc(doc):
    lines = doc.expandtabs().split('\n')
    margin = min([len(line) - len(line.lstrip()) for line in lines[1:] if line.strip()], default=0)
    lines = [lines[0].lstrip()] + [line[margin:] for line in lines[1:]]
    while lines and not lines[-1]: lines.pop()
    while lines and not lines[0]: lines.pop(0)
    return '\n'.join(lines)
def getdoc(object):
    doc = getattr(object, '__doc__', None)
    return cleandoc(doc) if isinstance(doc, str) else None
def getcomments(object):
    return None
def findsource(object):
    import linecache, re
    lines = linecache.getlines(getfile(object))
    if not lines:
        raise OSError('could not get source code')
    if ismodule(object):
        return lines, 0
    if not isclass(object):
        return lines, _code_of(object).co_firstlineno - 1
    at = next((i for i, line in enumerate(lines) if re.match(r'\s*class\s+%s\b' % object.__name__, line)), None)
    if at is None:
        raise OSError('could not find class definition')
    while at > 0 and lines[at - 1].lstrip().startswith('@'):
        at -= 1
    return lines, at
class EndOfBlock(Exception):
    pass
class BlockFinder:
    # Is fed with tokens, and notes the last line of the block that they begin with.
    def __init__(self):
        self.started, self.last, self._depth, self._is_lambda, self._fresh, self._decorates = False, 1, 0, False, True, False
    def tokeneater(self, type, token, srowcol, erowcol, line):
        import tokenize
        if type == tokenize.NEWLINE:
            self.last, self._fresh, self._decorates = srowcol[0], self.started, False
            if self._is_lambda:
                raise EndOfBlock
        elif not self.started:
            self._decorates = self._decorates or token == '@'
            if not self._decorates and token in ('def', 'class', 'lambda'):
                self.started, self._is_lambda, self._fresh = True, token == 'lambda', False
        elif self._fresh and type not in (tokenize.COMMENT, tokenize.NL):
            self._depth += (type == tokenize.INDENT) - (type == tokenize.DEDENT)
            if self._depth <= 0:
                raise EndOfBlock
def getblock(lines):
    import tokenize
    finder = BlockFinder()
    try:
        for token in tokenize.generate_tokens(iter(lines).__next__):
            finder.tokeneater(*token)
    except (EndOfBlock, IndentationError):
        pass
    return lines[:finder.last]
def getsourcelines(object):
    object = unwrap(object)
    lines, at = findsource(object)
    if ismodule(object) or not isclass(object) and _code_of(object).co_name == '<module>':
        return lines, 0
    return getblock(lines[at:]), at + 1
def getsource(object):
    return ''.join(getsourcelines(object)[0])

class _empty:
    pass
class _ParameterKind(IntEnum):
    POSITIONAL_ONLY = 0
    POSITIONAL_OR_KEYWORD = 1
    VAR_POSITIONAL = 2
    KEYWORD_ONLY = 3
    VAR_KEYWORD = 4
    @property
    def description(self):
        return {0: 'positional-only', 1: 'positional or keyword', 2: 'variadic positional', 3: 'keyword-only', 4: 'variadic keyword'}[self._value_]
    def __str__(self):
        return self._name_
def formatannotation(note, base_module=None):
    if getattr(note, '__module__', None) == 'typing':
        return repr(note).replace('typing.', '')
    if isinstance(note, type):
        return note.__qualname__ if note.__module__ in ('builtins', base_module) else note.__module__ + '.' + note.__qualname__
    return repr(note)
class Parameter:
    POSITIONAL_ONLY, POSITIONAL_OR_KEYWORD, VAR_POSITIONAL, KEYWORD_ONLY, VAR_KEYWORD = _ParameterKind
    empty = _empty
    def __init__(self, name, kind, *, default=_empty, annotation=_empty):
        self.name, self.kind, self.default, self.annotation = name, kind, default, annotation
    def replace(self, **kw):
        return Parameter(kw.get('name', self.name), kw.get('kind', self.kind), default=kw.get('default', self.default), annotation=kw.get('annotation', self.annotation))
    def __str__(self):
        text = self.name
        if self.annotation is not _empty:
            text = '%s: %s' % (text, formatannotation(self.annotation))
        if self.default is not _empty:
            text = '%s%s%r' % (text, ' = ' if self.annotation is not _empty else '=', self.default)
        return {2: '*', 4: '**'}.get(int(self.kind), '') + text
    def __repr__(self):
        return '<Parameter "%s">' % self
    def __eq__(self, other):
        return isinstance(other, Parameter) and (self.name, self.kind, self.default, self.annotation) == (other.name, other.kind, other.default, other.annotation)
    def __hash__(self):
        return hash((self.name, self.kind))
class BoundArguments:
    def __init__(self, signature, arguments):
        self.signature, self.arguments = signature, arguments
    @property
    def args(self):
        found = []
        for name, param in self.signature.parameters.items():
            if param.kind in (3, 4) or name not in self.arguments:
                break
            value = self.arguments[name]
            found.extend(value) if param.kind == 2 else found.append(value)
        return tuple(found)
    @property
    def kwargs(self):
        found = {}
        for name, param in self.signature.parameters.items():
            if name in self.arguments and param.kind in (3, 4):
                found.update(self.arguments[name]) if param.kind == 4 else found.__setitem__(name, self.arguments[name])
        return found
    def apply_defaults(self):
        made = {}
        for name, param in self.signature.parameters.items():
            if name in self.arguments:
                made[name] = self.arguments[name]
            elif param.default is not _empty:
                made[name] = param.default
            elif param.kind in (2, 4):
                made[name] = () if param.kind == 2 else {}
        self.arguments = made
    def __repr__(self):
        return '<BoundArguments (%s)>' % ', '.join(['%s=%r' % pair for pair in self.arguments.items()])
class Signature:
    empty = _empty
    def __init__(self, parameters=None, *, return_annotation=_empty):
        self.parameters = types.MappingProxyType({param.name: param for param in parameters or ()})
        self.return_annotation = return_annotation
    @classmethod
    def from_callable(cls, obj, **kw):
        return signature(obj)
    def replace(self, *, parameters=None, return_annotation=_empty):
        return Signature(self.parameters.values() if parameters is None else parameters, return_annotation=self.return_annotation if return_annotation is _empty else return_annotation)
    def _bind(self, args, kwargs, partial):
        found, args = {}, list(args)
        for name, param in self.parameters.items():
            if param.kind == 2:
                if args:
                    found[name], args = tuple(args), []
            elif param.kind in (0, 1) and args:
                if name in kwargs and param.kind == 1:
                    raise TypeError('multiple values for argument %r' % name)
                found[name] = args.pop(0)
            elif param.kind == 4:
                if kwargs:
                    found[name], kwargs = kwargs, {}
            elif name in kwargs:
                found[name] = kwargs.pop(name)
            elif param.default is _empty and not partial:
                raise TypeError('missing a required argument: %r' % name)
        if args:
            raise TypeError('too many positional arguments')
        if kwargs:
            raise TypeError('got an unexpected keyword argument %r' % next(iter(kwargs)))
        return BoundArguments(self, found)
    def bind(self, /, *args, **kwargs):
        return self._bind(args, dict(kwargs), False)
    def bind_partial(self, /, *args, **kwargs):
        return self._bind(args, dict(kwargs), True)
    def __str__(self):
        parts, placed, starred = [], False, False
        for param in self.parameters.values():
            if param.kind == 0:
                placed = True
            elif placed:
                parts.append('/')
                placed = False
            if param.kind == 2:
                starred = True
            elif param.kind == 3 and not starred:
                parts.append('*')
                starred = True
            parts.append(str(param))
        if placed:
            parts.append('/')
        text = '(%s)' % ', '.join(parts)
        return text if self.return_annotation is _empty else text + ' -> ' + formatannotation(self.return_annotation)
    def __repr__(self):
        return '<Signature %s>' % self
    def __eq__(self, other):
        return isinstance(other, Signature) and list(self.parameters.values()) == list(other.parameters.values()) and self.return_annotation == other.return_annotation
    def __hash__(self):
        return hash(str(self))
def signature(obj, *, follow_wrapped=True, globals=None, locals=None, eval_str=False):
    import functools
    from _class import parameters
    if not callable(obj):
        raise TypeError('%r is not a callable object' % (obj,))
    if isinstance(obj, functools.partial):
        inner = signature(obj.func)
        params = list(inner.parameters.values())[len(obj.args):]
        return Signature([p.replace(default=obj.keywords[p.name], kind=3) if p.name in obj.keywords else p for p in params], return_annotation=inner.return_annotation)
    if ismethod(obj):
        inner = signature(obj.__func__)
        return inner.replace(parameters=list(inner.parameters.values())[1:])
    if follow_wrapped:
        obj = unwrap(obj)
    if hasattr(obj, '__signature__'):
        return obj.__signature__
    if isclass(obj):
        init = next((each.__dict__[name] for each in obj.__mro__[:-1] for name in ('__init__', '__new__') if isfunction(getattr(each.__dict__.get(name), '__func__', each.__dict__.get(name)))), None)
        if init is None:
            return Signature()
        inner = signature(getattr(init, '__func__', init))
        return inner.replace(parameters=list(inner.parameters.values())[1:])
    if not isfunction(obj):
        if hasattr(type(obj), '__call__') and isfunction(getattr(type(obj), '__call__')):
            inner = signature(type(obj).__call__)
            return inner.replace(parameters=list(inner.parameters.values())[1:])
        raise ValueError('no signature found for builtin %r' % obj)
    notes, found = obj.__annotations__, []
    for name, kind, default in parameters(obj):
        found.append(Parameter(name, Parameter.POSITIONAL_ONLY.__class__(kind), default=default[0] if default else _empty, annotation=notes.get(name, _empty)))
    return Signature(found, return_annotation=notes.get('return', _empty))
FullArgSpec = namedtuple('FullArgSpec', 'args, varargs, varkw, defaults, kwonlyargs, kwonlydefaults, annotations')
def getfullargspec(func):
    params = list(signature(func).parameters.values())
    if ismethod(func):
        params.insert(0, Parameter('self', Parameter.POSITIONAL_OR_KEYWORD))
    first = lambda kind: next((p.name for p in params if p.kind == kind), None)
    return FullArgSpec([p.name for p in params if p.kind < 2], first(2), first(4), tuple([p.default for p in params if p.kind < 2 and p.default is not _empty]) or None,
        [p.name for p in params if p.kind == 3], {p.name: p.default for p in params if p.kind == 3 and p.default is not _empty} or None, getattr(func, '__annotations__', {}))
def get_annotations(obj, **kw):
    return dict(obj.__dict__.get('__annotations__', {}) if isclass(obj) else getattr(obj, '__annotations__', {}))
def currentframe():
    return sys._getframe(1)
FrameInfo = namedtuple('FrameInfo', 'frame filename lineno function code_context index')
def stack(context=1):
    import linecache
    found, frame = [], sys._getframe(1)
    while frame:
        line = linecache.getline(frame.f_code.co_filename, frame.f_lineno)
        found.append(FrameInfo(frame, frame.f_code.co_filename, frame.f_lineno, frame.f_code.co_name, [line] if line else None, 0 if line else None))
        frame = frame.f_back
    return found
Traceback = namedtuple('Traceback', 'filename lineno function code_context index')
def getframeinfo(frame, context=1):
    import linecache
    frame = frame.tb_frame if istraceback(frame) else frame
    line = linecache.getline(frame.f_code.co_filename, frame.f_lineno)
    return Traceback(frame.f_code.co_filename, frame.f_lineno, frame.f_code.co_name, [line] if line else None, 0 if line else None)
def getattr_static(obj, attr, default=_empty):
    for each in (getattr(obj, '__dict__', {}),) + tuple([kind.__dict__ for kind in (obj if isclass(obj) else type(obj)).__mro__]):
        if attr in each:
            return each[attr]
    if default is not _empty:
        return default
    raise AttributeError(attr)
def getgeneratorstate(generator):
    return 'GEN_RUNNING' if generator.gi_running else 'GEN_SUSPENDED'
CO_OPTIMIZED, CO_NEWLOCALS, CO_VARARGS, CO_VARKEYWORDS, CO_NESTED, CO_GENERATOR = 1, 2, 4, 8, 16, 32
CO_NOFREE, CO_COROUTINE, CO_ITERABLE_COROUTINE, CO_ASYNC_GENERATOR = 64, 128, 256, 512
