# Our own logging, with the interface of CPython's.
import os
import sys
import time
import traceback
from _class import caller

CRITICAL = FATAL = 50
ERROR = 40
WARNING = WARN = 30
INFO = 20
DEBUG = 10
NOTSET = 0
BASIC_FORMAT = '%(levelname)s:%(name)s:%(message)s'
raiseExceptions = True
_names = {50: 'CRITICAL', 40: 'ERROR', 30: 'WARNING', 20: 'INFO', 10: 'DEBUG', 0: 'NOTSET'}

def getLevelName(level):
    if isinstance(level, str):
        return _check(level)
    return _names.get(level, 'Level %s' % level)

def addLevelName(level, name):
    _names[level] = name

def _check(level):
    if isinstance(level, int):
        return level
    if not isinstance(level, str):
        raise TypeError('Level not an integer or a valid string: %r' % (level,))
    for number, name in _names.items():
        if name == level:
            return number
    if level in ('WARN', 'FATAL'):
        return WARNING if level == 'WARN' else CRITICAL
    raise ValueError('Unknown level: %r' % (level,))

class LogRecord:
    def __init__(self, name, level, pathname, lineno, msg, args, exc_info, func=None):
        self.name, self.msg, self.args = name, msg, args
        if len(args) == 1 and isinstance(args[0], dict) and args[0]:
            self.args = args[0]
        self.levelno, self.levelname = level, getLevelName(level)
        self.pathname, self.lineno, self.funcName = pathname, lineno, func
        self.filename = os.path.basename(pathname)
        self.module = os.path.splitext(self.filename)[0]
        self.exc_info, self.exc_text, self.stack_info = exc_info, None, None
        self.created = time.time()
        self.msecs = self.created * 1000 % 1000
        self.relativeCreated = (self.created - _started) * 1000
        self.process, self.processName = os.getpid(), 'MainProcess'
        threading = sys.modules.get('threading')
        self.threadName = threading.current_thread().name if threading else 'MainThread'
        self.thread = threading.get_ident() if threading else 140000000000000
    def getMessage(self):
        return str(self.msg) % self.args if self.args else str(self.msg) #@ logging/__init__.py:368 | msg = msg % self.args
    def __repr__(self):
        return '<LogRecord: %s, %s, %s, %s, "%s">' % (self.name, self.levelno, self.pathname, self.lineno, self.msg)

_started = time.time()

class PercentStyle:
    default_format = '%(message)s'
    def __init__(self, fmt, *, defaults=None):
        self._fmt, self._defaults = fmt or self.default_format, defaults or {}
    def usesTime(self):
        return 'asctime' in self._fmt
    def format(self, record):
        return self._fmt % {**self._defaults, **record.__dict__}
class StrFormatStyle(PercentStyle):
    default_format = '{message}'
    def format(self, record):
        return self._fmt.format(**{**self._defaults, **record.__dict__})
class StringTemplateStyle(PercentStyle):
    default_format = '$' + '{message}'
    def format(self, record):
        import string
        return string.Template(self._fmt).substitute({**self._defaults, **record.__dict__})

class Formatter:
    default_time_format = '%Y-%m-%d %H:%M:%S'
    converter = staticmethod(time.localtime)
    def __init__(self, fmt=None, datefmt=None, style='%', validate=True, defaults=None):
        self._style = {'%': PercentStyle, '{': StrFormatStyle, '$': StringTemplateStyle}[style](fmt, defaults=defaults)
        self._fmt, self.datefmt = self._style._fmt, datefmt
    def usesTime(self):
        return self._style.usesTime()
    def formatTime(self, record, datefmt=None):
        # Programs assign time.gmtime to the class, which a built-in function survives without being bound.
        is_utc = getattr(self.converter, '__func__', None) is time.gmtime
        at = (time.gmtime if is_utc else self.converter)(record.created)
        if datefmt:
            return time.strftime(datefmt, at)
        return time.strftime(self.default_time_format, at) + ',%03d' % record.msecs
    def formatException(self, info):
        return ''.join(traceback.format_exception(*info)).rstrip('\n')
    def formatMessage(self, record):
        return self._style.format(record)
    def format(self, record):
        record.message = record.getMessage() #@ logging/__init__.py:678
        if self.usesTime():
            record.asctime = self.formatTime(record, self.datefmt)
        text = self.formatMessage(record)
        if record.exc_info:
            text += ('' if text.endswith('\n') else '\n') + self.formatException(record.exc_info)
        return text

class Filter:
    def __init__(self, name=''):
        self.name = name
    def filter(self, record):
        return not self.name or record.name == self.name or record.name.startswith(self.name + '.')

class Filterer:
    def addFilter(self, filter):
        self.filters.append(filter)
    def removeFilter(self, filter):
        self.filters.remove(filter)
    def filter(self, record):
        for each in self.filters:
            if not (each.filter(record) if hasattr(each, 'filter') else each(record)):
                return False
        return True

class Handler(Filterer):
    def __init__(self, level=NOTSET):
        self.level, self.formatter, self.filters, self.name = _check(level), None, [], None
    def setFormatter(self, formatter):
        self.formatter = formatter
    def setLevel(self, level):
        self.level = _check(level)
    def format(self, record):
        return (self.formatter or _plain).format(record) #@ logging/__init__.py:943 | return fmt.format(record)
    def handle(self, record):
        if self.filter(record):
            self.emit(record)
    def emit(self, record):
        raise NotImplementedError('emit must be implemented by Handler subclasses')
    def handleError(self, record):
        sys.stderr.write('--- Logging error ---\n')
        traceback.print_exc()
        sys.stderr.write('Call stack:\n')
        traceback.print_stack()
        sys.stderr.write('Message: %r\nArguments: %s\n' % (record.msg, record.args))
    def flush(self):
        pass
    createLock = acquire = release = flush
    def close(self):
        pass
    def __repr__(self):
        return '<%s (%s)>' % (type(self).__name__, getLevelName(self.level))

class StreamHandler(Handler):
    terminator = '\n'
    def __init__(self, stream=None):
        Handler.__init__(self)
        self.stream = sys.stderr if stream is None else stream
    def emit(self, record):
        try:
            text = self.format(record) #@ logging/__init__.py:1100 | msg = self.format(record)
            self.stream.write(text + self.terminator)
            self.flush()
        except Exception:
            self.handleError(record)
    def flush(self):
        self.stream.flush()
    def setStream(self, stream):
        before, self.stream = self.stream, stream
        return before
    def __repr__(self):
        return '<%s %s (%s)>' % (type(self).__name__, getattr(self.stream, 'name', ''), getLevelName(self.level))

class FileHandler(StreamHandler):
    def __init__(self, filename, mode='a', encoding=None, delay=False, errors=None):
        self.baseFilename = os.path.abspath(filename)
        StreamHandler.__init__(self, open(self.baseFilename, mode))
    def close(self):
        self.stream.close()
    def __repr__(self):
        return '<%s %s (%s)>' % (type(self).__name__, self.baseFilename, getLevelName(self.level))

class NullHandler(Handler):
    def emit(self, record):
        pass

_plain = Formatter()
class _StderrHandler(StreamHandler):
    stream = property(lambda self: sys.stderr, lambda self, stream: None)
lastResort = _StderrHandler()
lastResort.level = WARNING

class Manager:
    @property
    def disable(self):
        return _off[0]
    @property
    def loggerDict(self):
        return dict(_loggers)
    def getLogger(self, name):
        return getLogger(name)
class Logger(Filterer):
    manager = Manager()
    def __init__(self, name, level=NOTSET):
        self.name, self.level, self.handlers, self.filters = name, _check(level), [], []
        self.propagate, self.disabled = True, False
    @property
    def parent(self):
        if self is root:
            return None
        name = self.name.rpartition('.')[0]
        while name and name not in _loggers:
            name = name.rpartition('.')[0]
        return _loggers.get(name, root)
    def setLevel(self, level):
        self.level = _check(level)
    def getChild(self, name):
        return getLogger(name if self is root else self.name + '.' + name)
    def getEffectiveLevel(self):
        at = self
        while at and not at.level:
            at = at.parent
        return at.level if at else NOTSET
    def isEnabledFor(self, level):
        return not self.disabled and level > _off[0] and level >= self.getEffectiveLevel()
    def addHandler(self, handler):
        if handler not in self.handlers:
            self.handlers.append(handler)
    def removeHandler(self, handler):
        if handler in self.handlers:
            self.handlers.remove(handler)
    def _all(self):
        found, at = [], self
        while at:
            found += at.handlers
            at = at.parent if at.propagate else None
        return found
    def hasHandlers(self):
        return len(self._all()) > 0
    def callHandlers(self, record):
        found = self._all()
        for handler in found or [lastResort]:
            if record.levelno >= handler.level:
                handler.handle(record)
    def handle(self, record):
        if not self.disabled and self.filter(record):
            self.callHandlers(record)
    def log(self, level, msg, *args, exc_info=None, extra=None, stack_info=False, stacklevel=1):
        if not isinstance(level, int):
            raise TypeError('level must be an integer')
        if self.isEnabledFor(level):
            self._log(level, msg, args, exc_info, extra)
    def _log(self, level, msg, args, exc_info=None, extra=None, stack_info=False, stacklevel=1):
        if isinstance(exc_info, BaseException):
            exc_info = (type(exc_info), exc_info, exc_info.__traceback__)
        elif exc_info and not isinstance(exc_info, tuple):
            exc_info = sys.exc_info()
        path, line, function = caller(__file__)
        record = LogRecord(self.name, level, path, line, msg, args, exc_info, function)
        for key, value in (extra or {}).items():
            if key in ('message', 'asctime') or key in record.__dict__:
                raise KeyError('Attempt to overwrite %r in LogRecord' % key)
            setattr(record, key, value)
        self.handle(record)
    def debug(self, msg, *args, **kw):
        self.log(DEBUG, msg, *args, **kw)
    def info(self, msg, *args, **kw):
        self.log(INFO, msg, *args, **kw)
    def warning(self, msg, *args, **kw):
        self.log(WARNING, msg, *args, **kw)
    warn = warning
    def error(self, msg, *args, **kw):
        self.log(ERROR, msg, *args, **kw)
    def critical(self, msg, *args, **kw):
        self.log(CRITICAL, msg, *args, **kw)
    fatal = critical
    def exception(self, msg, *args, exc_info=True, **kw):
        self.log(ERROR, msg, *args, exc_info=exc_info, **kw)
    def __repr__(self):
        return '<%s %s (%s)>' % ('RootLogger' if self is root else 'Logger', self.name, getLevelName(self.getEffectiveLevel()))

class LoggerAdapter:
    def __init__(self, logger, extra=None):
        self.logger, self.extra = logger, extra
    def process(self, msg, kwargs):
        return msg, {**kwargs, 'extra': self.extra}
    def log(self, level, msg, *args, **kwargs):
        msg, kwargs = self.process(msg, kwargs)
        self.logger.log(level, msg, *args, **kwargs)
    def debug(self, msg, *args, **kw):
        self.log(DEBUG, msg, *args, **kw)
    def info(self, msg, *args, **kw):
        self.log(INFO, msg, *args, **kw)
    def warning(self, msg, *args, **kw):
        self.log(WARNING, msg, *args, **kw)
    def error(self, msg, *args, **kw):
        self.log(ERROR, msg, *args, **kw)

_off = [NOTSET]
root = Logger('root', WARNING)
_loggers = {}

def getLogger(name=None):
    if not name or name == 'root':
        return root
    if name not in _loggers:
        _loggers[name] = Logger(name)
    return _loggers[name]

def disable(level=CRITICAL):
    _off[0] = _check(level)

def basicConfig(level=None, format=None, datefmt=None, style='%', stream=None, filename=None,
                filemode='a', handlers=None, force=False, encoding=None):
    if root.handlers and not force:
        return
    usual = FileHandler(filename, filemode) if filename else StreamHandler(stream)
    root.handlers = list(handlers or [usual])
    for handler in root.handlers:
        if handler.formatter is None:
            handler.setFormatter(Formatter(format or BASIC_FORMAT, datefmt, style))
    if level is not None:
        root.setLevel(level)

def log(level, msg, *args, **kw):
    if not root.handlers:
        basicConfig()
    root.log(level, msg, *args, **kw)
def debug(msg, *args, **kw):
    log(DEBUG, msg, *args, **kw)
def info(msg, *args, **kw):
    log(INFO, msg, *args, **kw)
def warning(msg, *args, **kw):
    log(WARNING, msg, *args, **kw)
warn = warning
def error(msg, *args, **kw):
    log(ERROR, msg, *args, **kw)
def critical(msg, *args, **kw):
    log(CRITICAL, msg, *args, **kw)
fatal = critical
def exception(msg, *args, exc_info=True, **kw):
    log(ERROR, msg, *args, exc_info=exc_info, **kw)
def shutdown():
    pass
def captureWarnings(capture):
    pass
