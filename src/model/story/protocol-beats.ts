/** A command's story in the Raft or Gossip view, told from the steps that the nodes recorded. */
import type { Protocol, ProtocolStep } from '../../api/index.ts';
import { groupBy } from '../cluster/groups.ts';
import { beatOf, beatsOf, MAX_BEATS } from './beats.ts';
import { FAULTS, HALTS, REPAIRS } from './causes.ts';
import type { Beat, ClusterEvent } from './facts.ts';
import { weightOf } from './kinds.ts';
import { isClusterWide, SILENCE_US, type StorySource } from './scope.ts';

type Step = ClusterEvent & { readonly fact: ProtocolStep; readonly cause: number };

const CAUSES: readonly string[] = [...HALTS, ...FAULTS, ...REPAIRS];

/** Falls back to the general story if the protocol did nothing about the command. */
export function protocolBeats(source: StorySource, protocol: Protocol): Beat[] {
  const general = beatsOf(source);
  const steps = stepsSince(source);
  const { command, until = Infinity } = source;
  // A timeout has no cause, so elections and probes are told until something else changes the cluster.
  const end = Math.min(until, command.at + SILENCE_US);
  const following = isClusterWide(command.facts) ? steps.filter(({ since }) => since < end) : [];
  const discards = general.filter(
    ({ fact, isOutcome }) => fact.kind === 'write-discarded' && !isOutcome,
  );
  const told =
    protocol === 'gossip'
      ? gossipBeats(following, source)
      : [...writeBeats(steps, following, source), ...electionBeats(following), ...discards].sort(
          (a, b) => a.at! - b.at!,
        );
  told.unshift(...moveBeats(steps, source));
  if (told.length === 0) return general;
  const causes = general.filter(({ fact }) => CAUSES.includes(fact.kind)).slice(0, 1);
  const outcome = general.filter(
    ({ fact, isOutcome }) =>
      isOutcome &&
      protocol === 'raft' &&
      ![...CAUSES, 'led', 'wins', 'campaigns', 'command-done'].includes(fact.kind),
  );
  if (outcome.length === 0) outcome.push({ ...told.pop()!, isOutcome: true });
  // The page sees a fault a little late, but it came first.
  const first = causes.map((beat) => {
    const at = Math.min(beat.at!, (told[0] ?? outcome[0]!).at!);
    return { ...beat, at, until: at };
  });
  const kept = told
    .toReversed()
    .sort((a, b) => weightOf(b) - weightOf(a))
    .slice(0, Math.max(0, MAX_BEATS - outcome.length - first.length));
  return [...first, ...told.filter((beat) => kept.includes(beat)), ...outcome];
}

/** The recorded steps since the command, with names in place of addresses. */
function stepsSince({ records, command, commands = [], model }: StorySource): Step[] {
  // While paused, several commands share an instant.
  const rivals = commands.filter(({ id, at }) => at === command.at && id !== command.id);
  const nameOf = (address: string) =>
    model.nodes.find((node) => node.address === address)?.name ?? address;
  return records.flatMap(({ record, at, node, cause }) => {
    if (record.kind !== 'protocol' || at < command.at) return [];
    if (at === command.at && rivals.some(({ id }) => id === cause)) return [];
    const { step } = record;
    const fact = {
      ...step,
      ...('peer' in step && { peer: nameOf(step.peer) }),
      ...('helpers' in step && { helpers: step.helpers.map(nameOf) }),
    };
    // A seek stops just before the events of its instant.
    return { fact, names: [node], topic: 'cluster', since: at, at: at + 1, cause };
  });
}

/** One beat for the nodes that took the same step. */
const merged = (steps: readonly Step[]) =>
  [...groupBy(steps, ({ fact }) => JSON.stringify(fact)).values()].map(beatOf);

/** What the command did to a single message or to the heartbeat timer. */
function moveBeats(steps: readonly Step[], { command }: StorySource): Beat[] {
  const faults = command.facts?.faults.filter(
    ({ verb, args }) => /^(drop|delay)$/.test(verb) && args[0] === 'message',
  );
  const touched = (faults ?? []).map(({ verb, args: [, id = '', delay = ''], at }) => {
    const kind = verb === 'drop' ? 'message-dropped' : 'message-delayed';
    return beatOf([{ fact: { kind, id, delay }, names: [], topic: 'command', since: at, at }]);
  });
  const fired = steps.filter(
    ({ fact, cause }) => fact.kind === 'heartbeat-fired' && cause === command.id,
  );
  return [...touched, ...merged(fired)];
}

/** The command's first write or, after a fault, the write that was still under way. */
function writeBeats(steps: readonly Step[], following: readonly Step[], { command }: StorySource) {
  const indexOf = ({ fact }: Step) => ('index' in fact ? fact.index : undefined);
  const first =
    steps.find((step) => indexOf(step) && step.cause === command.id) ??
    following.find((step) => step.fact.kind === 'entry-committed' && step.cause < command.id);
  return merged(
    steps.filter((step) => step.cause === first?.cause && indexOf(step) === indexOf(first)),
  );
}

/** The latest election, and what went wrong before it. */
function electionBeats(steps: readonly Step[]): Beat[] {
  const beats = merged(steps.filter(({ fact }) => 'term' in fact));
  const termOf = (beat?: Beat) => beat && 'term' in beat.fact && beat.fact.term;
  const latest = (kind: string) => beats.findLast(({ fact }) => fact.kind === kind);
  const win = latest('wins');
  const term = termOf(win ?? latest('election-started') ?? beats.at(-1));
  const refusal = beats.find(({ fact }) => fact.kind === 'vote-refused');
  return beats.filter((beat) => {
    const { fact } = beat;
    if (fact.kind === 'vote-refused') return beat === refusal;
    if (fact.kind === 'deposed' || fact.kind === 'quorum-lost') return beat === latest(fact.kind);
    if (fact.kind === 'vote-granted' && win && fact.peer !== win.names[0]) return false;
    return termOf(beat) === term;
  });
}

const peerOf = ({ fact }: Step) => ('peer' in fact && !('term' in fact) ? fact.peer : undefined);
const isBelief = ({ fact }: Step) => fact.kind.startsWith('lists-');

/** The fate of one member, because several at once would be unreadable. */
function gossipBeats(all: readonly Step[], { command: { facts } }: StorySource): Beat[] {
  // Of the API's writes, only joining and leaving affect membership.
  if (
    facts?.docker.length &&
    !facts.faults.length &&
    !facts.writes.some(({ object }) => object === 'swarm')
  )
    return [];
  const named = facts?.faults.flatMap(({ nodes }) => nodes) ?? [];
  const steps = all.filter(peerOf);
  const candidates = steps.filter(
    (step) => named.length === 0 || named.includes(peerOf(step)!) || step.cause === facts?.id,
  );
  const lead =
    candidates.find(({ fact }) => fact.kind === 'pings') ??
    candidates.find(({ fact }) => fact.kind === 'refutes') ??
    candidates.find(isBelief) ??
    candidates[0];
  if (!lead) return [];
  const member = peerOf(lead)!;
  const about = steps.filter((step) => peerOf(step) === member);
  const final = about.findLast(isBelief)?.fact.kind;
  const beats = [...groupBy(about, ({ fact }) => fact.kind).values()]
    .map((group) => beatOf(isBelief(group[0]!) ? group : group.slice(0, 1)))
    .sort((a, b) => Number(a.fact.kind === final) - Number(b.fact.kind === final));
  // In a partition, the other side comes to the opposite verdict.
  const accuser = beats.at(-1)!.names[0];
  const mirror = steps.filter((step) => step.fact.kind === final && peerOf(step) === accuser);
  if (!mirror.some(({ names }) => names[0] === member)) return beats;
  const verdicts = [beats.pop()!, beatOf(mirror)].sort((a, b) => a.at! - b.at!);
  return [...beats, ...verdicts];
}
