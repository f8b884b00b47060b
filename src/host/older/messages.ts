/**
 * Translation of messages from older simulator builds to the current format. Each released format has its
 * conversion step and its types here, and nowhere else. Messages that haven't changed pass through untouched.
 */
import { decodeUtf8, encodeUtf8, wordTable } from '../../lib/base/index.ts';
import type {
  DemoLine,
  LookAnswer,
  MessageKind,
  Objection,
  PlacementXray,
} from '../../api/index.ts';
import type {
  Flight,
  LoggedInput,
  NodeState,
  TerminalSize,
  XrayEvent,
} from '../protocol/cluster-host.ts';
import { sized, sizesOf } from '../run/known-run.ts';
import type { Connect, Connection } from '../protocol/connection.ts';
import type { FromCluster, RawUpdate } from '../protocol/messages.ts';
import { parseRun } from '../../sim/loop/index.ts';
import { hopStep } from './hops.ts';
import { withPrintedEdits } from './printed-edit.ts';

/**
 * Wraps a connection to a simulator build whose message format has the version `form`, so that the page can
 * use the current format.
 */
export function inTodaysWords(connect: Connect, form: number): Connect {
  return form < 2 ? fromFirst(connect) : connect;
}

// --- format 1 (752ef0b): data that the page needs as separate fields was embedded in text

interface FirstUpdate extends Omit<RawUpdate, 'nodes' | 'flights' | 'inputs' | 'xray'> {
  readonly nodes: readonly (Omit<NodeState, 'faults'> & {
    readonly faults: readonly { readonly text: string; readonly mend: string }[];
  })[];
  readonly flights: readonly Omit<Flight, 'kind'>[];
  readonly inputs: readonly Omit<LoggedInput, 'kind'>[];
  readonly xray: readonly (Omit<XrayEvent, 'record'> & { readonly record: FirstRecord })[];
}

type FirstRecord =
  | Exclude<XrayEvent['record'], { readonly kind: 'hop' | 'demo' | 'fault' }>
  | {
      readonly kind: 'hop';
      readonly flow: string;
      readonly step: string;
      readonly text: string;
      readonly container?: string;
    }
  | {
      readonly kind: 'demo';
      readonly name: string;
      readonly text: string;
      readonly state: 'running' | 'done' | 'failed' | 'stopped';
    };

type FirstMessage =
  | Exclude<FromCluster, { readonly kind: 'update' }>
  | { readonly kind: 'update'; readonly update: FirstUpdate };

const FIRST_HEARS: ReadonlySet<string> = new Set([
  'terminal-open',
  'terminal-data',
  'terminal-resize',
  'terminal-close',
  'api-request',
  'api-data',
  'api-close-input',
  'api-hang-up',
]);

function fromFirst(connect: Connect): Connect {
  return async (receive, broke) => {
    const sizes: Sizes = { known: new Map() };
    const connection = await connect((batch) => {
      const messages = (batch as readonly FirstMessage[]).map(messageOfFirst);
      receive(messages.flatMap(withPrintedEdits).map((message) => withSizes(message, sizes)));
    }, broke);
    return {
      ...connection,
      control: controlOfFirst(connection.control, sizes),
      // The oldest simulator build treats every message as an input, even a kind that it doesn't know, so
      // send it only the kinds that it knows.
      post: (batch) => connection.post(batch.filter(({ kind }) => FIRST_HEARS.has(kind))),
    };
  };
}

/** The terminal sizes in the saved run that was loaded most recently. */
interface Sizes {
  known: ReadonlyMap<string, TerminalSize>;
}

function withSizes(message: FromCluster, { known }: Sizes): FromCluster {
  if (message.kind !== 'arrived') return message;
  return { ...message, terminals: message.terminals.map((text) => sized(text, known)) };
}

function messageOfFirst(message: FirstMessage): FromCluster {
  if (message.kind !== 'update') return message;
  const { nodes, flights, inputs, xray, ...rest } = message.update;
  const update: RawUpdate = {
    ...rest,
    nodes: nodes.map((node) => ({
      ...node,
      faults: node.faults.map((fault) => ({ ...fault, of: brokenPart(fault.mend) })),
    })),
    flights: flights.map((flight) => ({ ...flight, kind: kindOfFlight(flight) })),
    inputs: inputs.map((input) => ({ ...input, kind: kindOfInput(input.label) })),
    xray: xray.flatMap(({ record, ...event }) => {
      const now = recordOfFirst(record);
      return now ? [{ ...event, record: now }] : [];
    }),
  };
  return { kind: 'update', update };
}

function brokenPart(mend: string): NodeState['faults'][number]['of'] {
  if (mend.startsWith('registry')) return 'registry';
  return mend.startsWith('skew') ? 'clock' : 'disk';
}

const RAFT_KINDS: Readonly<Record<string, MessageKind>> = wordTable({
  vote: 'vote',
  'vote yes': 'vote-granted',
  'vote no': 'vote-refused',
  'pre-vote no': 'refusal',
  heartbeat: 'heartbeat',
  'heartbeat ok': 'heartbeat-answer',
  'health check': 'health-check',
  healthy: 'health-check',
});

function kindOfFlight({ channel, label }: Omit<Flight, 'kind'>): MessageKind | undefined {
  if (channel === 'dispatcher') return label === 'heartbeat' ? 'heartbeat' : undefined;
  if (channel !== 'raft') return undefined;
  return label.startsWith('refuse ') ? 'refusal' : RAFT_KINDS[label];
}

function kindOfInput(label: string): LoggedInput['kind'] {
  if (label.startsWith('chaos ')) return 'chaos';
  if (/^(add|remove) /.test(label)) return 'room';
  if (!label.startsWith('type "')) return 'other';
  return label.includes('\\r') ? 'return' : 'keys';
}

function recordOfFirst(record: FirstRecord): XrayEvent['record'] | undefined {
  if (record.kind === 'demo') {
    const { text, ...rest } = record;
    const lines = text.split('\n').filter((line) => line !== '');
    return { ...rest, lines: lines.map(demoLine) };
  }
  if (record.kind !== 'hop') return record;
  const step = hopStep(record.text, record.container);
  return step && { kind: 'hop', flow: record.flow, ...step };
}

function demoLine(line: string): DemoLine {
  if (line.startsWith('# ')) return { kind: 'said', text: line.slice(2) };
  if (line.startsWith('chaos ')) return { kind: 'typed', node: '', text: line, until: '' };
  const typed = /^(until )?([\w-]+)\$ (.*)$/.exec(line);
  if (!typed) return { kind: 'answer', text: line };
  const [text = '', comment = 'it succeeds'] = typed[3]!.split(' # ');
  return { kind: 'typed', node: typed[2]!, text, until: typed[1] ? comment : '' };
}

/**
 * Adapts the control calls of a build that uses message format 1. `control` is a Comlink proxy, which
 * responds to any property name, so the adapter delegates to it instead of copying it.
 */
function controlOfFirst(control: Connection['control'], sizes: Sizes): Connection['control'] {
  const look: typeof control.look = async (node, request) => {
    const answer = await control.look(node, request);
    return request.path.startsWith('/xray/tasks/') ? placementOfFirst(answer) : answer;
  };
  const saveRest: typeof control.saveRest = async (known, lastId) => {
    const run = parseRun(await control.save())!;
    const from = run.inputs[known - 1]?.id === lastId ? known : 0;
    return { from, run: { ...run, inputs: run.inputs.slice(from) } };
  };
  const load: typeof control.load = (text, at) => {
    const run = parseRun(text);
    if (run) sizes.known = sizesOf(run, at);
    return control.load(text, at);
  };
  const made: Partial<typeof control> = { load, look, saveRest };
  return new Proxy(control, {
    get: (target, name) => made[name as 'look'] ?? (Reflect.get(target, name) as unknown),
  });
}

function placementOfFirst(answer: LookAnswer): LookAnswer {
  if (answer.status !== 200) return answer;
  const { filters, nodes } = JSON.parse(decodeUtf8(answer.body)) as {
    readonly filters: PlacementXray['filters'];
    readonly nodes: readonly { readonly name: string; readonly objections: readonly string[] }[];
  };
  const placement: PlacementXray = {
    filters,
    nodes: nodes.map(({ name, objections }) => ({ name, objections: objections.map(objection) })),
  };
  return { ...answer, body: encodeUtf8(JSON.stringify(placement)) };
}

function objection(text: string): Objection | null {
  if (text === '') return null;
  if (text.startsWith('ready, ')) return { text, isUp: true };
  const [, key, operator, value] = /^not ([^=!]+)(==|!=)(.*)$/.exec(text) ?? [];
  if (key === undefined) return { text };
  return { text, constraint: { key, operator: operator as '==' | '!=', value: value! } };
}
