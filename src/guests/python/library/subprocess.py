# Other programs; the native half is _process.
import os
import signal
import time
import _process

PIPE = -1
STDOUT = -2
DEVNULL = -3

class SubprocessError(Exception):
    pass

class CalledProcessError(SubprocessError):
    def __init__(self, returncode, cmd, output=None, stderr=None):
        self.returncode, self.cmd, self.output, self.stderr = returncode, cmd, output, stderr
        self.stdout = output
    def __str__(self):
        if self.returncode < 0:
            return "Command '%s' died with %r." % (self.cmd, signal.Signals(-self.returncode))
        return "Command '%s' returned non-zero exit status %d." % (self.cmd, self.returncode)

class TimeoutExpired(SubprocessError):
    def __init__(self, cmd, timeout, output=None, stderr=None):
        self.cmd, self.timeout, self.output, self.stderr = cmd, timeout, output, stderr
        self.stdout = output
    def __str__(self):
        return "Command '%s' timed out after %s seconds" % (self.cmd, self.timeout)

class CompletedProcess:
    def __init__(self, args, returncode, stdout=None, stderr=None):
        self.args, self.returncode, self.stdout, self.stderr = args, returncode, stdout, stderr
    def check_returncode(self):
        if self.returncode:
            raise CalledProcessError(self.returncode, self.args, self.stdout, self.stderr)
    def __repr__(self):
        text = 'CompletedProcess(args=%r, returncode=%r' % (self.args, self.returncode)
        for name in ('stdout', 'stderr'):
            if getattr(self, name) is not None:
                text += ', %s=%r' % (name, getattr(self, name))
        return text + ')'

def _find(name, env):
    if '/' in name:
        return name
    for folder in (env or os.environ).get('PATH', '/usr/local/bin:/usr/bin:/bin').split(':'):
        if os.path.exists(os.path.join(folder, name)):
            return os.path.join(folder, name)
    raise FileNotFoundError(2, 'No such file or directory', name) #@ /usr/local/lib/python3.10/subprocess.py:1845 _execute_child | raise child_exception_type(errno_num, err_msg, err_filename)

def _identity(user, group, groups):
    if user is None and group is None and groups is None:
        return None
    import grp, pwd
    gid = lambda given: grp.getgrnam(given).gr_gid if isinstance(given, str) else given
    uid = pwd.getpwnam(user).pw_uid if isinstance(user, str) else os.getuid() if user is None else user
    return uid, os.getgid() if group is None else gid(group), os.getgroups() if groups is None else [gid(each) for each in groups]

class Popen:
    def __init__(self, args, bufsize=-1, executable=None, stdin=None, stdout=None, stderr=None,
                 preexec_fn=None, close_fds=True, shell=False, cwd=None, env=None,
                 universal_newlines=None, start_new_session=False, text=None, encoding=None,
                 errors=None, user=None, group=None, extra_groups=None, **kw):
        self.args, self.returncode, self._output = args, None, {}
        self._text = bool(text or universal_newlines or encoding)
        words = [args] if isinstance(args, str) else [os.fspath(a) for a in args]
        path = '/bin/sh' if shell else _find(words[0], env) #@ /usr/local/lib/python3.10/subprocess.py:969 | self._execute_child(args, executable, preexec_fn, close_fds,
        if shell:
            words = ['/bin/sh', '-c'] + words
        done, fds = [], []
        self.stdin, self.stdout, self.stderr = None, None, None
        for n, (name, given) in enumerate((('stdin', stdin), ('stdout', stdout), ('stderr', stderr))):
            if given == PIPE:
                ends = _process.pipe()
                child, own = ends if n == 0 else ends[::-1]
                setattr(self, name, _process.file(own, ('w' if n == 0 else 'r') + ('' if self._text else 'b')))
                done.append(child)
            elif given == DEVNULL:
                child = _process.null()
                done.append(child)
            elif given == STDOUT:
                child = fds[1]
            else:
                child = n if given is None else given if isinstance(given, int) else given.fileno()
            fds.append(child)
        self.pid = _process.start(path, words, tuple(fds), cwd, env, _identity(user, group, extra_groups)) #@ /usr/local/lib/python3.10/subprocess.py:969 | self._execute_child(args, executable, preexec_fn, close_fds,
        for fd in done:
            _process.close(fd)
    def __repr__(self):
        return '<Popen: returncode: %s args: %r>' % (self.returncode, self.args)
    def __enter__(self):
        return self
    def __exit__(self, *error):
        for each in (self.stdout, self.stderr, self.stdin):
            if each:
                each.close()
        self.wait()
    def _reap(self, timeout):
        try:
            if self.returncode is None:
                self.returncode = _process.reap(self.pid, timeout)
        except ChildProcessError:
            # Another thread was waiting too, and got the status.
            self.returncode = self.returncode or 0
        return self.returncode
    def poll(self):
        return self._reap(0)
    def wait(self, timeout=None):
        self._reap(timeout)
        if self.returncode is None:
            raise TimeoutExpired(self.args, timeout)
        return self.returncode
    def communicate(self, input=None, timeout=None):
        started = time.monotonic()
        files = [each for each in (self.stdout, self.stderr) if each]
        given = ()
        if self.stdin and not self.stdin.closed:
            try:
                self.stdin.flush()
            except BrokenPipeError:
                pass
            data = (input or '').encode() if self._text else input or b''
            if not isinstance(data, bytes):
                raise TypeError("memoryview: a bytes-like object is required, not '%s'" % type(data).__name__) #@ /usr/local/lib/python3.10/subprocess.py:1152 | stdout, stderr = self._communicate(input, endtime, timeout) ;; subprocess.py:1983 _communicate | input_view = memoryview(self._input)
            given = self.stdin.fileno(), data, self.stdin.close
        unread = [each for each in files if not each.closed]
        is_whole, parts = _process.gather([each.fileno() for each in unread], timeout, *given)
        # A call after a timeout returns the earlier output too.
        for each, part in zip(unread, parts):
            self._output[each] = self._output.get(each, b'') + part
        if not is_whole:
            raise TimeoutExpired(self.args, timeout, *[self._output.get(each) or None for each in (self.stdout, self.stderr)]) #@ /usr/local/lib/python3.10/subprocess.py:1152 | stdout, stderr = self._communicate(input, endtime, timeout) ;; subprocess.py:2004 _communicate | self._check_timeout(endtime, orig_timeout, stdout, stderr) ;; subprocess.py:1196 _check_timeout | raise TimeoutExpired(
        parts = [self._output.get(each, b'') for each in files]
        found = [part.decode() if self._text else part for part in parts]
        for each in files:
            each.close()
        self.wait(None if timeout is None else max(0, timeout - time.monotonic() + started))
        out = found.pop(0) if self.stdout else None
        return out, found.pop(0) if self.stderr else None
    def send_signal(self, number):
        if self.poll() is None:
            os.kill(self.pid, number)
    def terminate(self):
        self.send_signal(15)
    def kill(self):
        self.send_signal(9)

def run(*popenargs, input=None, capture_output=False, timeout=None, check=False, **kwargs):
    if input is not None:
        kwargs['stdin'] = PIPE
    if capture_output:
        if kwargs.get('stdout') is not None or kwargs.get('stderr') is not None:
            raise ValueError('stdout and stderr arguments may not be used with capture_output.')
        kwargs['stdout'] = kwargs['stderr'] = PIPE
    process = Popen(*popenargs, **kwargs) #@ /usr/local/lib/python3.10/subprocess.py:501 | with Popen(*popenargs, **kwargs) as process:
    try:
        stdout, stderr = process.communicate(input, timeout) #@ /usr/local/lib/python3.10/subprocess.py:503 | stdout, stderr = process.communicate(input, timeout=timeout)
    except:
        process.kill()
        process.wait()
        raise
    if check and process.returncode:
        raise CalledProcessError(process.returncode, process.args, output=stdout, stderr=stderr) #@ /usr/local/lib/python3.10/subprocess.py:524 | raise CalledProcessError(retcode, process.args,
    return CompletedProcess(process.args, process.returncode, stdout, stderr)

def call(*args, timeout=None, **kw):
    process = Popen(*args, **kw)
    try:
        return process.wait(timeout)
    except:
        process.kill()
        process.wait()
        raise

def check_call(*args, **kw):
    code = call(*args, **kw)
    if code:
        raise CalledProcessError(code, args[0]) #@ /usr/local/lib/python3.10/subprocess.py:369 | raise CalledProcessError(retcode, cmd)
    return 0

def check_output(*args, **kw):
    return run(*args, stdout=PIPE, check=True, **kw).stdout #@ /usr/local/lib/python3.10/subprocess.py:420 | return run(*popenargs, stdout=PIPE, timeout=timeout, check=True,

def getstatusoutput(command):
    done = run(command, shell=True, stdout=PIPE, stderr=STDOUT, text=True)
    return done.returncode, done.stdout[:-1] if done.stdout.endswith('\n') else done.stdout

def getoutput(command):
    return getstatusoutput(command)[1]
