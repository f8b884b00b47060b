# The parent process of gunicorn and uvicorn. It forks workers, replaces those that exit, and stops them gracefully.
#@ -
import _poll
import _posix
import os
import signal
import sys
import time

SIGNALS = {1: 'hup', 2: 'int', 3: 'quit', 15: 'term', 17: 'chld', 21: 'ttin', 22: 'ttou'}
# A worker that exits with one of these codes would fail again: it couldn't boot, or needs what isn't simulated.
FATAL = (3, 4, 125)

class Supervisor:
    """Runs `work` in `count` processes. `report(event, *details)` logs the events 'signal', 'killed' and 'changed'."""
    def __init__(self, count, work, report):
        self.count, self.work, self.report = count, work, report
        self.workers, self.retired, self.failure = [], [], 0
        self.wakeups, sender = _posix.pipe()
        for number in SIGNALS:
            signal.signal(number, lambda number, frame: _posix.write(sender, bytes([number])))

    def _wait(self, seconds):
        numbers = _posix.read(self.wakeups, 100) if _poll.wait([self.wakeups], [], seconds) else b''
        for pid in self.workers + self.retired:
            ended, status = _posix.waitpid(pid, 1)
            if not ended:
                continue
            (self.workers if pid in self.workers else self.retired).remove(pid)
            if status & 127:
                self.report('killed', pid, status & 127)
            elif status >> 8 in FATAL:
                self.failure = status >> 8
        return [SIGNALS[number] for number in numbers if number != signal.SIGCHLD]

    def _retire(self, keep, number=signal.SIGTERM):
        while len(self.workers) > keep:
            self.retired.append(self.workers.pop(0))
            os.kill(self.retired[-1], number)

    def _fork(self):
        sys.stdout.flush()
        pid = _posix.fork()
        if pid == 0:
            for number in SIGNALS:
                signal.signal(number, signal.SIG_DFL)
            sys.exit(self.work())
        self.workers.append(pid)

    def run(self, reload=False, folders=('.',)):
        """Returns the name of the signal that stops the server, or None after a fatal exit of a worker."""
        if reload:
            from _reloader import Watcher
            watcher = Watcher(folders)
        # With `reload`, a broken app gets another try when its source changes.
        while not self.failure or reload and self.failure != 125:
            self._retire(self.count)
            while len(self.workers) < self.count and not self.failure:
                self._fork()
            for name in self._wait(1 if reload else None):
                self.report('signal', name)
                if name in ('int', 'quit', 'term'):
                    return name
                if name == 'hup':
                    self._retire(0)
                else:
                    self.count = max(1, self.count + (1 if name == 'ttin' else -1))
            changed = reload and sum(watcher.look(), [])
            if changed:
                self.report('changed', changed[0])
                self.failure = 0
                self._retire(0)

    def stop(self, number, seconds):
        """Signals the workers, and kills those that are still running after `seconds`."""
        self._retire(0, number)
        deadline = time.monotonic() + seconds
        while self.retired and time.monotonic() < deadline:
            self._wait(1)
        for pid in self.retired:
            os.kill(pid, signal.SIGKILL)
