# The report after the tests: errors, failures, warnings, the short summary and the last line.
#@ -
import os
import time
from .explaining import is_on_ci
from .terminal import COLOURS, counted, fitted, reason_of

KINDS = ('failed', 'passed', 'skipped', 'deselected', 'xfailed', 'xpassed', 'warnings', 'error')

def _letters(option):
    letters = ''
    for each in option.reportchars:
        each = each.lower() if each in 'FS' else each
        letters = {'a': 'sxXEf', 'A': 'PpsxXEf', 'N': ''}.get(each, letters if each in letters else letters + each)
    return letters

class Summary:
    def __init__(self, terminal):
        self.terminal, self.writer, self.config, self.option = terminal, terminal.writer, terminal.config, terminal.config.option
        self.reports, self.letters = terminal.getreports, _letters(self.option)
    def write(self, status):
        if self.option.tb != 'no':
            self._errors()
            self._failures()
        self._warnings()
        for letter, kind, title in (('P', 'passed', 'PASSES'), ('X', 'xpassed', 'XPASSES')):
            if letter in self.letters and self.option.tb != 'no' and self.reports(kind):
                self.terminal.write_sep('=', title)
                for report in self.reports(kind):
                    if report.sections:
                        self.terminal.write_sep('_', report.head_line, green=True, bold=True)
                    self._sections(report.sections + self._of_teardown(report))
        if self.option.junitxml:
            self.terminal.write_sep('-', 'generated xml file: ' + os.path.abspath(self.option.junitxml))
        self.config.pluginmanager.call('terminal_summary', terminalreporter=self.terminal, exitstatus=status, config=self.config)
        self._durations()
        self._short()
    def _sections(self, sections):
        for title, text in sections:
            if self.option.show_capture == 'all' or self.option.show_capture != 'no' and self.option.show_capture in title:
                self.writer.sep('-', title)
                self.writer.line(text.removesuffix('\n'))
    def _of_teardown(self, report):
        return [each for other in self.reports('') if other.when == 'teardown' and other.nodeid == report.nodeid for each in other.sections if 'teardown' in each[0]]
    def _whole(self, title, report):
        self.terminal.write_sep('_', title, red=True, bold=True)
        report.longrepr.toterminal(self.writer) if hasattr(report.longrepr, 'toterminal') else self.writer.line(str(report.longrepr))
        self._sections(report.sections)
    def _errors(self):
        if self.reports('error'):
            self.terminal.write_sep('=', 'ERRORS')
        for report in self.reports('error'):
            self._whole('ERROR collecting ' + report.head_line if report.when == 'collect' else 'ERROR at %s of %s' % (report.when, report.head_line), report)
    def _failures(self):
        if self.reports('failed'):
            self.terminal.write_sep('=', 'FAILURES')
        for report in self.reports('failed'):
            crash = getattr(report.longrepr, 'reprcrash', None)
            if self.option.tb == 'line':
                self.writer.line('%s:%d: %s' % (crash.path, crash.lineno, crash.message.partition('\n')[0]) if crash else str(report.longrepr)[:50])
            else:
                self._whole(report.head_line, report)
                self._sections(self._of_teardown(report))
    def _warnings(self):
        places = {}
        for text, where in self.reports('warnings'):
            places.setdefault(text, []).append(where)
        if not places or self.option.disable_warnings:
            return
        self.terminal.write_sep('=', 'warnings summary', yellow=True)
        for text, where in places.items():
            files = [each.partition('::')[0] for each in where]
            self.writer.line('\n'.join(where if len(where) < 10 else ['%s: %s' % (file, counted(files.count(file), 'warning')) for file in dict.fromkeys(files)]))
            self.writer.line('\n'.join(['  ' + line for line in text.splitlines()]).rstrip() + '\n')
        self.writer.line('-- Docs: https://docs.pytest.org/en/stable/how-to/capture-warnings.html')
    def _durations(self):
        most, least = self.option.durations, self.option.durations_min
        reports = [each for reports in self.terminal.stats.values() for each in reports if getattr(each, 'when', 'collect') != 'collect']
        if most is None or not reports:
            return
        reports = sorted(reports, key=lambda each: -each.duration)[:most or None]
        self.terminal.write_sep('=', 'slowest %d durations' % most if most else 'slowest durations')
        shown = [each for each in reports if each.duration >= least or self.option.verbose > 1]
        for each in shown:
            self.writer.line('%.2fs %-8s %s' % (each.duration, each.when, each.nodeid))
        if len(shown) < len(reports):
            self.writer.line('\n(%d durations < %gs hidden.  Use -vv to show these durations.)' % (len(reports) - len(shown), least))
    def _named(self, report):
        kind, _, word = self.terminal.status(report)
        word = word[0] if isinstance(word, tuple) else word
        path, colons, rest = self.config.relative(report.nodeid).partition('::')
        line = '%s %s%s%s' % (self.writer.markup(word, **{COLOURS.get(kind, 'yellow'): True}), path, colons, self.writer.markup(rest, bold=True))
        said = report.skipped or hasattr(report, 'wasxfail')
        crash, after = getattr(report.longrepr, 'reprcrash', None), ''
        if said:
            reason = report.longrepr[2] if kind == 'skipped' else report.wasxfail
            after = reason and ' - ' + reason
        elif crash:
            is_whole = is_on_ci() or self.option.verbose > 1
            # The real one cannot measure a line with colours, and takes it for empty.
            after = ' - ' + crash.message if is_whole else fitted(' - %s', crash.message, self.writer.fullwidth - (-1 if self.writer.hasmarkup else len(line)))
        return line + after
    def _skips(self):
        counts = {}
        for report in self.reports('skipped'):
            file, line, _ = report.longrepr
            is_of_many = report.when == 'setup' and 'skip' in report.keywords and not hasattr(report.node.function, 'pytestmark')
            key = os.path.relpath(file or '.', self.config.invocation_params.dir) + ('' if is_of_many else ':%d' % line), reason_of(report) or 'Skipped'
            counts[key] = counts.get(key, 0) + 1
        return ['%s [%d] %s: %s' % (self.writer.markup('SKIPPED', yellow=True), count, *key) for key, count in counts.items()]
    def _short(self):
        kinds, lines = {'f': 'failed', 'E': 'error', 'p': 'passed', 'x': 'xfailed', 'X': 'xpassed', 's': 'skipped'}, []
        for letter in self.letters:
            lines += self._skips() if letter == 's' and not self.option.no_fold_skipped else [self._named(each) for each in self.reports(kinds.get(letter))]
        if lines:
            self.terminal.write_sep('=', 'short test summary info', cyan=True, bold=True)
            self.writer.line('\n'.join(lines))
    def _collected(self):
        total, deselected, errors = self.terminal.collected, len(self.reports('deselected')), len(self.reports('error'))
        if total == deselected:
            parts = [('no tests collected' + (' (%d deselected)' % deselected if total else ''), 'yellow')]
        else:
            parts = [('%d/%d tests collected (%d deselected)' % (total - deselected, total, deselected) if deselected else counted(total, 'test') + ' collected', 'green')]
        return parts + [(counted(errors, 'error'), 'red')] * bool(errors)
    def last_line(self):
        if self.option.verbose < -1:
            return
        markup, seconds = self.writer.markup, time.time() - self.terminal.began
        if self.option.collectonly:
            parts = self._collected()
            main = parts[-1][1]
        else:
            kinds, main = [kind for kind in dict.fromkeys(KINDS + tuple(self.terminal.stats)) if kind and self.reports(kind)], self.terminal.main_colour()
            words = lambda kind, count: counted(count, kind.rstrip('s')) if kind in ('error', 'warnings') else '%d %s' % (count, kind)
            parts = [(words(kind, len(self.reports(kind))), COLOURS.get(kind, 'yellow')) for kind in kinds] or [('no tests ran', 'yellow')]
        took = ' in %.2fs' % seconds + (' (%d:%02d:%02d)' % (seconds // 3600, seconds // 60 % 60, seconds % 60) if seconds >= 60 else '')
        text = ', '.join([markup(words, **{colour: True, 'bold': colour == main and words != 'no tests ran'}) for words, colour in parts]) + markup(took, **{main: True})
        if self.option.verbose < 0:
            return self.terminal.write_line(text, **{main: True})
        text += markup('.', **{main: True}).partition('.')[0]
        self.terminal.write_sep('=', text, self.writer.fullwidth + len(text) - len(', '.join([words for words, _ in parts]) + took), **{main: True})
