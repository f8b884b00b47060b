# Where a project's root is, and what its pytest.ini, pyproject.toml, tox.ini or setup.cfg says.
#@ -
import os
from pathlib import Path
from .outcomes import UsageError

def _sections(path):
    sections, current, name = {}, None, None
    for number, line in enumerate(path.read_text(encoding='utf-8-sig').splitlines(), 1):
        text = line.strip()
        if not text or text[0] in '#;':
            continue
        if line[0] == '[' and ']' in line:
            current, name = sections.setdefault(line[1:line.index(']')], {}), None
        elif line[0].isspace():
            if name is None:
                raise UsageError('%s:%d: unexpected value continuation' % (path, number))
            current[name] = (current[name] + '\n' + text).lstrip('\n')
        else:
            cuts = [line.index(sign) for sign in '=:' if sign in line]
            if not cuts:
                raise UsageError('%s:%d: unexpected line: %r' % (path, number, line))
            if current is None:
                raise UsageError('%s:%d: no section header defined' % (path, number))
            name = line[:min(cuts)].strip()
            if name in current:
                raise UsageError('%s:%d: duplicate name %r' % (path, number, name))
            current[name] = line[min(cuts) + 1:].strip()
    return sections

def read(path):
    """None where the file says nothing to pytest."""
    if path.suffix == '.toml':
        try:
            import tomllib
        except ImportError:
            import tomli as tomllib
        try:
            found = tomllib.loads(path.read_text(encoding='utf-8')).get('tool', {}).get('pytest', {}).get('ini_options')
        except tomllib.TOMLDecodeError as error:
            raise UsageError('%s: %s' % (path, error))
        return found and {name: value if isinstance(value, list) else str(value) for name, value in found.items()}
    sections = _sections(path)
    if path.suffix == '.cfg':
        if 'pytest' in sections and 'tool:pytest' not in sections:
            raise UsageError('[pytest] section in setup.cfg files is no longer supported, change to [tool:pytest] instead.')
        return sections.get('tool:pytest')
    return sections.get('pytest', {} if path.name == 'pytest.ini' else None)

def locate(args, given):
    """The root, the file of settings and what it says."""
    if given:
        path = Path(os.path.abspath(given))
        return path.parent, path, read(path) or {}
    paths = [os.path.abspath(each.partition('::')[0]) for each in args]
    folders = [each if os.path.isdir(each) else os.path.dirname(each) for each in paths if os.path.exists(each)]
    start = Path(os.path.commonpath(folders or [os.getcwd()]))
    upwards = [start, *start.parents]
    for folder in upwards:
        for name in ('pytest.ini', '.pytest.ini', 'pyproject.toml', 'tox.ini', 'setup.cfg'):
            found = read(folder / name) if (folder / name).is_file() else None
            if found is not None:
                return folder, folder / name, found
    for name in ('pyproject.toml', 'setup.py'):
        for folder in upwards:
            if (folder / name).is_file():
                return folder, folder / name if name == 'pyproject.toml' else None, {}
    common = os.path.commonpath([os.getcwd(), str(start)])
    return start if common == '/' else Path(common), None, {}
