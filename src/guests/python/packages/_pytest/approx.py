# Numbers, and lists and dicts of them, that are equal within a tolerance.
#@ -
import math
from collections.abc import Mapping

def _is_number(value):
    return isinstance(value, (int, float, complex)) and not isinstance(value, bool) or type(value).__name__ in ('Decimal', 'Fraction')

class Approx:
    __hash__ = None
    def __init__(self, expected, rel, abs, nan_ok):
        self.expected, self.rel, self.abs, self.nan_ok = expected, rel, abs, nan_ok
    def __ne__(self, actual):
        return not self == actual
    def __bool__(self):
        raise AssertionError('approx() is not supported in a boolean context.\nDid you mean: `assert a == approx(b)`?')

class ApproxScalar(Approx):
    @property
    def tolerance(self):
        exact = type(self.expected) if type(self.expected).__name__ == 'Decimal' else float
        least = exact('1e-12') if self.abs is None else self.abs
        if least < 0:
            raise ValueError("absolute tolerance can't be negative: %s" % least)
        if self.rel is None and self.abs is not None:
            return least
        relative = (exact('1e-6') if self.rel is None else self.rel) * abs(self.expected)
        if relative < 0:
            raise ValueError("relative tolerance can't be negative: %s" % relative)
        return max(relative, least)
    def __repr__(self):
        if not _is_number(self.expected) or math.isinf(abs(self.expected)):
            return str(self.expected)
        try:
            within = '???' if self.expected != self.expected else format(self.tolerance, '.1e')
        except ValueError:
            within = '???'
        return '%s ± %s%s' % (self.expected, within, ' ∠ ±180°' if isinstance(self.expected, complex) and self.expected.imag else '')
    def __eq__(self, actual):
        if isinstance(self.expected, bool) and not isinstance(actual, bool):
            return False
        if actual == self.expected:
            return True
        if not _is_number(self.expected) or not _is_number(actual) or math.isinf(abs(self.expected)):
            return False
        if self.expected != self.expected:
            return self.nan_ok and actual != actual
        return abs(self.expected - actual) <= self.tolerance
    def differences(self, actual):
        return ['comparison failed', 'Obtained: %s' % (actual,), 'Expected: %s' % self]

class _Many(Approx):
    def _at(self, key):
        return ApproxScalar(self.expected[key], self.rel, self.abs, self.nan_ok)
    def _table(self, actual, keys):
        wrong = [key for key in keys if self._at(key) != actual[key]]
        gaps = [(abs(self.expected[key] - actual[key]), key) for key in wrong if _is_number(actual[key]) and _is_number(self.expected[key])]
        base = self.expected if isinstance(self, ApproxMapping) else actual
        rows = [('Index', 'Obtained', 'Expected')] + [(str(key), str(actual[key]), str(self._at(key))) for key in wrong]
        widths = [max([len(row[column]) for row in rows]) for column in range(3)]
        return ['comparison failed. Mismatched elements: %d / %d:' % (len(wrong), len(keys)),
            'Max absolute difference: %s' % max([gap for gap, _ in gaps], default=-math.inf),
            'Max relative difference: %s' % max([gap / abs(base[key]) if base[key] else math.inf for gap, key in gaps], default=-math.inf),
            *[' | '.join([text.ljust(width) for text, width in zip(row, widths)]) for row in rows]]

class ApproxMapping(_Many):
    def __repr__(self):
        return 'approx(%r)' % {key: self._at(key) for key in self.expected}
    def __eq__(self, actual):
        return hasattr(actual, 'keys') and set(actual.keys()) == set(self.expected) and all([self._at(key) == actual[key] for key in self.expected])
    def differences(self, actual):
        return self._table(actual, [key for key in self.expected if key in actual])

class ApproxSequenceLike(_Many):
    def __repr__(self):
        parts = [self._at(at) for at in range(len(self.expected))]
        return 'approx(%r)' % (tuple(parts) if isinstance(self.expected, tuple) else parts,)
    def __eq__(self, actual):
        return hasattr(actual, '__len__') and len(actual) == len(self.expected) and all([self._at(at) == each for at, each in enumerate(actual)])
    def differences(self, actual):
        if len(actual) != len(self.expected):
            return ['Impossible to compare lists with different sizes.', 'Lengths: %d and %d' % (len(self.expected), len(actual))]
        return self._table(actual, range(len(actual)))

def approx(expected, rel=None, abs=None, nan_ok=False):
    kind = ApproxScalar
    if isinstance(expected, Mapping):
        kind = ApproxMapping
        for key, value in expected.items():
            if isinstance(value, type(expected)):
                raise TypeError('pytest.approx() does not support nested dictionaries: key=%r value=%r\n  full mapping=%r' % (key, value, expected))
    elif hasattr(expected, '__len__') and not isinstance(expected, (str, bytes)):
        if not hasattr(expected, '__getitem__'):
            raise TypeError('pytest.approx() only supports ordered sequences, but got: %r' % (expected,))
        kind = ApproxSequenceLike
        for at, value in enumerate(expected):
            if isinstance(value, type(expected)):
                raise TypeError('pytest.approx() does not support nested data structures: %r at index %d\n  full sequence: %r' % (value, at, expected))
    return kind(expected, rel, abs, nan_ok)
