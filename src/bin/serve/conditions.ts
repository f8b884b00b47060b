/**
 * Wait conditions, such as "service web 3/3". They are polled with the same docker commands that were used
 * when the conformance tests were recorded on real Docker.
 */
import { wordTable } from '../../lib/base/index.ts';

/** The polling interval and the timeout for a wait condition, in seconds of virtual time. */
const ASK_EVERY = 0.25;
const GIVE_UP = 90;
/**
 * The median duration of a polling command in the recordings of real Docker (`duration_ms`). A wait lasts
 * this much longer after its condition is met, as it did when the recordings were made.
 */
export const ASKING_SECONDS = 0.08;

/** The operations needed to wait for a condition on a cluster, simulated or real. */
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

/** A generator that yields command lines (and receives their results) or seconds to wait. */
export type Asking<T> = Generator<string | number, T, Answer | undefined>;

type Condition = (words: readonly string[]) => Asking<boolean>;

function* ask(command: string): Asking<Answer> {
  return (yield command)!;
}

function* lines(command: string): Asking<string[]> {
  const text = (yield* ask(command)).stdout.trim();
  return text === '' ? [] : text.split('\n');
}

/**
 * Counts the service's tasks whose desired and current states are both Running, ignoring nodes that are Down.
 * Returns NaN while any task is still starting or stopping.
 */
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

function* isListed(service: string, replicas: string): Asking<boolean> {
  const rows = yield* lines("docker service ls --format '{{.Name}} {{.Replicas}}'");
  return rows.some((row) => `${row} `.startsWith(`${service} ${replicas} `));
}

const UPDATE_STATE = '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}';

function* updateState(service: string): Asking<string> {
  const command = `docker service inspect ${service} -f '${UPDATE_STATE}'`;
  return (yield* ask(command)).stdout.trim();
}

const CONDITIONS = wordTable<Readonly<Record<string, Condition>>>({
  *service([name, want]) {
    const [running, desired = NaN] = want!.split('/').map(Number);
    if ((yield* settledTasks(name!)) !== running) return false;
    // Read both values with one command. A second one would advance virtual time and change
    // recorded tests' output.
    const format = `'${UPDATE_STATE}|{{with .Spec.Mode.Replicated}}{{.Replicas}}{{end}}'`;
    const [row = ''] = yield* lines(`docker service inspect ${name} -f ${format}`);
    if (/updating|rollback_started/.test(row)) return false;
    if (!want!.includes('/')) return true;
    const replicas = row.split('|')[1];
    return replicas
      ? Number(replicas) === desired
      : running === desired || (yield* isListed(name!, want!));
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

/** Polls until the condition is met. Returns false if it isn't met within `seconds`. */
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

/**
 * A version of `waiting` for a cluster that responds synchronously. Returns whether the condition was met in
 * time.
 */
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
