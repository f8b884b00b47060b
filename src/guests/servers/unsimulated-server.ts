/**
 * Servers of which only the outside is here: grafana, elasticsearch, jenkins and many more. Such a container
 * runs, so that it can be scheduled, updated and looked at like the real one; its log says what it is, and
 * whoever asks it anything is told too (501). Its executable file names the server and its ports.
 */
import { decodeUtf8, encodeUtf8 } from '../../lib/base';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel';
import {
  catchSignals,
  httpDate,
  keepsAlive,
  serve,
  type HttpRequest,
  type HttpResponse,
  type ServerState,
} from './http-server';
import { nginxProxy } from './nginx-proxy';
import { which } from './which';
import { onDemand } from '../on-demand';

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

/** What it is called, and the ports that it listens on. */
interface Outside {
  readonly name: string;
  readonly ports: readonly string[];
  /** It stands for what an image of the Hub starts with, not for something that was compiled. */
  readonly isEntry?: boolean;
}

/** The facts stand in the executable's second line, unless they are given. */
function* outsideOfFile(): Sys<Outside> {
  const fd = yield* sys.open('/proc/self/exe', { read: true });
  const [first = '', facts = ''] = decodeUtf8(yield* sys.read(fd, 4096)).split('\n');
  yield* sys.close(fd);
  const [name = '', ...ports] = facts.split(' ');
  return { name, ports, isEntry: first.startsWith('#!') };
}

export function* unsimulatedServer(start: ProcessStart, given?: Outside): Sys<number> {
  const { name, ports, isEntry } = given ?? (yield* outsideOfFile());
  const [, command = '', ...args] = start.argv;
  // As the entry scripts of images do: `docker run IMAGE bash` is a shell.
  if (isEntry && COMMANDS.test(command)) {
    const path = yield* which(command, start.env['PATH'] ?? '');
    if (path !== undefined && (yield* sys.exists(path)))
      return yield* sys.exec(path, [command, ...args], start.env);
  }
  if (start.argv.slice(1).some((word) => QUESTIONS.includes(word))) {
    yield* sys.write(2, `not simulated: ${name}\n`);
    return 125;
  }
  if (name.endsWith('/nginx-proxy')) return yield* nginxProxy(start);
  const program = (start.argv[0] ?? '').replace(/.*\/|[\d.]+$/g, '');
  const own = /^PHP$|\/php\d*-fpm$/.test(name) ? PHP_SERVERS.get(program) : undefined;
  if (own) return yield* own(start);
  yield* catchSignals(['TERM', 'INT', 'QUIT', 'WINCH']);
  const listeners: number[] = [];
  for (const port of ports) listeners.push(yield* sys.listen('0.0.0.0', Number(port)));
  yield* sys.write(2, `${explain(name)}: requests to ${ports.join(', ')} get "${STATUS}".\n`);
  const state: ServerState = {
    listener: listeners[0]!,
    listeners: listeners.slice(1),
    connections: [],
    accepted: 0,
    memory: name,
  };
  yield* sys.checkpoint(state, refuseAll);
  return yield* refuseAll({ resume: state });
}

function* refuseAll({ resume }: Pick<ProcessStart, 'resume'>): Sys<number> {
  const state = resume as ServerState;
  yield* serve(state, state.memory as string, refuse, true);
  return 0;
}

const STATUS = '501 Not Implemented';
const explain = (name: string) =>
  `not simulated: ${name}. The container runs, but only as a placeholder`;

/** Says so to whoever asks `name` for a page. */
export function* refuse(request: HttpRequest, name: string): Sys<HttpResponse> {
  const { unixUs } = yield* sys.clock();
  const body = encodeUtf8(`${explain(name)}.\n`);
  const close = !keepsAlive(request);
  const head = [
    `HTTP/1.1 ${STATUS}`,
    `Date: ${httpDate(unixUs)}`,
    'Content-Type: text/plain; charset=utf-8',
    `Content-Length: ${body.length}`,
    ...(close ? ['Connection: close'] : []),
  ].join('\r\n');
  return { head, body, close };
}
