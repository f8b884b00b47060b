# The reloaders of development servers: they look at source files once a second, and restart the program.
#@ -
import _posix
import _process
import os
import signal
import sys
import time
from fnmatch import fnmatch

# The exit code with which a server asks for a restart.
RESTART = 3
_SKIPPED = ('__pycache__', 'node_modules', 'site-packages', 'venv', '/bin', '/dev', '/etc', '/lib', '/proc', '/run', '/sbin', '/sys', '/usr', '/var')

def is_own(path):
    """Whether a path belongs to the project, rather than to Python or an installed package."""
    return isinstance(path, str) and '/lib/python3' not in path

def own_modules():
    return {name: module.__file__ for name, module in list(sys.modules.items()) if is_own(getattr(module, '__file__', None))}

class Watcher:
    """The Python files below some folders, and other files. A folder is listed again only after it has changed."""
    def __init__(self, folders, files=(), excluded=()):
        self.folders, self.files = ([os.path.abspath(path) for path in paths] for paths in (folders, files))
        self.excluded, self.known = excluded, {}
        self._scan()

    def _walk(self, folder, folders, files):
        try:
            entries = _posix.entries(folder)
        except OSError:
            return
        folders.append(folder)
        for name, kind in entries:
            path = os.path.join(folder, name)
            if name.endswith('.py'):
                files.append(path)
            elif kind == 'dir' and name[0] != '.' and name not in _SKIPPED and path not in _SKIPPED:
                self._walk(path, folders, files)

    def _scan(self):
        """Returns the files that have changed, and those that are new."""
        folders, files = [], list(self.files)
        for folder in self.folders:
            if folder not in folders:
                self._walk(folder, folders, files)
        files = [path for path in dict.fromkeys(files) if not any(fnmatch(path, each) for each in self.excluded)]
        self.paths = files + folders
        self.stamps = _posix.stamps(self.paths)
        found = {path: stamp for path, stamp in zip(files, self.stamps) if stamp}
        changed = [path for path in found if self.known.get(path, found[path]) != found[path]]
        new = [path for path in found if path not in self.known]
        self.known.update(found)
        return changed, new

    def look(self):
        return ([], []) if _posix.stamps(self.paths) == self.stamps else self._scan()

def _exit_on_signals():
    def stop(*args):
        # A second interrupt mustn't break the first one's cleanup.
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        sys.exit(0)
    signal.signal(signal.SIGTERM, stop)
    if signal.getsignal(signal.SIGINT) is signal.default_int_handler:
        signal.signal(signal.SIGINT, stop)

def serve_and_watch(serve, report, files=(), excluded=(), seconds=1, outlives_errors=False):
    """The child process. It serves in a thread, and exits when one of the project's files changes."""
    import threading
    watcher = Watcher([path or '.' for path in sys.path if is_own(path)], [*own_modules().values(), *files], excluded)
    _exit_on_signals()
    failures = []
    def run():
        try:
            serve()
        except Exception as error:
            if outlives_errors and 'not simulated' not in str(error):
                raise
            failures.append(error)
    threading.Thread(target=run, daemon=True).start()
    while not failures:
        time.sleep(seconds)
        changed, _ = watcher.look()
        if changed:
            report(changed[0])
            sys.exit(RESTART)
    raise failures[0]

def keep_restarting(variables, announce=None, fds=()):
    """The parent process. It runs its own command line for as long as that asks for it. `fds` follow stderr."""
    import shutil
    with open('/proc/self/cmdline') as file:
        python, *words = file.read().split('\0')[:-1]
    python = shutil.which(python) or sys.executable
    script = getattr(sys.modules['__main__'], '__file__', None)
    # The program may have changed its directory.
    if script and sys.argv[0] in words and not sys.modules['__main__'].__package__ and '-m' not in words[:words.index(sys.argv[0])]:
        words[words.index(sys.argv[0])] = script
    _exit_on_signals()
    code = RESTART
    while code == RESTART:
        if announce:
            announce()
        pid = _process.start(python, [python, *words], (0, 1, 2, *fds), None, dict(os.environ, **variables))
        try:
            code = _process.reap(pid, None)
        except SystemExit:
            os.kill(pid, signal.SIGKILL)
            raise
    sys.exit(code)
