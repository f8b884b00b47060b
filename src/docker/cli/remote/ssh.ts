/**
 * `ssh://` hosts (docker/cli cli/connhelper). Each connection is a separate `ssh` process, which runs `docker
 * system dial-stdio` on the remote host to relay to its daemon.
 */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { SSH_HELPER } from '../../../api/versions/index.ts';
import {
  SysError,
  sys,
  type Signal,
  type Sys,
  type WaitStatus,
} from '../../../linux/kernel/index.ts';
import type { Environment } from '../config-file.ts';
import { inRelease } from '../release.ts';
import { parseSsh } from './host.ts';

const SSH = '/usr/bin/ssh';
const REMOTE = 'docker system dial-stdio';

const SIGNALLED: Partial<Record<Signal, string>> = {
  HUP: 'hangup',
  INT: 'interrupt',
  KILL: 'killed',
  TERM: 'terminated',
};

/** Go's description of a process's exit; undefined on success. */
function endOf({ exitCode, termSignal }: WaitStatus): string | undefined {
  if (termSignal) return `signal: ${SIGNALLED[termSignal] ?? termSignal}`;
  return exitCode === 0 ? undefined : `exit status ${exitCode}`;
}

export class SshConnection {
  readonly fd: number;
  private readonly pid: number;
  private readonly errors: number;
  private readonly words: readonly string[];

  private constructor(fd: number, pid: number, errors: number, words: readonly string[]) {
    this.fd = fd;
    this.pid = pid;
    this.errors = errors;
    this.words = words;
  }

  /** Opens a connection by starting `ssh`. Returns undefined if ssh is not installed. */
  static *open(url: string, env: Environment): Sys<SshConnection | undefined> {
    const { user, host, port } = parseSsh(url);
    const place = [...(user === '' ? [] : ['-l', user]), ...(port === '' ? [] : ['-p', port])];
    const words = ['ssh', ...place, ...inRelease(SSH_HELPER).flags, '--', host, REMOTE];
    const [near, far] = yield* sys.socketpair();
    const [errors, told] = yield* sys.pipe();
    const fds = [
      [0, far],
      [1, far],
      [2, told],
    ] as const;
    const pid = yield* sys.attempt(sys.spawn({ path: SSH, argv: words, env, fds, setsid: true }));
    yield* sys.close(far);
    yield* sys.close(told);
    if (!(pid instanceof SysError)) return new SshConnection(near, pid, errors, words);
    yield* sys.close(near);
    yield* sys.close(errors);
    return undefined;
  }

  /** Returns the reason ssh exited before a response arrived. */
  *failure(): Sys<string> {
    const stderr = decodeUtf8(yield* sys.readAll(this.errors));
    const end = endOf(yield* sys.waitpid(this.pid));
    return end === undefined
      ? 'EOF'
      : `command [${this.words.join(' ')}] has exited with ${end}, ${inRelease(SSH_HELPER).advice}, ` +
          `and Docker 18.09 or later is installed on the remote host: stderr=${stderr}`;
  }
}
