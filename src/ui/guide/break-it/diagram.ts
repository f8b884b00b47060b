/** The contents of a message diagram: the lanes, arrows and faults of a recorded trial, with their labels. */
import type {
  PlayedFault,
  ReplicaMessage,
  StoreRequest,
  TrialRecording,
} from '../../../api/index.ts';
import { formatNumber, t } from '../../../i18n/index.ts';
import { witnessesOf, type Failure } from '../../../labs/search/index.ts';
import { MILLISECOND_US, SECOND_US } from '../../../lib/base/index.ts';
import { shorten } from '../../kit/measure-text.ts';

export interface Lane {
  readonly name: string;
  readonly isClient: boolean;
}

export interface Arrow {
  /** `wrong` is an answer that contradicts the promise. `other` is a message that doesn't matter. */
  readonly tone: 'request' | 'answer' | 'wrong' | 'message' | 'other';
  /** A lane's index. */
  readonly from: number;
  /** A lane, or between two for a lost message. It equals `from` for the mark of a client that gives up. */
  readonly to: number;
  readonly sentAt: number;
  readonly endedAt: number;
  readonly isLost: boolean;
  readonly label: string;
  /** The written values that it carries to a replica. */
  readonly carried?: string;
  /** The lane of the client that sends or gets it. */
  readonly client?: number;
  /** The same as a sentence. */
  readonly text: string;
}

export interface Fault {
  readonly kind: PlayedFault['kind'];
  /** The lane of its node. */
  readonly lane: number;
  readonly from: number;
  readonly until: number;
  /** The positions of its bands: on a lane for a node that is down, and between lanes for links. */
  readonly places: readonly number[];
  readonly label: string;
  readonly text: string;
}

/** A replica's write of a short file that holds one of the trial's values, or the loss of that write. */
export interface Save {
  readonly lane: number;
  readonly at: number;
  /** The file's contents. */
  readonly label: string;
  readonly text: string;
}

export interface Diagram {
  readonly lanes: readonly Lane[];
  /** In the order of sending. */
  readonly arrows: readonly Arrow[];
  readonly faults: readonly Fault[];
  /** Oldest first. */
  readonly saves: readonly Save[];
}

/** An answer leaves its replica this long before the client has it. */
const CLIENT_LINK_US = 200;
const MAX_LABEL_LENGTH = 16;
const MAX_FILE_LENGTH = 24;
const MAX_QUOTE_LENGTH = 80;

const oneLine = (text: string) => text.replace(/[\s\p{Cc}]+/gu, ' ').trim();
const quoted = (text: string) => shorten(oneLine(text), MAX_QUOTE_LENGTH);
const isOutage = ({ kind }: PlayedFault) => ['crash', 'freeze', 'replace'].includes(kind);

export function durationText(us: number): string {
  if (us < SECOND_US) return t`${formatNumber(Math.round(us / MILLISECOND_US))} ms`;
  return t`${formatNumber(Math.round((10 * us) / SECOND_US) / 10)} s`;
}

export function diagramOf({ recording, violation, relevant }: Failure, showsAll: boolean): Diagram {
  const { faults } = recording;
  const replicas = inLaneOrder(recording.replicas, faults);
  const requests = recording.requests.filter((each) => showsAll || relevant.requests.has(each));
  const messages = recording.messages.filter((each) => showsAll || relevant.messages.has(each));
  // A client keeps its letter when more requests are shown.
  const asked = [...new Set([...relevant.requests, ...requests].map(({ node }) => node))];
  const clientName = (node: string) => t`Client ${String.fromCharCode(65 + asked.indexOf(node))}`;
  const [above, below] = sidesOf(asked, replicas);
  const clientLane = (node: string) => ({ name: clientName(node), isClient: true });
  const lanes = [
    ...above.map(clientLane),
    ...replicas.map((name) => ({ name, isClient: false })),
    ...below.map(clientLane),
  ];
  const laneOf = (name: string) => lanes.findIndex((lane) => lane.name === name);
  const scene = { lanes, laneOf, faults };
  const witnesses = witnessesOf(violation);
  const values = recording.requests.flatMap(({ kind, phase, value }) =>
    kind === 'write' && phase === 'planned' && value ? value : [],
  );
  const lastAt = showsAll ? Infinity : Math.max(...witnesses.map(({ endedAt }) => endedAt));
  const arrows = [
    ...requests.flatMap((request) => {
      const pair = clientArrows(request, clientName(request.node), scene);
      return pair.map((arrow): Arrow => {
        if (!relevant.requests.has(request)) return { ...arrow, tone: 'other' };
        const isWrong = arrow.tone !== 'request' && witnesses.includes(request);
        return isWrong ? { ...arrow, tone: 'wrong' } : arrow;
      });
    }),
    ...messages.map((message) => ({
      ...messageArrow(message, values, scene),
      tone: relevant.messages.has(message) ? ('message' as const) : ('other' as const),
    })),
  ];
  return {
    lanes,
    arrows: arrows.sort((a, b) => a.sentAt - b.sentAt),
    faults: faults.map((fault) => {
      const label = faultLabel(fault);
      // translators: A fault, such as "node1 is cut off", and a duration.
      const text = t`${label} for ${durationText(fault.until - fault.from)}.`;
      return { ...fault, lane: laneOf(fault.node), places: placesOf(fault, scene), label, text };
    }),
    saves: savesOf(recording, values, scene).filter(({ at }) => at <= lastAt),
  };
}

function valuesIn(text: string, values: readonly string[]): string[] {
  const words = text.split(/\W+/);
  return values.filter((value) => words.includes(value));
}

function savesOf(recording: TrialRecording, values: readonly string[], { laneOf }: Scene): Save[] {
  const { files = [], faults } = recording;
  const losses = faults.flatMap(({ node, from, lostFiles = [] }) =>
    lostFiles.map((path) => ({ node, at: from, path, text: undefined })),
  );
  const shown = new Map<string, { label: string; path: string }>();
  return [...files, ...losses]
    .sort((a, b) => a.at - b.at)
    .flatMap(({ node, at, path, text }) => {
      const lane = laneOf(node);
      if (text === undefined) {
        // A file is often written under a longer name, and then renamed.
        if (!shown.get(node)?.path.startsWith(path)) return [];
        shown.delete(node);
        return {
          lane,
          at,
          label: t`file lost`,
          text: t`${node} loses its unsynced write to ${path}.`,
        };
      }
      const label = oneLine(text);
      const isShown = label.length <= MAX_FILE_LENGTH && valuesIn(label, values).length > 0;
      if (!isShown || shown.get(node)?.label === label) return [];
      shown.set(node, { label, path });
      return { lane, at, label, text: t`${node} writes “${label}” to ${path}.` };
    });
}

/** The same with less text. A message between replicas keeps its label only for a value that no file shows. */
export function withShortLabels(diagram: Diagram): Diagram {
  const saved = diagram.saves.map(({ label }) => label).join(' ');
  const isNeeded = ({ client, carried }: Arrow) =>
    client !== undefined || (!!carried && valuesIn(saved, carried.split(', ')).length === 0);
  const arrows = diagram.arrows.map((arrow) => (isNeeded(arrow) ? arrow : { ...arrow, label: '' }));
  return { ...diagram, arrows };
}

/** An isolated node moves to the edge, or the messages of the others would seem to pass through its cut. */
function inLaneOrder(
  replicas: readonly string[],
  faults: readonly PlayedFault[],
): readonly string[] {
  const isolated = replicas.filter((name) =>
    faults.some(({ kind, node }) => kind === 'isolate' && node === name),
  );
  if (!replicas.slice(1, -1).some((name) => isolated.includes(name))) return replicas;
  const others = replicas.filter((name) => !isolated.includes(name));
  return [...isolated.slice(0, 1), ...others, ...isolated.slice(1)];
}

/** The nodes whose clients are drawn above and below the replicas, whichever is nearer. */
function sidesOf(asked: readonly string[], replicas: readonly string[]): [string[], string[]] {
  const middle = (replicas.length - 1) / 2;
  const above = replicas.filter((node, i) => asked.includes(node) && i < middle);
  const below = replicas.filter((node, i) => asked.includes(node) && i > middle);
  const central = replicas.filter((node, i) => asked.includes(node) && i === middle);
  // Only earlier clients count, so that this one stays on its side when more requests are shown.
  const earlier = asked.slice(0, asked.indexOf(central[0] ?? ''));
  const count = (side: string[]) => side.filter((node) => earlier.includes(node)).length;
  return count(above) <= count(below)
    ? [[...central, ...above], below]
    : [above, [...below, ...central]];
}

interface Scene {
  readonly lanes: readonly Lane[];
  readonly laneOf: (name: string) => number;
  readonly faults: readonly PlayedFault[];
}

function placesOf(fault: PlayedFault, { lanes, laneOf }: Scene): number[] {
  const lane = laneOf(fault.node);
  if ('peer' in fault) return [lane + Math.sign(laneOf(fault.peer) - lane) / 2];
  if (isOutage(fault) || fault.kind === 'skew') return [lane];
  return [-1, 1].flatMap((side) => (lanes[lane + side]?.isClient === false ? lane + side / 2 : []));
}

function faultLabel(fault: PlayedFault): string {
  const { node } = fault;
  switch (fault.kind) {
    case 'crash':
      return t`${node} has no power`;
    case 'freeze':
      return t`${node} is frozen`;
    case 'replace':
      return t`Swarm restarts ${node}'s replica`;
    case 'isolate':
      return t`${node} is cut off`;
    case 'cut':
      return t`Link ${node}–${fault.peer} is cut`;
    case 'skew': {
      const time = durationText(Math.abs(fault.byUs));
      return fault.byUs < 0
        ? t`${node}'s clock is ${time} behind`
        : t`${node}'s clock is ${time} ahead`;
    }
    case 'delay':
      return t`Link ${node}–${fault.peer} is ${durationText(fault.byUs)} slower`;
  }
}

/** A request, and its answer or the mark where the client gave up. */
function clientArrows(request: StoreRequest, name: string, { laneOf, faults }: Scene): Arrow[] {
  const { node, sentAt, endedAt, status } = request;
  const client = laneOf(name);
  const replica = laneOf(node);
  const outage = faults.find(
    (fault) =>
      isOutage(fault) && fault.node === node && fault.from <= sentAt && sentAt < fault.until,
  );
  const isLost = outage !== undefined && outage.until >= endedAt;
  const arrivedAt = outage && !isLost ? outage.until : sentAt;
  const sent = { from: client, to: replica, sentAt, endedAt: arrivedAt, isLost, client };
  const ended =
    status === undefined
      ? { from: client, sentAt: endedAt, isLost: true }
      : { from: replica, sentAt: Math.max(arrivedAt, endedAt - CLIENT_LINK_US), isLost: false };
  return [
    { ...sent, tone: 'request', ...requestWords(request, name) },
    {
      ...ended,
      to: client,
      endedAt,
      client,
      tone: request.isAnswered ? 'answer' : 'message',
      ...answerWords(request, name),
    },
  ];
}

type Words = Pick<Arrow, 'label' | 'text' | 'carried'>;

function requestWords({ kind, phase, node, value }: StoreRequest, client: string): Words {
  if (phase === 'probe')
    return { label: t`other key`, text: t`${client} tests ${node} with another key.` };
  // translators: A request for the stored value.
  if (kind === 'read') return { label: t`read`, text: t`${client} reads from ${node}.` };
  return {
    label: t`write ${value}`,
    carried: value ?? '',
    text: t`${client} writes “${value}” to ${node}.`,
  };
}

function answerWords(request: StoreRequest, client: string): Words {
  const { kind, node, value, status, isAnswered } = request;
  if (status === undefined)
    return { label: t`no answer`, text: t`${client} gets no answer from ${node}.` };
  if (!isAnswered)
    return { label: t`error ${status}`, text: t`${node} answers ${client} with status ${status}.` };
  if (kind === 'write')
    return { label: t`saved`, text: t`${node} tells ${client} that “${value}” was saved.` };
  if (value === undefined)
    return { label: t`no value`, text: t`${node} tells ${client} that it has no value.` };
  return {
    label: shorten(oneLine(value), MAX_LABEL_LENGTH) || '“”',
    text: t`${node} returns “${quoted(value)}” to ${client}.`,
  };
}

function messageArrow(message: ReplicaMessage, values: readonly string[], scene: Scene) {
  const { sentAt, arrivedAt } = message;
  const from = scene.laneOf(message.from);
  const to = scene.laneOf(message.to);
  const common = { from, sentAt, ...messageWords(message, values) };
  if (arrivedAt !== undefined) return { ...common, to, endedAt: arrivedAt, isLost: false };
  // A lost message ends at the first band in its way, which may have started while it was in flight.
  const ends = [message.from, message.to];
  const [stop] = scene.faults
    .filter(({ kind, until }) => kind !== 'delay' && kind !== 'skew' && until > sentAt)
    .filter(
      (fault) => ends.includes(fault.node) && (!('peer' in fault) || ends.includes(fault.peer)),
    )
    .flatMap((fault) =>
      placesOf(fault, scene)
        .filter((place) => (place - from) * (to - place) > 0 || place === to)
        .map((place) => ({ place, at: Math.max(sentAt, fault.from) })),
    )
    .filter(({ at }) => at < sentAt + SECOND_US)
    .sort((a, b) => a.at - b.at || Math.abs(a.place - from) - Math.abs(b.place - from));
  const place = stop?.place ?? to - Math.sign(to - from) / 2;
  return { ...common, to: place, endedAt: stop?.at ?? sentAt, isLost: true };
}

function messageWords(message: ReplicaMessage, values: readonly string[]): Words {
  const { kind, from, to, method = '', path = '', status = '', arrivedAt } = message;
  const isLost = arrivedAt === undefined;
  if (kind === 'connect')
    return isLost
      ? { label: t`to ${to}`, text: t`${from} can't connect to ${to}.` }
      : { label: t`connect`, text: t`${from} tries to connect to ${to}, and sends nothing.` };
  const body = oneLine(message.body);
  const carried = valuesIn(`${path} ${body}`, values).join(', ');
  const head = kind === 'request' ? `${method} ${path}` : String(status);
  // A short body also shows what came with the value, such as its version.
  const isShown = body.length <= MAX_LABEL_LENGTH && body.includes(carried);
  const label = (isShown && body) || carried || head.replace(/(?<=\w)[/?].*/, '') || body;
  const content = quoted(`${head} ${body}`);
  const sentence =
    kind === 'answer'
      ? t`${from} answers ${to}: ${content}`
      : t`${from} sends to ${to}: ${content}`;
  return {
    label: shorten(label, MAX_LABEL_LENGTH),
    carried: shorten(carried, MAX_LABEL_LENGTH),
    text: isLost ? t`${sentence} (lost)` : sentence,
  };
}
