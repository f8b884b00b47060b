# Our own configparser, with the interface of CPython's.
class Error(Exception):
    pass
class NoSectionError(Error):
    def __init__(self, section):
        super().__init__('No section: %r' % (section,))
class NoOptionError(Error):
    def __init__(self, option, section):
        super().__init__('No option %r in section: %r' % (option, section))
_NONE = object()
_BOOLEANS = {'1': True, 'yes': True, 'true': True, 'on': True, '0': False, 'no': False, 'false': False, 'off': False}
class SectionProxy:
    def __init__(self, parser, name):
        self.parser, self.name = parser, name
    def __getitem__(self, key):
        if key not in self:
            raise KeyError(key)
        return self.parser.get(self.name, key)
    def __setitem__(self, key, value):
        self.parser.set(self.name, key, value)
    def __contains__(self, key):
        return self.parser.has_option(self.name, key)
    def __iter__(self):
        return iter(self.parser.options(self.name))
    def keys(self):
        return self.parser.options(self.name)
    def items(self):
        return self.parser.items(self.name)
    def get(self, key, fallback=None):
        return self.parser.get(self.name, key, fallback=fallback)
    def getint(self, key, fallback=None):
        return self.parser.getint(self.name, key, fallback=fallback)
    def getfloat(self, key, fallback=None):
        return self.parser.getfloat(self.name, key, fallback=fallback)
    def getboolean(self, key, fallback=None):
        return self.parser.getboolean(self.name, key, fallback=fallback)
class ConfigParser:
    def __init__(self, defaults=None, allow_no_value=False, interpolation=None):
        self._all = {'DEFAULT': {k.lower(): str(v) for k, v in (defaults or {}).items()}}
    def read_string(self, text):
        now = None
        for line in text.splitlines():
            if not line.strip() or line.strip()[0] in '#;':
                continue
            if line[0] == '[':
                now = self._all.setdefault(line[1:line.index(']')], {})
                key = None
            elif line[0].isspace() and key:
                now[key] += '\n' + line.strip()
            else:
                at = min([i for i in (line.find('='), line.find(':')) if i >= 0] or [len(line)])
                key = line[:at].strip().lower()
                now[key] = line[at + 1:].strip()
    def read(self, names, encoding=None):
        found = []
        for name in [names] if isinstance(names, str) else names:
            try:
                with open(name) as file:
                    self.read_string(file.read())
                found.append(name)
            except OSError:
                pass
        return found
    def read_file(self, f, source=None):
        self.read_string(''.join(f))
    def defaults(self):
        return self._all['DEFAULT']
    def keys(self):
        return list(self._all)
    def remove_section(self, section):
        return self.has_section(section) and self._all.pop(section) is not None
    def remove_option(self, section, option):
        return self._section(section).pop(option.lower(), _NONE) is not _NONE
    def read_dict(self, values):
        for name, section in values.items():
            self[name] = section
    def sections(self):
        return [name for name in self._all if name != 'DEFAULT']
    def has_section(self, section):
        return section in self.sections()
    def add_section(self, section):
        self._all[section] = {}
    def options(self, section):
        return list({**self._section(section), **self._all['DEFAULT']})
    def has_option(self, section, option):
        return section in self._all and option.lower() in self.options(section)
    def items(self, section):
        return [(key, self.get(section, key)) for key in self.options(section)]
    def _section(self, section):
        if section not in self._all:
            raise NoSectionError(section)
        return self._all[section]
    def get(self, section, option, *, fallback=_NONE):
        if not self.has_option(section, option):
            if fallback is not _NONE:
                return fallback
            self._section(section)
            raise NoOptionError(option, section)
        return {**self._all['DEFAULT'], **self._all[section]}[option.lower()]
    def _as(self, kind, section, option, fallback):
        value = self.get(section, option, fallback=fallback)
        return kind(value) if isinstance(value, str) else value
    def getint(self, section, option, *, fallback=_NONE):
        return self._as(int, section, option, fallback)
    def getfloat(self, section, option, *, fallback=_NONE):
        return self._as(float, section, option, fallback)
    def getboolean(self, section, option, *, fallback=_NONE):
        return self._as(lambda text: _BOOLEANS[text.lower()], section, option, fallback)
    def set(self, section, option, value):
        self._section(section)[option.lower()] = value
    def __getitem__(self, section):
        if section not in self._all:
            raise KeyError(section)
        return SectionProxy(self, section)
    def __setitem__(self, section, values):
        self._all[section] = {key.lower(): str(value) for key, value in values.items()}
    def __contains__(self, section):
        return section in self._all
    def __iter__(self):
        return iter(self._all)
    def write(self, file):
        for name, values in self._all.items():
            if name != 'DEFAULT' or values:
                file.write('[%s]\n' % name + ''.join(['%s = %s\n' % pair for pair in values.items()]) + '\n')
RawConfigParser = ConfigParser
