/**
 * One sshd connection: authenticates the user, starts the shell and relays its streams (OpenSSH `session.c`).
 */
import { decodeGoJson, decodeUtf8, recordOf } from '../../../../lib/base/index.ts';
import { signalNumber, sys, SysError, type Sys } from '../../../kernel/index.ts';
import { accountOf, isAdmitted, methodsOf, TRIES_MAX, type Account } from './admission.ts';
import { frame, nextFrame, requestOf, type Frame, type SshRequest } from './frames.ts';
import { serveSftp } from './sftp-server.ts';

/** The file descriptor on which a per-connection sshd child process receives the client's socket. */
export const CLIENT = 3;

export interface Login {
  readonly account: Account;
  readonly request: SshRequest;
}

export function* textOr(path: string): Sys<string> {
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError ? '' : text;
}

function* authenticate(
  config: string,
  log: (text: string) => Sys<unknown>,
): Sys<Login | undefined> {
  for (let i = 0; i < TRIES_MAX; i++) {
    const first = yield* nextFrame(CLIENT);
    const request = first?.kind === 'open' ? requestOf(first.body) : undefined;
    if (!request) break;
    const { user, password } = request;
    const account = accountOf(user, yield* textOr('/etc/passwd'), yield* textOr('/etc/group'));
    const shadow = yield* textOr('/etc/shadow');
    const authorizedKeys = account ? yield* textOr(`${account.home}/.ssh/authorized_keys`) : '';
    if (account && isAdmitted(request, account, { config, shadow, authorizedKeys })) {
      yield* log(`Accepted ${password === undefined ? 'publickey' : 'password'} for ${user}`);
      return { account, request };
    }
    if (password !== undefined)
      yield* log(`Failed password for ${account ? '' : 'invalid user '}${user}`);
    yield* sys.write(CLIENT, frame('refused', methodsOf(config).join(',')));
  }
  return undefined;
}

/** Execs the user's shell in the child process. The shell inherits none of the server's environment. */
export function* becomeUser({ account, request }: Login): Sys<number> {
  const { name, uid, gid, groups, home, shell } = account;
  if (request.tty) yield* sys.setctty(0);
  yield* sys.setuid({ uid, gid, groups });
  yield* sys.attempt(sys.chdir(home));
  if (request.subsystem !== undefined) return yield* serveSftp();
  const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
  const env = { USER: name, LOGNAME: name, HOME: home, SHELL: shell, PATH };
  const own = shell.replace(/.*\//, '');
  const argv = request.command === undefined ? [`-${own}`] : [own, '-c', request.command];
  return yield* sys.exec(shell, argv, request.tty ? { ...env, TERM: request.term } : env);
}

/**
 * The server's ends of the user's stdin, stdout and stderr. With a terminal, all of them are the terminal's
 * master end.
 */
interface Streams {
  input: number | undefined;
  outputs: (readonly [fd: number, kind: 'out' | 'err'])[];
}

function* start(login: Login): Sys<{ pid: number; streams: Streams }> {
  const { tty } = login.request;
  const pairs = tty
    ? [yield* sys.openpty(tty.cols, tty.rows)]
    : [(yield* sys.pipe()).toReversed(), yield* sys.pipe(), yield* sys.pipe()];
  const fds = [0, 1, 2].map((fd) => [fd, pairs[tty ? 0 : fd]![1]!] as const);
  const child = { program: 'sshd', image: { login }, argv: ['sshd'], env: {} };
  const pid = yield* sys.spawn({ ...child, fds, setsid: true });
  for (const [, its] of pairs) yield* sys.close(its!);
  const [input, out = input!, err] = pairs.map(([ours]) => ours!);
  const outputs = [[out, 'out'] as const, ...(err === undefined ? [] : [[err, 'err'] as const])];
  return { pid, streams: { input, outputs } };
}

function* take({ kind, body }: Frame, streams: Streams, hasTerminal: boolean): Sys<void> {
  const { input } = streams;
  if (input === undefined) return;
  if (kind === 'in') yield* sys.attempt(sys.write(input, body), 'EPIPE');
  else if (kind === 'end' && !hasTerminal) {
    yield* sys.close(input);
    streams.input = undefined;
  } else if (kind === 'size' && hasTerminal) {
    const { cols, rows } = recordOf(decodeGoJson(decodeUtf8(body)));
    if (typeof cols === 'number' && typeof rows === 'number')
      yield* sys.resizepty(input, cols, rows);
  }
}

export function* serveClient(config: string, log: (text: string) => Sys<unknown>): Sys<number> {
  yield* sys.sigaction('PIPE', 'ignore');
  const login = yield* authenticate(config, log);
  if (!login) return 255;
  const { user, tty } = login.request;
  yield* sys.settitle(`sshd: ${user}@${tty ? 'pts' : 'notty'}`);
  yield* sys.write(CLIENT, frame('open'));
  const started = yield* start(login);
  for (let { streams } = started; streams.outputs.length > 0;) {
    streams = yield* sys.turn('sshd-session', streams);
    const fds = [CLIENT, ...streams.outputs.map(([fd]) => fd)];
    for (const { fd } of yield* sys.poll(fds.map((own) => ({ fd: own, read: true })))) {
      const output = streams.outputs.find(([own]) => own === fd);
      if (output) {
        const bytes = yield* sys.read(fd);
        if (bytes.length > 0) yield* sys.write(CLIENT, frame(output[1], bytes));
        else streams.outputs = streams.outputs.filter((own) => own !== output);
        continue;
      }
      const next = yield* nextFrame(CLIENT);
      if (!next) return 255;
      yield* take(next, streams, tty !== undefined);
    }
  }
  const { exitCode, termSignal } = yield* sys.waitpid(started.pid);
  yield* sys.write(CLIENT, frame('exit', String(exitCode ?? 128 + signalNumber(termSignal!))));
  return 0;
}
