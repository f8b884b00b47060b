/** The waits of recordings: conditions asked with docker commands, as the recorder asked them. */
import { wordTable } from '../../lib/base';

/** How often a condition is asked, in seconds of virtual time, and for how long. */
const ASK_EVERY = 0.25;
const GIVE_UP = 90;
/** A command of the recorder's own took that long at the median (`duration_ms`): its answer is as old. */
const ASKING_SECONDS = 0.08;

/** What a wait needs of a cluster, simulated or real. */
export interface Asked {
  readonly nowSeconds: number;
  exec(node: string, command: string): Answer;
  runSeconds(seconds: number): void;
}

interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/** Yields command lines, whose answers it gets, and seconds that are to pass. */
export type Asking<T> = Generator<string | number, T, Answer | undefined>;

type Condition = (words: readonly string[]) => Asking<boolean>;

function* ask(command: string): Asking<Answer> {
  return (yield command)!;
}

function* lines(command: string): Asking<string[]> {
  const text = (yield* ask(command)).stdout.trim();
  return text === '' ? [] : text.split('\n');
}

/** Tasks that run as wished on nodes that are not Down; NaN while anything is on its way. */
function* settledTasks(service: string): Asking<number> {
  const format = "'{{.DesiredState}}|{{.CurrentState}}|{{.Node}}'";
  const rows = yield* lines(`docker service ps ${service} --no-trunc --format ${format}`);
  const nodes = yield* lines("docker node ls --format '{{.Hostname}} {{.Status}}'");
  const down = nodes.filter((l) => l.endsWith(' Down')).map((l) => l.split(' ')[0]!);
  let running = 0;
  for (const row of rows) {
    const [desired, current, where] = row.split('|') as [string, string, string];
    if (down.includes(where)) continue;
    const state = current.split(' ')[0]!;
    if (desired === 'Running' && state === 'Running') running++;
    else if (desired === 'Running' || desired === 'Ready') {
      if (!['Complete', 'Failed', 'Rejected', 'Shutdown'].includes(state)) return NaN;
    } else if (['Running', 'Starting', 'Preparing', 'Ready', 'Assigned'].includes(state))
      return NaN;
  }
  return running;
}

function* updateState(service: string): Asking<string> {
  const format = "'{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}'";
  const command = `docker service inspect ${service} -f ${format}`;
  return (yield* ask(command)).stdout.trim();
}

const CONDITIONS = wordTable<Readonly<Record<string, Condition>>>({
  *service([name, want]) {
    if ((yield* settledTasks(name!)) !== Number(want!.split('/')[0])) return false;
    return !/updating|rollback_started/.test(yield* updateState(name!));
  },
  *tasks([name, state, count]) {
    const rows = yield* lines(`docker service ps ${name} --format '{{.CurrentState}}'`);
    return rows.filter((row) => row.split(' ')[0] === state).length >= Number(count);
  },
  *update([name, state]) {
    return (yield* updateState(name!)) === state;
  },
  *node([name, state]) {
    const rows = yield* lines("docker node ls --format '{{.Hostname}} {{.Status}}'");
    return rows.includes(`${name} ${state}`);
  },
  *manager([name, state]) {
    const rows = yield* lines("docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'");
    return rows.includes(`${name} ${state}`);
  },
  *leader() {
    return (yield* ask("docker node ls --format '{{.ManagerStatus}}'")).stdout.includes('Leader');
  },
  *lost() {
    return /does not have a leader/i.test((yield* ask('docker node ls')).stderr);
  },
  *container([name, state]) {
    if (state === 'gone') return (yield* ask(`docker inspect ${name}`)).exit !== 0;
    const format = "'{{.State.Status}} {{if .State.Health}}{{.State.Health.Status}}{{end}}'";
    const { stdout } = yield* ask(`docker inspect -f ${format} ${name}`);
    return stdout.trim().split(' ').includes(state!);
  },
  *containers([count]) {
    return (yield* lines('docker ps -q')).length === Number(count);
  },
  *ok(words) {
    return (yield* ask(words.join(' '))).exit === 0;
  },
  *sleep([seconds]) {
    yield Number(seconds);
    return true;
  },
});

export class UnknownWait extends Error {
  constructor(text: string) {
    super(`unknown wait: ${text}`);
  }
}

/** Asks until the condition holds; false when it does not within `seconds`. */
export function* waiting(now: () => number, text: string, seconds = GIVE_UP): Asking<boolean> {
  const [name, ...words] = text.split(/\s+/);
  const condition = CONDITIONS[name!];
  if (!condition) throw new UnknownWait(text);
  const end = now() + seconds;
  while (now() < end) {
    if (yield* condition(words)) {
      yield ASKING_SECONDS;
      return true;
    }
    yield ASK_EVERY;
  }
  return false;
}

/** The same on a cluster that answers at once. */
export function waitFor(driver: Asked, node: string, text: string, seconds = GIVE_UP): boolean {
  const steps = waiting(() => driver.nowSeconds, text, seconds);
  let step = steps.next();
  while (!step.done) {
    const { value } = step;
    if (typeof value === 'number') driver.runSeconds(value);
    step = steps.next(typeof value === 'string' ? driver.exec(node, value) : undefined);
  }
  return step.value;
}
