# What one run keeps for the next in .pytest_cache, and the options that go by it: --lf, --ff, --nf, --sw.
#@ -
import json
import os
import shutil
from .terminal import counted

FILES = {'.gitignore': '# Created by pytest automatically.\n*\n', 'CACHEDIR.TAG': 'Signature: 8a477f597d28d172789f06886806bc55\n',
    'README.md': '# pytest cache directory #\n\nWhat `--lf`, `--ff` and the `cache` fixture keep between runs.\n'}

class Cache:
    def __init__(self, config):
        self._folder = config.rootpath / config.getini('cache_dir')
        if config.option.cache_clear:
            for name in 'dv':
                shutil.rmtree(self._folder / name, ignore_errors=True)
    def _made(self, path):
        if not self._folder.is_dir():
            self._folder.mkdir(parents=True)
            for name, text in FILES.items():
                (self._folder / name).write_text(text)
        path.mkdir(parents=True, exist_ok=True)
        return path
    def mkdir(self, name):
        return self._made(self._folder / 'd' / name)
    def get(self, key, default):
        try:
            return json.loads((self._folder / 'v' / key).read_text())
        except (OSError, ValueError):
            return default
    def set(self, key, value):
        path = self._folder / 'v' / key
        try:
            self._made(path.parent)
            path.write_text(json.dumps(value, indent=2, sort_keys=True))
        except OSError:
            # Tests run in folders that are mounted read-only, too.
            pass

class History:
    def __init__(self, config):
        self.config, self.option, self.note, self.skipped = config, config.option, None, 0
        get = config.cache.get if config.cache else lambda key, default: default
        self.failed, self.known, self.stopped_at = get('cache/lastfailed', {}), get('cache/nodeids', []), get('cache/stepwise', None)
        self.files = {path for path in [config.rootpath / each.partition('::')[0] for each in self.failed] if path.exists()}
    def skips_file(self, path):
        is_skipped = self.option.lf and bool(self.files) and not any([each == path or each in path.parents for each in self.files])
        self.skipped += is_skipped
        return is_skipped
    def has_failed(self, item):
        return item.nodeid in self.failed or item.nodeid.partition('::')[0] in self.failed
    def narrowed(self, items):
        """With --lf, the other functions of files that nobody named do not even count as collected."""
        named = [os.path.abspath(each.partition('::')[0]) for each in self.config.args]
        files = {item.path for item in items if self.has_failed(item)}
        return [item for item in items if not self.option.lf or self.has_failed(item) or item.path not in files or item.cls or str(item.path) in named]
    def chosen(self, items):
        option, ids = self.option, [item.nodeid for item in items]
        if option.nf:
            items = sorted(items, key=lambda item: (item.nodeid in self.known, -item.path.stat().st_mtime))
        self.known = sorted({*self.known, *ids})
        if option.sw:
            at = ids.index(self.stopped_at) if self.stopped_at in ids else None
            self.note = 'stepwise: ' + ('no previously failed tests, not skipping.' if not self.stopped_at else 'previously failed test not found, not skipping.' if at is None else 'skipping %d already passed items.' % at)
            return items[at:]
        if not option.lf and not option.ff:
            return items
        failed = [item for item in items if self.has_failed(item)]
        if not self.failed:
            is_none = option.lfnf == 'none'
            self.note = 'run-last-failure: no previously failed tests, ' + ('deselecting all items.' if is_none else 'not deselecting items.')
            return [] if is_none else items
        self.note = 'run-last-failure: ' + ('rerun previous %s%s' % (counted(len(failed), 'failure'), ' first' if option.ff else '') if failed else '%d known failures not in selected tests' % len(self.failed))
        self.note += ' (skipped %s)' % counted(self.skipped, 'file') if self.skipped else ''
        return failed if failed and option.lf else failed + [item for item in items if item not in failed]
    def save(self, terminal):
        failed = [each.nodeid for each in terminal.getreports('failed') + terminal.getreports('error')]
        ran = terminal.done | {each.partition('::')[0] for each in terminal.done}
        now = {**{each: True for each in self.failed if each not in ran}, **dict.fromkeys(failed, True)}
        if self.config.cache and not self.option.collectonly:
            if now != self.failed:
                self.config.cache.set('cache/lastfailed', now)
            self.config.cache.set('cache/nodeids', self.known)
            self.config.cache.set('cache/stepwise', failed[0] if self.option.sw and failed else [])
