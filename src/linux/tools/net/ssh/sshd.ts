/**
 * sshd as installed by its package: listens and forks a child per client. Models OpenSSH 9.2 `sshd.c`. It
 * speaks the protocol in frames.ts, so only the simulated ssh can connect.
 */
import { errnoText, sys, SysError, type SocketAddress, type Sys } from '../../../kernel/index.ts';
import type { Context, Tool } from '../../tool.ts';
import { settingOf, SSHD_CONFIG } from './admission.ts';
import { SSH_PORT } from './frames.ts';
import { isMachine } from './log-in.ts';
import { becomeUser, CLIENT, serveClient, textOr, type Login } from './sshd-session.ts';

interface Settings {
  /** The sshd settings given on the command line, followed by those in the configuration file. */
  readonly config: string;
  /** True to log to stderr. Otherwise logs go to syslog, which does not exist here. */
  readonly logs: boolean;
}

/**
 * The data that sshd passes to a child process: the authenticated login whose shell the child starts, or
 * the server's settings.
 */
type Image = { login: Login } | (Settings & { peer?: SocketAddress });

/** Unsupported settings that restrict access, and so must not be silently ignored. */
const UNHEEDED = [
  'AllowUsers',
  'DenyUsers',
  'AllowGroups',
  'DenyGroups',
  'Match',
  'ForceCommand',
  'ChrootDirectory',
];
const STANDARD = [0, 1, 2].map((fd) => [fd, fd] as const);

const logOf = ({ logs }: Settings) =>
  function* (text: string): Sys<void> {
    if (logs) yield* sys.write(2, `${text}\r\n`);
  };

function* listen(tool: Context, settings: Settings): Sys<number> {
  const log = logOf(settings);
  const port = Number(settingOf(settings.config, 'Port') ?? SSH_PORT);
  const address = settingOf(settings.config, 'ListenAddress') ?? '0.0.0.0';
  const listener = yield* sys.attempt(
    sys.listen(settingOf(settings.config, 'ListenAddress') ?? '*', port),
  );
  if (listener instanceof SysError) {
    yield* log(`Bind to port ${port} on ${address} failed: ${errnoText(listener.errno)}.`);
    yield* log('Cannot bind any address.');
    return 255;
  }
  yield* log(`Server listening on ${address} port ${port}.`);
  yield* sys.sigaction('TERM', 'catch');
  yield* sys.sigaction('CHLD', 'ignore');
  for (;;) {
    yield* sys.turn('sshd', 0);
    const client = yield* sys.attempt(sys.accept(listener), 'EINTR');
    if (client instanceof SysError) {
      yield* log('Received signal 15; terminating.');
      return 0;
    }
    const image: Image = { ...settings, peer: client.peer };
    const fds = [...STANDARD, [CLIENT, client.fd] as const];
    yield* sys.spawn({ program: 'sshd', image, argv: tool.argv, env: {}, fds, setsid: true });
    yield* sys.close(client.fd);
  }
}

/** Returns the reason sshd cannot start, if any. */
function* flawOf(): Sys<string | undefined> {
  const files = yield* sys.attempt(sys.readdir('/etc/ssh'));
  if (files instanceof SysError || !files.some(({ name }) => /^ssh_host_\w+_key$/.test(name)))
    return 'sshd: no hostkeys available -- exiting.';
  // Debian's sshd needs /run/sshd. On a node, assume that the node's built-in ssh server has already created it.
  const needsFolder = (yield* sys.exists('/etc/debian_version')) && !(yield* isMachine());
  if (!needsFolder || (yield* sys.exists('/run/sshd'))) return undefined;
  return 'Missing privilege separation directory: /run/sshd';
}

function* runSshd(tool: Context): Sys<number> {
  const image = tool.start.image as Image | undefined;
  if (image && 'login' in image) return yield* becomeUser(image.login);
  if (image) {
    const { peer, config } = image;
    if (!peer) return yield* listen(tool, image);
    const from = `from ${peer.address} port ${peer.port} ssh2`;
    return yield* serveClient(config, (text) => logOf(image)(`${text} ${from}`));
  }
  const { flags, values, all } = yield* tool.options({ short: '46DeqtdiTf:o:p:', refused: 'diT' });
  const own = all.flatMap(([flag, value]) =>
    flag === 'o' ? [value] : flag === 'p' ? [`Port ${value}`] : [],
  );
  const config = [...own, yield* textOr(values.get('f') ?? SSHD_CONFIG)].join('\n');
  const unheeded = UNHEEDED.find((name) => settingOf(config, name) !== undefined);
  if (unheeded !== undefined) return yield* tool.notSimulated(unheeded);
  const flaw = tool.argv[0]!.startsWith('/')
    ? yield* flawOf()
    : 'sshd re-exec requires execution with an absolute path';
  if (flaw !== undefined) {
    yield* tool.say(`${flaw}\r\n`);
    return flaw.includes('hostkeys') ? 1 : 255;
  }
  if (flags.has('t')) return 0;
  if (flags.has('D')) return yield* listen(tool, { config, logs: flags.has('e') });
  const nowhere = yield* sys.open('/dev/null', { read: true, write: true });
  const fds = STANDARD.map(([fd]) => [fd, nowhere] as const);
  const daemon: Image = { config, logs: false };
  yield* sys.spawn({ program: 'sshd', image: daemon, argv: tool.argv, env: {}, fds, setsid: true });
  return 0;
}

export const sshd: Tool = { name: 'sshd', run: runSshd };
