# A bar that fills in a terminal; elsewhere only its label is written.
#@ -
import sys
import time
from .utils import echo, is_terminal, unstyle

class progressbar:
    def __init__(self, iterable=None, length=None, label=None, hidden=False, show_eta=True, show_percent=None, show_pos=False, item_show_func=None, fill_char='#',
            empty_char='-', bar_template='%(label)s  [%(bar)s]  %(info)s', info_sep='  ', width=36, file=None, color=None, update_min_steps=1):
        if iterable is None and length is None:
            raise TypeError('iterable or length is required')
        self.iterable = range(length) if iterable is None else iterable
        self.length = len(iterable) if length is None and hasattr(iterable, '__len__') else length
        self.label, self.hidden, self.show_eta, self.show_pos, self.item_show_func = label or '', hidden, show_eta, show_pos, item_show_func
        self.show_percent = not show_pos if show_percent is None else show_percent
        self.fill_char, self.empty_char, self.bar_template, self.info_sep, self.width = fill_char, empty_char, bar_template, info_sep, width or 36
        self.file, self.color, self.pos, self.finished, self.current_item = file or sys.stdout, color, 0, False, None
        self._began, self._last, self._widest = time.time(), None, 0
    def __enter__(self):
        self.render_progress()
        return self
    def __exit__(self, *error):
        if not self.hidden and is_terminal(self.file):
            echo('\x1b[?25h', self.file)
    def __iter__(self):
        for self.current_item in self.iterable:
            self.render_progress()
            yield self.current_item
            self.update(1)
        self.finish()
        self.render_progress()
    def update(self, n_steps, current_item=None):
        self.pos += n_steps
        self.current_item = self.current_item if current_item is None else current_item
        self.finished = self.length is not None and self.pos >= self.length
        self.render_progress()
    def finish(self):
        self.finished, self.current_item = True, None
    @property
    def pct(self):
        return 1.0 if self.finished else min(self.pos / self.length, 1.0) if self.length else 0.0
    def _line(self):
        filled, spent = int(self.pct * self.width), time.time() - self._began
        left = int(spent / self.pos * (self.length - self.pos)) if self.show_eta and self.length and self.pos and spent >= 1 and not self.finished else None
        info = [self.show_pos and str(self.pos) + ('' if self.length is None else '/%d' % self.length), self.show_percent and self.length is not None and '%3d%%' % (self.pct * 100),
            left is not None and '%02d:%02d:%02d' % (left // 3600, left // 60 % 60, left % 60), self.item_show_func and self.item_show_func(self.current_item)]
        return (self.bar_template % {'label': self.label, 'bar': self.fill_char * filled + self.empty_char * (self.width - filled), 'info': self.info_sep.join(filter(None, info))}).rstrip()
    def render_progress(self):
        text = self.label + '\n'
        if is_terminal(self.file):
            line = self._line()
            self._widest = max(self._widest, len(unstyle(line)))
            text = '\r\x1b[?25l' + line + ' ' * (self._widest - len(unstyle(line)))
        if text != self._last and not self.hidden:
            self._last = text
            echo(text, self.file, nl=False, color=self.color)
