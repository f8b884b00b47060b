/**
 * Events that a command's own trace shows, but two models don't: builds, transfers, requests and brief containers.
 */
import { familiarImage } from '../../api/index.ts';
import { nodeNamed } from '../cluster/find.ts';
import { groupBy } from '../cluster/groups.ts';
import { containerName, instructionOf } from '../cluster/names.ts';
import type { ApiWrite, CommandFacts } from '../commands/facts.ts';
import type { ClusterEvent, Happening } from './facts.ts';
import { refersTo, untracedCalls, type StorySource } from './scope.ts';

/** A seek stops just before the events of its instant, so an event is visible a microsecond later. */
const event = (
  { at, node }: { at: number; node: string },
  fact: Happening,
  ...names: (string | undefined)[]
): ClusterEvent => ({
  fact,
  names: names.flatMap((name) => name || []),
  nodes: [node],
  topic: 'command',
  since: at,
  at: at + 1,
});

const MAX_SHIFT_US = 500_000;

/** Adds the command's events to those that were seen in the cluster. */
export function withCommandEvents(
  source: StorySource,
  reported: readonly ClusterEvent[],
): ClusterEvent[] {
  const { facts } = source.command;
  const seen = reported
    .map((one) => backdated(one, facts?.writes ?? []))
    .sort((a, b) => a.at - b.at);
  const requests = facts ? [...requestEvents(facts)] : [];
  const own = [
    ...(facts?.writes.flatMap((write) => [...writeEvents(write, source, seen)]) ?? []),
    ...buildEvents(source),
    ...hangEvents(source),
    ...rebootEvents(source, seen),
    ...(facts ? [...requests, ...layerEvents(facts), ...copyUpEvents(source, facts)] : []),
  ];
  const changes = [...(facts?.writes ?? []), ...(facts?.faults ?? [])];
  // The cluster's events are seen a little late. Giving both kinds the same time keeps causes before effects.
  const aligned = own.map((one) => {
    // In `curl ... && docker stop ...`, nothing that the command changes can be a cause of the request.
    if (requests.includes(one) && changes.length > 0 && changes.every(({ at }) => at > one.at))
      return one;
    const next = seen.find(({ at }) => at >= one.at);
    return next && next.since < one.at && next.at - one.at < MAX_SHIFT_US
      ? { ...one, at: next.at }
      : one;
  });
  return [
    ...seen.map((one) => asStopped(byHand(asOom(one, facts), facts, seen), facts)),
    ...aligned,
  ];
}

/** The engine doesn't notice a hang, so only the command shows it. */
function* hangEvents({ model, command }: StorySource): Generator<ClusterEvent> {
  for (const { verb, args, at, containers } of command.facts?.faults ?? []) {
    if (verb !== 'hang' || args.includes('off')) continue;
    // An earlier simulator build reports only the words: "hang CONTAINER on NODE".
    for (const { node, name } of containers ?? [{ node: args.at(-1) ?? '', name: args[0] ?? '' }]) {
      const found = nodeNamed(model, node)?.engine?.containers.find(
        ({ id, record }) =>
          record.Names.includes(`/${name}`) || (!containers && id.startsWith(name)),
      );
      if (found) yield event({ at, node }, { kind: 'container-hung' }, found.name);
    }
  }
}

/** A node can restart between two updates. */
function* rebootEvents(
  { command }: StorySource,
  seen: readonly ClusterEvent[],
): Generator<ClusterEvent> {
  if (seen.some(({ fact }) => fact.kind.startsWith('powered-'))) return;
  for (const { verb, nodes, at } of command.facts?.faults ?? [])
    if (verb === 'restart' && nodes.length > 0)
      for (const kind of ['powered-off', 'powered-on'] as const)
        yield { ...event({ at, node: nodes[0]! }, { kind }, ...nodes), topic: 'cluster' };
}

/** A removal or a pull was over when the command went on to its next object, even if one report shows both. */
function backdated(one: ClusterEvent, writes: readonly ApiWrite[]): ClusterEvent {
  const { fact } = one;
  const cause = writes.findLastIndex(
    ({ action, name, at }) =>
      at <= one.at &&
      (fact.kind === 'container-removed'
        ? action === 'remove' && refersTo(name, one)
        : action === 'pull' && fact.kind === 'created' && fact.type === 'image'),
  );
  const next = writes
    .slice(cause + 1)
    .find(({ action, object }) => object === 'volume' || /^(create|pull|rename)$/.test(action));
  return cause >= 0 && next && one.since < next.at && next.at < one.at
    ? { ...one, at: next.at }
    : one;
}

function asOom(one: ClusterEvent, facts: CommandFacts | undefined): ClusterEvent {
  const { fact } = one;
  if (fact.kind !== 'container-exited' && fact.kind !== 'task-exited') return one;
  const hit = facts?.faults.findLast(
    ({ at, containers }) => at <= one.at && containers?.some(({ name }) => refersTo(name, one)),
  );
  return hit?.verb === 'oom' && fact.code === 137
    ? { ...one, fact: { ...fact, isOom: true } }
    : one;
}

const STOPS = ['stop', 'kill', 'restart', 'remove'];

/** A task whose container the command stopped didn't end by itself, whatever its exit code. */
function byHand(one: ClusterEvent, facts: CommandFacts | undefined, seen: readonly ClusterEvent[]) {
  const { fact, names } = one;
  if (fact.kind !== 'task-exited' || !facts || fact.isOom || fact.reason) return one;
  const stops = [
    ...facts.writes.filter(
      ({ object, action }) => object === 'container' && STOPS.includes(action),
    ),
    ...facts.faults.flatMap(({ verb, at, containers = [] }) =>
      verb === 'kill' ? containers.map(({ name }) => ({ name, at })) : [],
    ),
  ];
  // Its successors have the same name.
  const isFirstAfter = (at: number) =>
    one ===
    seen.find(
      (each) => each.at >= at && each.fact.kind === fact.kind && each.names[0] === names[0],
    );
  return stops.some(({ name, at }) => refersTo(name, one) && isFirstAfter(at))
    ? { ...one, fact: { ...fact, reason: 'by-hand' as const } }
    : one;
}

/** An exit that the command asked for is no failure. */
function asStopped(one: ClusterEvent, facts: CommandFacts | undefined): ClusterEvent {
  if (one.fact.kind !== 'container-exited') return one;
  // After `docker rm`, an exit under the same name is that of a new container.
  const writes = facts?.writes.filter(({ at }) => at <= one.at) ?? [];
  const removal = writes.findIndex(
    ({ action, name }) => action === 'remove' && refersTo(name, one),
  );
  if (removal >= 0 && writes.at(-1)!.action === 'start') return one;
  const isAsked = facts?.writes.some(
    ({ action, name, at }) =>
      STOPS.includes(action) && refersTo(name, one) && (action === 'kill' || one.since <= at),
  );
  const isCalled = untracedCalls(facts).some(({ command }) =>
    / (stop|kill|restart|rm|down)$/.test(command),
  );
  return isAsked || isCalled
    ? { ...one, fact: { kind: 'container-stopped', code: one.fact.code } }
    : one;
}

function* writeEvents(
  write: ApiWrite,
  { command, model }: StorySource,
  seen: readonly ClusterEvent[],
): Generator<ClusterEvent> {
  const { object, action, name, tag, node } = write;
  const { docker, endedAt } = command.facts!;
  const call = docker.findLast(({ at }) => at <= write.at);
  const image = familiarImage(tag ? `${name.replace(/:[^/]*$/, '')}:${tag}` : name);
  if (action === 'pull') yield event(write, { kind: 'pulling' }, image);
  if (action === 'push') {
    yield event(write, { kind: 'pushing' }, image);
    // The daemon reports a failed transfer in the body of a successful response.
    const at = docker.find((next) => next.at > write.at)?.at ?? endedAt;
    if (call?.status === 0 && at !== undefined)
      yield event(
        { at, node },
        { kind: 'pushed' },
        call.command === 'image push' ? call.args[0] : image,
      );
  }
  if (object === 'swarm' && action === 'init') yield event(write, { kind: 'swarm-created' }, node);
  if (object === 'volume' && action === 'remove')
    yield event(write, { kind: 'removed', type: 'volume' }, name);
  if (object === 'volume' && call?.command === 'volume create')
    yield event(write, { kind: 'created', type: 'volume' }, call.args[0]);
  if (object !== 'container') return;
  const own = seen.filter((one) => refersTo(name, one));
  const container = model.detailed
    .find((each) => each.name === node)
    ?.engine?.containers.find((each) => refersTo(name, { names: [each.name], aliases: [each.id] }));
  const about = (fact: Happening) => ({
    ...event(write, fact, container?.name ?? own[0]?.names[0]),
    topic: `container:${container?.id}`,
  });
  if (action === 'exec') yield { ...about({ kind: 'executed' }), topic: 'command' };
  if (action === 'restart') yield about({ kind: 'container-restarted' });
  if (action === 'update' || action === 'rename') yield about({ kind: 'container-changed' });
  const wasSeen = own.some(
    ({ fact }) => fact.kind === 'container-started' || fact.kind === 'container-restarted',
  );
  if (action !== 'start' || wasSeen) return;
  yield about({ kind: 'container-started' });
  if (!container && own.length === 0 && endedAt !== undefined)
    yield event({ at: endedAt, node }, { kind: 'container-removed' });
}

function* buildEvents({ records, command }: StorySource): Generator<ClusterEvent> {
  const own = records.filter(({ cause }) => cause === command.id);
  for (const { node, record: plan } of own) {
    if (plan.kind !== 'build') continue;
    const steps = plan.stages.flatMap((stage) => stage.steps);
    for (const one of own) {
      const { record } = one;
      if (one.node !== node || !('build' in record) || record.build !== plan.build) continue;
      if (record.kind === 'build-end' && record.ok)
        yield event(one, { kind: 'built' }, plan.tags[0]);
      if (record.kind !== 'build-step') continue;
      const step = steps.find(({ id }) => id === record.step)?.text ?? '';
      if (record.state === 'failed') yield event(one, { kind: 'build-failed', step });
      // FROM steps don't use the build cache.
      else if (record.cache && (record.state === 'cached' || record.state === 'done'))
        yield event(
          one,
          { kind: record.state === 'done' ? 'steps-run' : 'steps-cached', count: 1 },
          step,
        );
    }
  }
}

/** A layer is named by the start of its instruction. */
function* layerEvents({ pushes }: CommandFacts): Generator<ClusterEvent> {
  for (const push of pushes) {
    if (push.hasAttestation) yield event(push, { kind: 'attested' }, '');
    for (const fate of ['reused', 'uploaded'] as const)
      for (const createdBy of push[fate]) {
        const name = instructionOf(createdBy)
          .replace(/\s+/g, ' ')
          .replace(/(?<=^.{22}).{2,}/, '…');
        yield event(push, { kind: `layers-${fate}`, count: 1 }, name);
      }
  }
}

const REQUEST_KINDS = {
  accept: 'request-accepted',
  refused: 'request-refused',
  timeout: 'request-timeout',
  pending: 'request-pending',
} as const;

function* requestEvents({ requests }: CommandFacts): Generator<ClusterEvent> {
  // These programs only carry the command to its node.
  const own = requests.filter(({ program }) => program !== 'ssh' && program !== 'docker');
  for (const samePort of groupBy(own, ({ port }) => port).values()) {
    for (const [i, request] of samePort.entries()) {
      const { to, port, outcome, hop, reached, httpError, isReset } = request;
      // A client tries both addresses of localhost.
      if (
        to === '::1' &&
        outcome !== 'accept' &&
        samePort[i + 1]?.to !== '::1' &&
        samePort.length > 1
      )
        continue;
      const server = hop?.step === 'accept' ? containerName(hop.in) : undefined;
      const address = to.includes(':') ? `[${to}]:${port}` : `${to}:${port}`;
      yield event(
        { at: request.at, node: reached ?? request.node },
        { kind: isReset ? 'request-reset' : REQUEST_KINDS[outcome], count: 1, address },
        server,
      );
      if (httpError)
        yield event(
          { at: httpError.at, node: request.node },
          { kind: 'http-error', status: httpError.status },
          server || address,
        );
    }
  }
}

function* copyUpEvents(
  { records }: StorySource,
  { id, writes, docker }: CommandFacts,
): Generator<ClusterEvent> {
  const isExec =
    writes.length > 0 &&
    writes.every(
      ({ object, action }) => object === 'exec' || action === 'exec' || action === 'archive',
    );
  for (const one of records) {
    const { cause, record } = one;
    if (cause !== id || record.kind !== 'copy-up' || record.type !== 'file') continue;
    // An image's entrypoint often edits its own files. The user didn't ask for that.
    if (isExec || docker.some(({ args }) => args.some((arg) => arg.includes(record.path))))
      yield event(one, { kind: 'copied-up' }, record.path);
  }
}
