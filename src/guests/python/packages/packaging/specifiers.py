# Ranges of versions, such as ">=1.0,<2" (PEP 440).
#@ -
import re
from .version import InvalidVersion, Version

class InvalidSpecifier(ValueError):
    pass

def _version(item):
    try:
        return item if isinstance(item, Version) else Version(item)
    except InvalidVersion:
        return None

def _begins(version, epoch, numbers):
    return version.epoch == epoch and (version.release + (0,) * len(numbers))[:len(numbers)] == numbers

class _Range:
    def __repr__(self):
        return '<%s(%r%s)>' % (type(self).__name__, str(self), '' if self._prereleases is None else ', prereleases=%r' % self._prereleases)
    def __eq__(self, other):
        other = type(self)(other) if isinstance(other, str) else other
        return isinstance(other, _Range) and self._key() == other._key()
    def __hash__(self):
        return hash(self._key())
    def __contains__(self, item):
        return self.contains(item)
    def contains(self, item, prereleases=None):
        return bool(list(self.filter([item], prereleases)))
    def filter(self, iterable, prereleases=None):
        """Unless it is said, prereleases are taken where nothing else fits."""
        allowed = self.prereleases if prereleases is None else prereleases
        fitting = [each for each in iterable if _version(each) is not None and self._holds(_version(each))]
        finals = [each for each in fitting if not _version(each).is_prerelease]
        is_refused = prereleases is False or prereleases is None and self._prereleases is False
        return iter(fitting if allowed else finals if finals or is_refused else fitting)

class Specifier(_Range):
    def __init__(self, spec='', prereleases=None):
        found = re.fullmatch(r'\s*(===|~=|==|!=|<=|>=|<|>)\s*(\S+)\s*', spec)
        self.operator, self.version = found.groups() if found else ('', '')
        self._is_series, self._prereleases = self.version.endswith('.*') and self.operator in ('==', '!='), prereleases
        self._limit = limit = _version(self.version[:-2] if self._is_series else self.version)
        if self.operator != '===' and (limit is None or self.operator == '~=' and len(limit.release) < 2 or limit.local and self.operator not in ('==', '!=')):
            raise InvalidSpecifier('Invalid specifier: %r' % spec)
    def __str__(self):
        return self.operator + self.version
    def _key(self):
        return frozenset([(self.operator, self.version if self._is_series or self.operator in ('~=', '===') else self._limit)])
    @property
    def prereleases(self):
        return self.operator != '!=' and self._limit is not None and self._limit.is_prerelease if self._prereleases is None else self._prereleases
    def _holds(self, version):
        sign, limit, public = self.operator, self._limit, Version(version.public)
        if sign == '===':
            return str(version) == self.version.lower()
        if sign in ('==', '!='):
            return (_begins(version, limit.epoch, limit.release) if self._is_series else (version if limit.local else public) == limit) == (sign == '==')
        if sign == '~=':
            return public >= limit and _begins(version, limit.epoch, limit.release[:-1])
        is_same_release = Version(version.base_version) == Version(limit.base_version)
        if sign == '<':
            return public < limit and not (is_same_release and version.is_prerelease and not limit.is_prerelease)
        if sign == '>':
            return public > limit and not (is_same_release and version.is_postrelease and not limit.is_postrelease and version.pre == limit.pre)
        return public <= limit if sign == '<=' else public >= limit

class SpecifierSet(_Range):
    def __init__(self, specifiers='', prereleases=None):
        parts = [Specifier(each.strip()) for each in specifiers.split(',') if each.strip()] if isinstance(specifiers, str) else specifiers
        self._parts, self._prereleases = list(dict.fromkeys(parts)), prereleases
    def __str__(self):
        return ','.join(sorted(map(str, self._parts)))
    def __iter__(self):
        return iter(self._parts)
    def __len__(self):
        return len(self._parts)
    def __and__(self, other):
        return SpecifierSet(self._parts + list(SpecifierSet(other)), self._prereleases)
    def _key(self):
        return frozenset([key for each in self._parts for key in each._key()])
    @property
    def prereleases(self):
        return any([each.prereleases for each in self._parts]) or None if self._prereleases is None else self._prereleases
    def _holds(self, version):
        return all([each._holds(version) for each in self._parts])
