# Versions as PEP 440 writes and orders them.
#@ -
import re

_FORM = re.compile(r'v?(?:(\d+)!)?(\d+(?:\.\d+)*)(?:[-_.]?(alpha|a|beta|b|preview|pre|c|rc)[-_.]?(\d+)?)?(?:-(\d+)|[-_.]?(post|rev|r)[-_.]?(\d+)?)?'
    r'(?:[-_.]?(dev)[-_.]?(\d+)?)?(?:\+([a-z0-9]+(?:[-_.][a-z0-9]+)*))?')

class InvalidVersion(ValueError):
    pass

class Version:
    def __init__(self, version):
        found = _FORM.fullmatch(version.strip().lower())
        if not found:
            raise InvalidVersion('Invalid version: %r' % version)
        epoch, release, stage, number, bare_post, post, post_number, dev, dev_number, local = found.groups()
        self.epoch, self.release = int(epoch or 0), tuple([int(each) for each in release.split('.')])
        self.pre = stage and (stage[0] if stage[0] in 'ab' else 'rc', int(number or 0))
        self.post = int(bare_post or post_number or 0) if bare_post or post else None
        self.dev = int(dev_number or 0) if dev else None
        parts = [int(each) if each.isdigit() else each for each in re.split('[-_.]', local)] if local else []
        self.local = '.'.join(map(str, parts)) or None
        numbers = list(self.release)
        while numbers and numbers[-1] == 0:
            numbers.pop()
        # 1.0.dev1 comes before 1.0a1, and 1.0 after 1.0rc1.
        stage = self.pre or ('' if self.post is None and dev else 'z', 0)
        self._key = (self.epoch, tuple(numbers), stage, -1 if self.post is None else self.post, (not dev, self.dev or 0), tuple([(isinstance(each, int), each) for each in parts]))
    major = property(lambda self: self.release[0])
    minor = property(lambda self: (self.release + (0,))[1])
    micro = property(lambda self: (self.release + (0, 0))[2])
    is_prerelease = property(lambda self: self.pre is not None or self.dev is not None)
    is_postrelease = property(lambda self: self.post is not None)
    is_devrelease = property(lambda self: self.dev is not None)
    @property
    def base_version(self):
        return ('%d!' % self.epoch if self.epoch else '') + '.'.join(map(str, self.release))
    @property
    def public(self):
        return self.base_version + ('%s%d' % self.pre if self.pre else '') + ('.post%d' % self.post if self.is_postrelease else '') + ('.dev%d' % self.dev if self.is_devrelease else '')
    def __str__(self):
        return self.public + ('+' + self.local if self.local else '')
    def __repr__(self):
        return '<Version(%r)>' % str(self)
    def __hash__(self):
        return hash(self._key)
    def __eq__(self, other):
        return self._key == other._key if isinstance(other, Version) else NotImplemented
    def __lt__(self, other):
        return self._key < other._key if isinstance(other, Version) else NotImplemented
    def __le__(self, other):
        return self._key <= other._key if isinstance(other, Version) else NotImplemented
    def __gt__(self, other):
        return self._key > other._key if isinstance(other, Version) else NotImplemented
    def __ge__(self, other):
        return self._key >= other._key if isinstance(other, Version) else NotImplemented

def parse(version):
    return Version(version)
