/**
 * The faults of a trial as `chaos` commands, and the rule that at most a minority of the replicas is down.
 * Untranslated: its strings are chaos commands.
 */
import type {
  FaultEvent,
  PlayedFault,
  StoreRequest,
  TrialFault,
  TrialOrder,
} from '../../api/index.ts';

type Kind = Pick<PlayedFault, 'kind'>;
/** The requests that have ended, in the order of sending. */
type Requests = readonly StoreRequest[];

const isPower = ({ kind }: Kind) => kind === 'crash' || kind === 'freeze';
const restarts = ({ kind }: Kind) => kind === 'crash' || kind === 'replace';
const isOnLinks = ({ kind }: Kind) => kind === 'isolate' || kind === 'cut' || kind === 'delay';
const takesDown = (fault: Kind) => restarts(fault) || isPower(fault) || fault.kind === 'isolate';

const isAnswerOf = (node: string, request: StoreRequest) =>
  (request.isAnswered && request.node === node) || request.referrals?.includes(node);

const firstAnswer = ({ node, from }: PlayedFault, requests: Requests) =>
  requests.find((each) => each.sentAt > from && isAnswerOf(node, each));

/** A replica that restarts is down until it has answered a request. */
function isDownAt(time: number, fault: PlayedFault, requests: Requests): boolean {
  if (time < fault.from) return false;
  return (
    time < (restarts(fault) ? (firstAnswer(fault, requests)?.endedAt ?? Infinity) : fault.until)
  );
}

function lineOf(fault: TrialFault): string {
  if (fault.kind === 'isolate') return `partition ${fault.node}`;
  if (fault.kind === 'cut') return `cut ${fault.node} ${fault.peer}`;
  if (fault.kind === 'delay') return `delay ${fault.node} ${fault.peer} ${fault.byUs}us`;
  if (fault.kind === 'skew') return `skew ${fault.node} ${fault.byUs}us`;
  return `${fault.kind} ${fault.node}`;
}

function endOf(fault: TrialFault): string {
  if (isPower(fault)) return `${fault.kind === 'crash' ? 'start' : 'thaw'} ${fault.node}`;
  if (fault.kind === 'skew') return `skew ${fault.node} off`;
  // The end of a delay releases its link's messages, so the other links must keep theirs.
  return fault.kind === 'delay' ? `delay ${fault.node} ${fault.peer} off` : 'cut all off';
}

export class TrialFaults {
  private readonly played: PlayedFault[] = [];
  private active: (PlayedFault & TrialFault)[] = [];

  /** Whether a fault's replica counts as down. */
  private readonly counts: (fault: Kind) => boolean;
  private readonly replicaCount: number;

  constructor({ replicas, events }: TrialOrder) {
    this.replicaCount = replicas.length;
    this.counts = events.some(({ kind }) => kind === 'limit') ? restarts : takesDown;
  }

  nextEndAt(): number {
    return Math.min(...this.active.map(({ until }) => until));
  }

  latestNode(): string | undefined {
    return this.played.at(-1)?.node;
  }

  allows(fault: TrialFault, now: number, requests: Requests): boolean {
    if (isPower(fault) && this.isHalted(fault.node)) return false;
    return !this.counts(fault) || this.isMinority([fault, ...this.downAt(now, requests)]);
  }

  /** Whether the node is frozen or has no power. */
  isHalted(node: string): boolean {
    return this.active.some((each) => isPower(each) && each.node === node);
  }

  /** Counts the replicas that Swarm has stopped. Returns whether any of them is new. */
  addStops(stops: readonly { node: string; at: number }[]): boolean {
    const known = this.played.filter(({ kind }) => kind === 'replace');
    const added = stops.filter(
      ({ node, at }) => !known.some((each) => each.node === node && each.from === at),
    );
    for (const { node, at } of added)
      this.played.push({ kind: 'replace', node, from: at, until: at });
    return added.length > 0;
  }

  /** A node whose replica Swarm had stopped at a time when more than a minority was down. */
  excess(requests: Requests): string | undefined {
    return this.played
      .map(({ from }) => this.downAt(from, requests))
      .filter((down) => !this.isMinority(down))
      .flat()
      .find(({ kind }) => kind === 'replace')?.node;
  }

  /** The replicas that have answered no request since they crashed or were stopped. */
  restarting(requests: Requests): string[] {
    return [...new Set(this.downAt(Number.MAX_VALUE, requests).map(({ node }) => node))];
  }

  /** In the order of their starts. */
  recorded(now: number, requests: Requests): PlayedFault[] {
    return this.played
      .map((fault) =>
        fault.kind === 'replace'
          ? { ...fault, until: firstAnswer(fault, requests)?.sentAt ?? now }
          : fault,
      )
      .sort((a, b) => a.from - b.from);
  }

  private downAt(time: number, requests: Requests): PlayedFault[] {
    return this.played.filter((fault) => this.counts(fault) && isDownAt(time, fault, requests));
  }

  private isMinority(down: readonly { node: string }[]): boolean {
    return 2 * new Set(down.map(({ node }) => node)).size < this.replicaCount;
  }

  /** Returns the command that starts the fault. */
  start(event: FaultEvent, now: number): string {
    const { atUs: _at, afterMessages: _aim, after: _cue, forUs, ...fault } = event;
    const played = { ...fault, from: now, until: now + forUs };
    this.played.push(played);
    this.active.push(played);
    return lineOf(fault);
  }

  /** Records what the crash that has just started lost. */
  noteLoss(lostFiles: readonly string[]): void {
    this.played.push({ ...this.played.pop()!, lostFiles });
  }

  /** Returns the commands that end the faults whose time is up. */
  end(now: number): string[] {
    const over = this.active.filter(({ until }) => until <= now);
    this.active = this.active.filter(({ until }) => until > now);
    const conditions = over.filter((fault) => !isPower(fault));
    // Faults can share a link or a clock, so the remaining ones are applied again.
    const remaining = this.active.filter(
      (fault) => !isPower(fault) && conditions.some((each) => isOnLinks(each) === isOnLinks(fault)),
    );
    return [...over.filter(isPower).map(endOf), ...conditions.map(endOf), ...remaining.map(lineOf)];
  }
}
