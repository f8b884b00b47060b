/**
 * The ssh client, for connections between nodes. Models OpenSSH 9.2 `ssh.c`, `clientloop.c`. Differences:
 * nodes know each other's keys from the start, there is no host key prompt for other servers, and there is no
 * forwarding.
 */
import { decodeUtf8, english } from '../../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys, type Termios } from '../../../kernel/index.ts';
import { ToolExit, type Context, type Options, type Tool } from '../../tool.ts';
import { frame, nextFrame, SSH_PORT } from './frames.ts';
import { logIn, settingOf } from './log-in.ts';

const USAGE = `usage: ssh [-46AaCfGgKkMNnqsTtVvXxYy] [-B bind_interface] [-b bind_address]
           [-c cipher_spec] [-D [bind_address:]port] [-E log_file]
           [-e escape_char] [-F configfile] [-I pkcs11] [-i identity_file]
           [-J destination] [-L address] [-l login_name] [-m mac_spec]
           [-O ctl_cmd] [-o option] [-P tag] [-p port] [-R address]
           [-S ctl_path] [-W host:port] [-w local_tun[:remote_tun]]
           destination [command [argument ...]]
`;

/** Parses a destination such as `user@host` or `ssh://user@host:2222`. */
export function placeOf(text: string): { user?: string; host: string; port?: number } {
  const [, user, host = text, port] =
    /^(?:ssh:\/\/)?(?:(.*)@)?([^:/]+)(?::(\d+))?\/?$/.exec(text) ?? [];
  return { host, ...(user ? { user } : {}), ...(port ? { port: Number(port) } : {}) };
}

function* fail(tool: Context, text: string): Sys<never> {
  yield* tool.flush();
  yield* tool.say(`${text}\r\n`);
  throw new ToolExit(255);
}

function* connect(tool: Context, host: string, port: number, timeoutUs?: number): Sys<number> {
  const found = yield* sys.attemptExcept(sys.resolve(host), 'EINTR');
  if (found instanceof SysError)
    return yield* fail(
      tool,
      `ssh: Could not resolve hostname ${host}: ${found.errno === 'EAGAIN' ? 'Temporary failure in name resolution' : 'Name or service not known'}`,
    );
  const fd = yield* sys.attemptExcept(sys.connect(found.addresses[0]!, port, timeoutUs), 'EINTR');
  if (!(fd instanceof SysError)) return fd;
  return yield* fail(tool, `ssh: connect to host ${host} port ${port}: ${errnoText(fd.errno)}`);
}

const sizeText = (size: { cols: number; rows: number }) => JSON.stringify(size);

/**
 * Connects the local streams to the remote ones until the remote program exits. Returns its exit code, or
 * undefined if the connection is lost.
 */
function* converse(fd: number, hasTerminal: boolean, input: boolean): Sys<number | undefined> {
  let state = { input };
  for (;;) {
    state = { ...(yield* sys.turn('ssh', state)) };
    const wanted = [
      { fd, read: true as const },
      ...(state.input ? [{ fd: 0, read: true as const }] : []),
    ];
    const ready = yield* sys.attempt(sys.poll(wanted), 'EINTR');
    if (ready instanceof SysError) {
      const signals = yield* sys.sigpending();
      if (hasTerminal && signals.includes('WINCH'))
        yield* sys.write(fd, frame('size', sizeText(yield* sys.winsize(0))));
      continue;
    }
    if (ready.some((entry) => entry.fd === fd)) {
      const next = yield* nextFrame(fd);
      if (!next) return undefined;
      if (next.kind === 'out') yield* sys.write(1, next.body);
      else if (next.kind === 'err') yield* sys.write(2, next.body);
      else if (next.kind === 'exit') return Number(decodeUtf8(next.body));
    }
    if (!ready.some((entry) => entry.fd === 0)) continue;
    const typed = yield* sys.read(0);
    if (typed.length === 0) state.input = false;
    yield* sys.write(fd, typed.length === 0 ? frame('end') : frame('in', typed));
  }
}

const RAW: Partial<Termios> = {
  icanon: false,
  echo: false,
  isig: false,
  icrnl: false,
  opost: false,
};

/** Options may appear before or after the destination. */
function* optionsOf(tool: Context): Sys<Options> {
  const short = '46AaCfGgKkMNnqsTtVvXxYyB:b:c:D:E:e:F:I:i:J:L:l:m:O:o:p:P:R:S:W:w:';
  const spec = { short, refused: 'DJLRWwN', posix: true };
  const before = yield* tool.options(spec);
  const [target, ...rest] = before.operands;
  if (target === undefined) return before;
  const behind = yield* tool.options(spec, rest);
  return {
    flags: new Set([...before.flags, ...behind.flags]),
    values: new Map([...behind.values, ...before.values]),
    all: [...before.all, ...behind.all],
    operands: [target, ...behind.operands],
  };
}

function* runSsh(tool: Context): Sys<number> {
  const options = yield* optionsOf(tool);
  const { flags, values, operands } = options;
  if (flags.has('V')) {
    yield* tool.say('OpenSSH_9.2p1 Debian-2+deb12u6, OpenSSL 3.0.16 11 Feb 2025\n');
    return 0;
  }
  const [target, ...words] = operands;
  if (target === undefined) {
    yield* tool.say(USAGE);
    return 255;
  }
  const { host, ...place } = placeOf(target);
  const user = values.get('l') ?? place.user ?? tool.env['USER'] ?? 'root';
  const timeoutUs = Number.parseInt(settingOf(options, 'connecttimeout') ?? '') * 1e6 || undefined;
  const port = Number(values.get('p') ?? place.port ?? SSH_PORT);
  const fd = yield* connect(tool, host, port, timeoutUs);
  if (Number.parseInt(settingOf(options, 'serveraliveinterval') ?? '') > 0)
    yield* sys.notice('ssh', english`${'ServerAliveInterval'} has no effect`);
  const command = words.join(' ');
  const hasKeys = (yield* sys.isatty(0)) && !flags.has('n');
  const hasTerminal = hasKeys && !flags.has('T') && (command === '' || flags.has('t'));
  if (flags.has('s') && command !== 'sftp')
    return yield* tool.notSimulated('subsystems other than sftp');
  const request = {
    user,
    term: tool.env['TERM'] ?? 'dumb',
    ...(flags.has('s') ? { subsystem: 'sftp' as const } : {}),
    ...(command === '' ? {} : { command }),
    ...(hasTerminal ? { tty: yield* sys.winsize(0) } : {}),
  };
  const answer = yield* logIn(tool, options, fd, host, request);
  if (!answer)
    return yield* fail(tool, 'kex_exchange_identification: Connection closed by remote host');
  if (answer.kind !== 'open')
    return yield* fail(tool, `${user}@${host}: Permission denied (${decodeUtf8(answer.body)}).`);
  if (flags.has('n')) yield* sys.write(fd, frame('end'));
  const before = hasTerminal ? yield* sys.tcgetattr(0) : undefined;
  let status: number | undefined;
  try {
    if (before) {
      yield* sys.tcsetattr(0, { ...before, ...RAW });
      yield* sys.sigaction('WINCH', 'catch');
    }
    status = yield* converse(fd, hasTerminal, !flags.has('n'));
  } finally {
    if (before) yield* sys.tcsetattr(0, before);
  }
  if (status === undefined)
    return yield* fail(tool, `Connection to ${host} closed by remote host.`);
  if (hasTerminal && !flags.has('q')) yield* tool.say(`Connection to ${host} closed.\n`);
  return status;
}

export const ssh: Tool = { name: 'ssh', run: runSsh };
