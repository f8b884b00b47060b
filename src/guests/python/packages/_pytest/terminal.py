# The report while tests run: the header, what was collected, and a letter or a line for each test.
#@ -
import os
import sys
import textwrap
import time
import warnings
from . import __version__
from .fixtures import NO_PARAM, SCOPES
from .reprs import safe_repr
from .writer import Writer

COLOURS = {'failed': 'red', 'error': 'red', 'passed': 'green'}

def counted(count, noun):
    return '%d %s%s' % (count, noun, '' if count == 1 else 's')

def fitted(form, text, room):
    """The first line of the text in the form, cut to the room; nothing where not even dots fit."""
    text, room = text.partition('\n')[0], room - len(form % '')
    return '' if room < 3 else form % (text if len(text) <= room else text[:room - 3] + '...')

def reason_of(report):
    if hasattr(report, 'wasxfail'):
        return report.wasxfail.removeprefix('reason: ')
    return '' if report.longrepr[2] == 'Skipped' else report.longrepr[2].removeprefix('Skipped: ')

class TerminalReporter:
    def __init__(self, config):
        self.config, self.stats = config, {}
        self.writer = self._tw = Writer(sys.stdout, config.option.color)
        self.began, self.collected, self.session, self.done = time.time(), 0, None, set()
        # What the open line begins with: a file's name or a test's.
        self.heading = None
        style = config.getini('console_output_style')
        is_plain = config.option.capture == 'no' and style != 'progress-even-when-capture-no' or config.option.setup_show or style == 'classic'
        self.progress = None if is_plain else style
    verbosity = property(lambda self: self.config.option.verbose)
    def ensure_newline(self):
        if self.heading:
            self.writer.line()
            self.heading = None
    def write(self, text, **colours):
        self.writer.write(text, **colours)
    def write_line(self, text, **colours):
        self.ensure_newline()
        self.writer.line(str(text), **colours)
    def write_sep(self, sign, title=None, fullwidth=None, **colours):
        self.ensure_newline()
        self.writer.sep(sign, title, fullwidth, **colours)
    def section(self, title, sep='=', **colours):
        self.writer.sep(sep, title, **colours)
    def line(self, text, **colours):
        self.writer.line(text, **colours)
    def getreports(self, name):
        return self.stats.get(name, [])

    def header(self):
        config, line = self.config, self.writer.line
        if self.verbosity < 0:
            return
        self.write_sep('=', 'test session starts', bold=True)
        if not config.option.no_header:
            line('platform %s -- Python %s, pytest-%s, pluggy-1.7.0%s' % (sys.platform, sys.version.split()[0], __version__, ' -- ' + sys.executable if self.verbosity > 0 else ''))
            if config.cache and (self.verbosity > 0 or config.getini('cache_dir') != '.pytest_cache'):
                line('cachedir: ' + config.getini('cache_dir'))
            self._lines(config.pluginmanager.call('report_header', config=config, start_path=config.invocation_params.dir, startdir=config.invocation_params.dir))
            line('rootdir: %s' % config.rootpath)
            if config.inipath:
                line('configfile: ' + os.path.relpath(config.inipath, config.rootpath))
            if config.has_testpaths:
                line('testpaths: ' + ', '.join(config.getini('testpaths')))
            if config.installed:
                line('plugins: ' + ', '.join([name for name, _ in config.installed]))
            self._lines([plugin.header(config) for _, plugin in config.installed if hasattr(plugin, 'header')])
        if self.verbosity > 0 or sys.stdout.isatty():
            self.writer.write('collecting ... ', bold=True)
    def _lines(self, answers):
        for answer in reversed(answers):
            for text in [answer] if isinstance(answer, str) else answer:
                self.writer.line(text)
    def deselect(self, items):
        if items:
            self.stats.setdefault('deselected', []).extend(items)
            self.config.pluginmanager.call('deselected', items=items)
    def tell_collected(self, note):
        if self.verbosity < 0:
            return
        errors, deselected, skipped = [len(self.getreports(name)) for name in ('error', 'deselected', 'skipped')]
        parts = [(True, 'collected ' + counted(self.collected, 'item')), (errors, counted(errors, 'error')), (deselected, '%d deselected' % deselected),
            (skipped, '%d skipped' % skipped), (deselected, '%d selected' % (self.collected - deselected))]
        text = ' / '.join([words for is_said, words in parts if is_said])
        if sys.stdout.isatty():
            self.writer.line('\r' + text.ljust(self.writer.fullwidth - 1), bold=True)
        else:
            self.writer.line(text)
        if note:
            self.writer.line(note)
    def list_tests(self, items):
        if items and self.verbosity >= 0:
            self.writer.line()
        files, shown = {}, []
        for item in items:
            file, chain = item.nodeid.partition('::')[0], item.listchain()[1:]
            files[file] = files.get(file, 0) + 1
            if self.verbosity == -1:
                self.writer.line(item.nodeid)
            for depth, node in enumerate(chain if self.verbosity >= 0 else ()):
                if node not in shown:
                    self.writer.line('  ' * depth + repr(node))
                    if self.verbosity > 0 and node.obj is not None:
                        import inspect
                        for text in (inspect.getdoc(node.obj) or '').splitlines():
                            self.writer.line('  ' * (depth + 1) + text)
            shown = chain
        for file in sorted(files) if self.verbosity < -1 else ():
            self.writer.line('%s: %d' % (file, files[file]))

    def warned(self, warning, item):
        text = warnings.formatwarning(str(warning.message), warning.category, warning.filename, warning.lineno, getattr(warning.message, 'code', None) if warning.category.__module__ == 'pytest' else None)
        where = item.nodeid if item else '%s:%d' % (os.path.relpath(warning.filename, self.config.invocation_params.dir), warning.lineno)
        self.stats.setdefault('warnings', []).append((text, where))
    def status(self, report):
        told = self.config.pluginmanager.call('report_teststatus', first=True, report=report, config=self.config)
        return told or report.status
    def count(self, report):
        session, most = self.session, self.config.option.maxfail
        self.stats.setdefault(self.status(report)[0], []).append(report)
        if report.failed:
            session.testsfailed += 1
            if most and session.testsfailed >= most:
                session.shouldfail = 'stopping after %d failures' % session.testsfailed
    def main_colour(self):
        if 'failed' in self.stats or 'error' in self.stats:
            return 'red'
        if 'warnings' in self.stats or 'xpassed' in self.stats:
            return 'yellow'
        return 'green' if 'passed' in self.stats or len(self.done) < self.session.testscollected else 'yellow'
    def _open(self, heading):
        if heading != self.heading:
            self.heading = heading
            self.writer.write('\n' + heading)
    def _test_heading(self, item):
        heading = self.config.relative(item.nodeid)
        if self.verbosity > 1 and item.location[0] != item.nodeid.partition('::')[0]:
            heading += ' <- ' + item.location[0]
        return heading + ' '
    @property
    def has_lines(self):
        return self.verbosity > 0
    def begin_test(self, item):
        if self.has_lines:
            self._open(self._test_heading(item))
        elif self.verbosity == 0:
            heading = self.config.relative(item.nodeid.partition('::')[0]) + ' '
            if self.progress and self.heading not in (None, heading):
                self._fill()
            self._open(heading)
    def _progress(self):
        total = self.session.testscollected
        if self.progress == 'count':
            return ' [%*d/%d]' % (len(str(total)), len(self.done), total)
        return ' [%3d%%]' % (len(self.done) * 100 // total)
    def _fill(self):
        self.writer.write(self._progress().rjust(self.writer.fullwidth - self.writer.column - 1), **{self.main_colour(): True})
    def report(self, report):
        self.count(report)
        (kind, letter, word), writer = self.status(report), self.writer
        if not letter:
            return
        word, colours = word if isinstance(word, tuple) else (word, {COLOURS.get(kind, 'yellow'): True})
        self.done.add(report.nodeid)
        if not self.has_lines:
            writer.write(letter, **colours)
            if self.progress and len(self.done) < self.session.testscollected and writer.column + len(self._progress()) + 1 >= writer.fullwidth:
                writer.write(self._progress() + '\n', **{self.main_colour(): True})
            return
        if report.when == 'teardown':
            self.heading = None
        self._open(self._test_heading(report.node))
        writer.write(word, **colours)
        reason = reason_of(report) if report.skipped or hasattr(report, 'wasxfail') else ''
        if reason and self.verbosity < 2:
            writer.write(fitted(' (%s)', reason, writer.fullwidth - writer.column - len(' [100%]') - 1))
        elif reason:
            writer.write('\n'.join(textwrap.wrap(' ' * writer.column + ' (%s)' % reason, writer.fullwidth - 8, drop_whitespace=True, replace_whitespace=False))[writer.column:])
        if self.progress:
            self._fill()
    def end_tests(self):
        if self.progress and not self.has_lines and self.done and len(self.done) == self.session.testscollected:
            self._fill()
    def _aside(self, text):
        with self.config.capture.disabled():
            self.writer.write('\n' + text)
    def show_fixture(self, what, definition, param):
        if self.config.option.setup_show:
            used = sorted([name for name in definition.argnames if name != 'request']) if what == 'SETUP' else []
            self._aside('%s%-8s %s %s%s%s' % ('  ' * SCOPES.index(definition.scope), what, definition.scope[0].upper(), definition.argname,
                ' (fixtures used: %s)' % ', '.join(used) if used else '', '' if param is NO_PARAM else '[%s]' % safe_repr(param, 42)))
    def show_test(self, item):
        if self.config.option.setup_show:
            self._aside(' ' * 8 + item.nodeid + (' (fixtures used: %s)' % ', '.join(sorted(item.fixturenames)) if item.fixturenames else ''))
