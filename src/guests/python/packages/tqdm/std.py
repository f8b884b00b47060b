# The progress bar: what it counts, when it is drawn, and its line.
import atexit
import os
import sys
import time

_BLOCKS = ' ▏▎▍▌▋▊▉█'
_COLOURS = 'BLACK RED GREEN YELLOW BLUE MAGENTA CYAN WHITE'.split()

def _bar(fraction, width, signs, colour):
    full, part = divmod(int(min(max(fraction, 0), 1) * width * (len(signs) - 1)), len(signs) - 1)
    text = (signs[-1] * full + signs[part]).ljust(width, signs[0])[:width]
    if colour and colour.upper() in _COLOURS:
        return '\033[%dm%s\033[0m' % (30 + _COLOURS.index(colour.upper()), text)
    return '\033[38;2;%d;%d;%dm%s\033[0m' % (*bytes.fromhex(colour[1:]), text) if colour and colour[0] == '#' else text

class _Bar:
    """Stands for `{bar}` until it is known what room the rest leaves."""
    def __init__(self, *looks):
        self.looks = looks
    def draw(self, width):
        return _bar(self.looks[0], width, *self.looks[1:])
    def __format__(self, spec):
        return self.draw(int(spec)) if spec.isdigit() else '' if spec else '\0'

def _columns(file):
    try:
        return os.get_terminal_size(file.fileno()).columns - 1 if file.isatty() else None
    except (AttributeError, OSError):
        return None

class tqdm:
    _open = []
    def __init__(self, iterable=None, desc=None, total=None, leave=True, file=None, ncols=None, mininterval=0.1, maxinterval=10.0, miniters=None, ascii=None, disable=False, unit='it',
                 unit_scale=False, dynamic_ncols=False, smoothing=0.3, bar_format=None, initial=0, position=None, postfix=None, unit_divisor=1000, colour=None, delay=0.0):
        self.iterable, self.desc, self.leave, self.fp, self.n, self.initial = iterable, desc or '', leave, sys.stderr if file is None else file, initial, initial
        self.total = len(iterable) if total is None and hasattr(iterable, '__len__') else total
        self.ncols, self.mininterval, self.miniters, self.ascii, self.smoothing, self.delay = _columns(self.fp) if ncols is None else ncols, mininterval, miniters or 0, ascii, smoothing, delay
        self.unit, self.unit_scale, self.unit_divisor, self.bar_format, self.colour, self.postfix = unit, unit_scale, unit_divisor, bar_format, colour, postfix
        self.disable = not self.fp.isatty() if disable is None else disable
        self.pos = min(set(range(len(self._open) + 1)) - {bar.pos for bar in self._open}) if position is None else position
        self._width = 0
        if ascii is None:
            self.ascii = not (getattr(self.fp, 'encoding', None) or '').lower().startswith('utf')
        self._start()
        if isinstance(postfix, dict):
            self.set_postfix(refresh=False, **postfix)
        if not self.disable:
            self._open.append(self)
            if not delay:
                self.refresh()
    def _start(self):
        self.start_t = self.last_print_t = time.time()
        self.last_print_n, self._recent = self.n, (0, 0)

    @staticmethod
    def format_sizeof(num, suffix='', divisor=1000):
        for prefix in ['', *'kMGTPEZY']:
            if abs(num) < 999.5 or prefix == 'Y':
                return '%.*f%s%s' % (2 if abs(num) < 9.995 else 1 if abs(num) < 99.95 else 0, num, prefix, suffix)
            num /= divisor
    @staticmethod
    def format_interval(t):
        t = int(t)
        return ('%d:' % (t // 3600) if t >= 3600 else '') + '%02d:%02d' % (t // 60 % 60, t % 60)
    @staticmethod
    def format_num(n):
        return min(str(n), format(n, '.3g').replace('e+0', 'e+').replace('e-0', 'e-'), key=len)
    @staticmethod
    def format_meter(n, total, elapsed, ncols=None, prefix='', ascii=False, unit='it', unit_scale=False, rate=None, bar_format=None, postfix=None, unit_divisor=1000, initial=0, colour=None):
        if total and n >= total + 0.5:
            total = None
        if unit_scale and unit_scale != 1:
            n, total, rate, unit_scale = n * unit_scale, total and total * unit_scale, rate and rate * unit_scale, False
        if rate is None and elapsed:
            rate = (n - initial) / elapsed
        speed = lambda value: '?' if not rate else tqdm.format_sizeof(value) if unit_scale else '%5.2f' % value
        count = lambda value: '?' if value is None else tqdm.format_sizeof(value, divisor=unit_divisor) if unit_scale else str(value)
        left_s, fraction = (total - n) / rate if rate and total else 0, n / total if total else 0
        known = dict(n=n, n_fmt=count(n), total=total, total_fmt=count(total), elapsed=tqdm.format_interval(elapsed), elapsed_s=elapsed, ncols=ncols, desc=prefix or '', unit=unit, rate=rate,
                     rate_noinv_fmt='%s%s/s' % (speed(rate), unit), rate_inv_fmt='%ss/%s' % (speed(rate and 1 / rate), unit), postfix=', ' + postfix if postfix and isinstance(postfix, str) else postfix or '',
                     remaining=tqdm.format_interval(left_s) if rate else '?', remaining_s=left_s, percentage=100 * fraction)
        known['rate_fmt'] = known['rate_inv_fmt' if rate and rate < 1 else 'rate_noinv_fmt']
        title = prefix.removesuffix(': ') + ': ' if prefix else ''
        if not total and not bar_format:
            return title + '{n_fmt}{unit} [{elapsed}, {rate_fmt}{postfix}]'.format(**known)
        known.update(l_bar=title + ('%3.0f%%|' % (100 * fraction) if total else '|'), r_bar='| {n_fmt}/{total_fmt} [{elapsed}<{remaining}, {rate_fmt}{postfix}]'.format(**known))
        if ncols == 0 and total:
            return known['l_bar'][:-1] + known['r_bar'][1:]
        bar = _Bar(fraction, ' 123456789#' if ascii is True else ascii or _BLOCKS, colour)
        line = (bar_format or '{l_bar}{bar}{r_bar}').replace('{desc}: ', '' if total and not prefix else '{desc}: ').format(bar=bar, **known)
        room = ncols - len(line) + 1 if ncols else 10
        return (line if room > 0 else line[:ncols]).replace('\0', bar.draw(max(room, 1)))
    @property
    def format_dict(self):
        steps, seconds = self._recent
        return dict(n=self.n, total=self.total, elapsed=time.time() - self.start_t, ncols=self.ncols, prefix=self.desc, ascii=self.ascii, unit=self.unit, unit_scale=self.unit_scale,
                    rate=steps / seconds if seconds else None, bar_format=self.bar_format, postfix=self.postfix, unit_divisor=self.unit_divisor, initial=self.initial, colour=self.colour)
    def __str__(self):
        return self.format_meter(**self.format_dict)

    def display(self, msg=None, pos=None):
        line, pos = str(self) if msg is None else msg, self.pos if pos is None else pos
        self.fp.write('\n' * pos + '\r' + line.ljust(self._width) + '\033[A' * pos)
        self.fp.flush()
        self._width = len(line)
    def refresh(self):
        if not self.disable:
            self.display()
    def clear(self):
        if not self.disable:
            self.fp.write('\n' * self.pos)
            self.display('', 0)
            self.fp.write('\r' + '\033[A' * self.pos)
    def update(self, n=1):
        if self.disable:
            return None
        self.n += n
        now = time.time()
        if now - self.last_print_t >= self.mininterval and self.n - self.last_print_n >= self.miniters and now >= self.start_t + self.delay:
            if self.smoothing:
                self._recent = [(1 - self.smoothing) * old + new for old, new in zip(self._recent, (self.n - self.last_print_n, now - self.last_print_t))]
            self.refresh()
            self.last_print_n, self.last_print_t = self.n, now
            return True
    def close(self):
        if self.disable:
            return
        self.disable, self._recent = True, (0, 0)
        self._open.remove(self)
        if self.last_print_t < self.start_t + self.delay:
            return
        if self.leave or self.leave is None and self.pos == 0:
            self.display(pos=0)
            self.fp.write('\n')
        else:
            self.display('')
            self.fp.write('' if self.pos else '\r')
    def reset(self, total=None):
        self.n, self.total = 0, self.total if total is None else total
        self._start()
        self.refresh()
    def set_description_str(self, desc=None, refresh=True):
        self.desc = desc or ''
        if refresh:
            self.refresh()
    def set_description(self, desc=None, refresh=True):
        self.set_description_str(desc and desc + ': ', refresh)
    def set_postfix_str(self, s='', refresh=True):
        self.postfix = str(s)
        if refresh:
            self.refresh()
    def set_postfix(self, ordered_dict=None, refresh=True, **more):
        pairs = {**dict(ordered_dict or ()), **dict(sorted(more.items()))}
        self.set_postfix_str(', '.join('%s=%s' % (key, self.format_num(value) if isinstance(value, (int, float)) else str(value).strip()) for key, value in pairs.items()), refresh)
    @classmethod
    def write(cls, s, file=None, end='\n'):
        file = sys.stdout if file is None else file
        in_the_way = [bar for bar in cls._open if bar.fp is file or {bar.fp, file} <= {sys.stdout, sys.stderr}]
        for bar in in_the_way:
            bar.clear()
        file.write(s + end)
        for bar in in_the_way:
            bar.refresh()
    @classmethod
    def pandas(cls, **options):
        raise NotImplementedError('not simulated: pandas')
    def __iter__(self):
        try:
            for item in self.iterable:
                yield item
                self.update()
        finally:
            self.close()
    def __len__(self):
        return len(self.iterable) if hasattr(self.iterable, '__len__') else self.total
    def __bool__(self):
        return bool(self.iterable) if self.total is None else self.total > 0
    def __enter__(self):
        return self
    def __exit__(self, *error):
        self.close()

def _close_all():
    for bar in tqdm._open[:]:
        bar.close()
atexit.register(_close_all)

def trange(*args, **options):
    return tqdm(range(*args), **options)
