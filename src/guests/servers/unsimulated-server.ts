/**
 * The executable of a server that isn't simulated, such as Grafana or a compiled app. The file's second line has
 * the server's name and ports, with which it starts the placeholder server.
 */
import type { ReplacedApp } from '../../api/index.ts';
import { decodeUtf8, english } from '../../lib/base/index.ts';
import { SMALL_MEMORY_BYTES, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { nginxProxy } from './nginx-proxy.ts';
import { which } from './which.ts';
import { onDemand } from '../on-demand.ts';
import { START_MS } from '../start-costs.ts';

/** Asked for that, a program ends; nothing is known to say. */
const QUESTIONS = ['--help', '-h', 'help', '--version', '-version', '-v', '-V', 'version'];

/** What people run in an image to look around. */
const COMMANDS =
  /^(\/bin\/)?(sh|bash|cat|ls|env|printenv|id|whoami|pwd|echo|sleep|tail|find|uname)$/;

const PHP_SERVERS = new Map(
  (['php-fpm', 'apache2-foreground'] as const).map((name) => [
    name as string,
    onDemand('php', name),
  ]),
);

const placeholder = onDemand('placeholder', 'placeholder');
const REASONS = {
  image: english`Drydock doesn't simulate this server.`,
  compiled: english`Drydock can't compile or run its code.`,
};

export const runPlaceholder = (
  start: ProcessStart,
  kind: keyof typeof REASONS,
  app: Omit<ReplacedApp, 'kind' | 'reason'>,
) =>
  placeholder({ ...start, image: { ...app, kind, reason: REASONS[kind] } satisfies ReplacedApp });

export function* unsimulatedServer(start: ProcessStart): Sys<number> {
  const fd = yield* sys.open('/proc/self/exe', { read: true });
  const [first = '', second = ''] = decodeUtf8(yield* sys.read(fd, 4096)).split('\n');
  yield* sys.close(fd);
  const [name = '', ...ports] = second.split(' ');
  // A compiled app has an ELF header instead.
  const isEntry = first.startsWith('#!');
  const [, command = '', ...args] = start.argv;
  // As the entry scripts of images do: `docker run IMAGE bash` is a shell.
  if (isEntry && COMMANDS.test(command)) {
    const path = yield* which(command, start.env['PATH'] ?? '');
    if (path !== undefined && (yield* sys.exists(path)))
      return yield* sys.exec(path, [command, ...args], start.env);
  }
  if (start.argv.slice(1).some((word) => QUESTIONS.includes(word))) {
    yield* sys.sayNotSimulated(`not simulated: ${name}\n`);
    return 125;
  }
  if (name.endsWith('/nginx-proxy')) return yield* nginxProxy(start);
  const program = (start.argv[0] ?? '').replace(/.*\/|[\d.]+$/g, '');
  const own = /^PHP$|\/php\d*-fpm$/.test(name) ? PHP_SERVERS.get(program) : undefined;
  if (own && start.resume === undefined)
    yield* sys.work(START_MS[program]! * 1000, SMALL_MEMORY_BYTES);
  if (own) return yield* own(start);
  return yield* runPlaceholder(start, isEntry ? 'image' : 'compiled', { name, ports });
}
