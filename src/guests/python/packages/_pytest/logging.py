# What tests log: kept for the report and for caplog, shown at once with log_cli, written to log_file.
#@ -
import io
import logging
import os
from contextlib import contextmanager
from .outcomes import UsageError

class LogCaptureHandler(logging.StreamHandler):
    def __init__(self):
        super().__init__(io.StringIO())
        self.records = []
    def emit(self, record):
        self.records.append(record)
        self.stream.write(self.format(record) + '\n')
    def reset(self):
        self.records, self.stream = [], io.StringIO()

class _Live(logging.Handler):
    when = None
    def emit(self, record):
        terminal = self.config.terminal
        with self.config.capture.disabled():
            if self.when:
                if terminal.writer.column or self.when == 'teardown':
                    terminal.writer.line()
                terminal.section('live log ' + self.when, '-', bold=True)
                self.when = None
            terminal.writer.line(self.format(record))

class Logs:
    def __init__(self, config):
        self.config, self.report, self.caplog, self.records = config, LogCaptureHandler(), LogCaptureHandler(), {}
        self.is_on = 'logging' not in config.pluginmanager.blocked
        self.is_live = self.is_on and (config.option.log_cli_level is not None or config.getini('log_cli'))
        self.handlers = [self._prepared(self.caplog, 'log_'), self._prepared(self.report, 'log_')] if self.is_on else []
        self.live = _Live()
        if self.is_live:
            self.live.config = config
            self.handlers.append(self._prepared(self.live, 'log_cli_'))
        if self._setting('log_file'):
            os.makedirs(os.path.dirname(os.path.abspath(self._setting('log_file'))), exist_ok=True)
            self.handlers.append(self._prepared(logging.FileHandler(self._setting('log_file'), 'w', 'utf-8'), 'log_file_'))
        for name in config.option.log_disable or ():
            logging.getLogger(name).disabled = True
    def _setting(self, name):
        return self.config.getoption(name) or self.config.getini(name)
    def _prepared(self, handler, prefix):
        form, dates, level = [self._setting(prefix + name) or self._setting('log_' + name) for name in ('format', 'date_format', 'level')]
        handler.setFormatter(logging.Formatter(form, dates))
        if level:
            number = int(level) if level.isdigit() else getattr(logging, level.upper(), None)
            if not isinstance(number, int):
                raise UsageError("'%s' is not recognized as a logging level name for '%slevel'. Please consider passing the logging level num instead." % (level.upper(), prefix))
            handler.setLevel(number)
            handler.wanted = number
        return handler
    def begin(self, when):
        root = logging.getLogger()
        self.report.reset()
        self.caplog.reset()
        self.records = {**({} if when == 'setup' else self.records), when: self.caplog.records}
        self.live.when, self.level = when, None
        wanted = [each.wanted for each in self.handlers if hasattr(each, 'wanted')]
        if wanted:
            self.level = root.level
            root.setLevel(min(wanted + [root.level]))
        for each in self.handlers:
            root.addHandler(each)
    def end(self):
        root = logging.getLogger()
        for each in self.handlers:
            root.removeHandler(each)
        if self.level is not None:
            root.setLevel(self.level)
        return self.report.stream.getvalue().strip()

class LogCaptureFixture:
    def __init__(self, request):
        self._logs, self._request, self.handler = request.config.logs, request, request.config.logs.caplog
    text = property(lambda self: self.handler.stream.getvalue())
    records = property(lambda self: self.handler.records)
    messages = property(lambda self: [each.getMessage() for each in self.records])
    record_tuples = property(lambda self: [(each.name, each.levelno, each.getMessage()) for each in self.records])
    def get_records(self, when):
        return self._logs.records.get(when, [])
    def clear(self):
        self.handler.records.clear()
        self.handler.stream = io.StringIO()
    def _change(self, level, name):
        """Gives the function that undoes it."""
        logger = logging.getLogger(name)
        before = logger.level, self.handler.level
        logger.setLevel(level)
        self.handler.setLevel(level)
        return lambda: (logger.setLevel(before[0]), self.handler.setLevel(before[1]))
    def set_level(self, level, logger=None):
        self._request.addfinalizer(self._change(level, logger))
    @contextmanager
    def at_level(self, level, logger=None):
        undo = self._change(level, logger)
        try:
            yield
        finally:
            undo()
    @contextmanager
    def filtering(self, filter_):
        self.handler.addFilter(filter_)
        try:
            yield
        finally:
            self.handler.removeFilter(filter_)
