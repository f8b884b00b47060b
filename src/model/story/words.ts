/** The sentences of events and outcomes. */
import {
  form,
  formatList,
  formatNumber,
  inContext,
  plural,
  t,
  translated,
} from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import { entryNames } from '../commands/entry-words.ts';
import { ENDING_WORDING, oomText } from './ending-words.ts';
import type { Beat, Statement, StoryFact } from './facts.ts';
import { PROTOCOL_WORDING } from './protocol-words.ts';

/** `who` lists the named objects, `where` lists their nodes, and `n` counts the objects. */
type Values = StoryFact & Readonly<{ who: string; first: string; where: string; n: number }>;

const MAX_LISTED = 3;
const MAX_LIST_LENGTH = 34;

/** "a and b", "web.1 through web.5", "a and 4 more" */
function listOf(given: readonly string[]): string {
  const names = given.map((name) => name.replace(/\.[a-z0-9]{25}$/, (id) => id.slice(0, 5)));
  if (names.length < 2) return names[0] ?? '';
  const stem = names[0]!.replace(/\d+$/, '');
  const numberOf = (name: string) =>
    name.startsWith(stem) && name !== stem ? Number(name.slice(stem.length)) : NaN;
  if (names.every((name) => numberOf(name) >= 0)) {
    names.sort((a, b) => numberOf(a) - numberOf(b));
    const first = names[0]!;
    const last = names.at(-1)!;
    if (names.length > 2 && numberOf(last) - numberOf(first) === names.length - 1)
      return inContext('range of names')`${first} through ${last}`;
  }
  if (names.length > MAX_LISTED || names.join('').length > MAX_LIST_LENGTH)
    return t`${names[0]} and ${names.length - 1} more`;
  return formatList(names);
}

/** Two short lists of the same length read as pairs, so the nodes follow the order of their objects. */
function placesOf(names: readonly string[], nodes: readonly string[]): string {
  if (nodes.length !== names.length || nodes.length > MAX_LISTED) return listOf(nodes);
  const order = (a: string, b: string) => a.localeCompare(b, 'en', { numeric: true });
  const listed =
    new Set(names.map((name) => name.replace(/\d+$/, ''))).size === 1
      ? names.toSorted(order)
      : names;
  const paired = listed.map((name) => nodes[names.indexOf(name)]!);
  return paired.join() === nodes.toSorted(order).join() ? listOf(paired) : formatList(paired);
}

const WORDING: Wording<Values> = {
  ...PROTOCOL_WORDING,
  'message-dropped': ({ id }) => t`The network drops message ${id}`,
  'message-delayed': ({ id, delay }) => t`The network delays message ${id} by ${delay}`,
  'node-added': ({ who, n }) => plural(n, form`${who} is added`, form`${who} are added`),
  'node-deleted': ({ who, n }) => plural(n, form`${who} is deleted`, form`${who} are deleted`),
  'powered-off': ({ who, n }) => plural(n, form`${who} powers off`, form`${who} power off`),
  'powered-on': ({ who, n }) => plural(n, form`${who} powers on`, form`${who} power on`),
  frozen: ({ who, n }) => plural(n, form`${who} freezes`, form`${who} freeze`),
  thawed: ({ who, n }) =>
    plural(n, form`${who} is no longer frozen`, form`${who} are no longer frozen`),
  'daemon-stopped': ({ who }) => t`The Docker daemon stops on ${who}`,
  'daemon-started': ({ who }) => t`The Docker daemon starts on ${who}`,
  'fault-set': ({ who, fault }) => t`A fault starts on ${who}: ${translated(fault)}`,
  'fault-cleared': ({ who, fault }) => t`The fault "${translated(fault)}" ends on ${who}`,
  partitioned: ({ groups }) => t`The network splits: ${groups.map(listOf).join(' / ')}`,
  'links-cut': ({ isOneWay, way, n, who }) => {
    if (way)
      return plural(
        n - 1,
        form`The link from ${listOf(way.from)} to ${listOf(way.to)} is cut`,
        form`The links from ${listOf(way.from)} to ${listOf(way.to)} are cut`,
      );
    if (isOneWay) return t`The link between ${who} is cut one way`;
    if (n > 2) return t`Links are cut among ${who}`;
    return t`The link between ${who} is cut`;
  },
  'links-slow': ({ n, who }) =>
    n > 2 ? t`Links slow down among ${who}` : t`The link between ${who} slows down`,
  'links-lossy': ({ n, who }) =>
    n > 2 ? t`Links lose packets among ${who}` : t`The link between ${who} loses packets`,
  'links-healed': ({ n, who }) =>
    n > 2 ? t`Links are restored among ${who}` : t`The link between ${who} is restored`,
  'swarm-created': ({ who, n }) =>
    plural(n, form`${who} creates a swarm`, form`${who} each create a swarm`),
  'became-manager': ({ who, n }) =>
    plural(n, form`${who} becomes a manager`, form`${who} become managers`),
  'became-worker': ({ who, n }) =>
    plural(n, form`${who} becomes a worker`, form`${who} become workers`),
  left: ({ who, n }) => plural(n, form`${who} leaves the swarm`, form`${who} leave the swarm`),
  unlisted: ({ who }) => t`Swarm removes ${who} from its list of nodes`,
  drain: ({ who }) => t`Swarm drains ${who}`,
  pause: ({ who }) => t`Swarm stops assigning tasks to ${who}`,
  active: ({ who }) => t`${who} can take tasks again`,
  labeled: ({ who }) => t`The labels of ${who} change`,
  down: ({ who }) => t`The leader marks ${who} as Down: no heartbeats`,
  back: ({ who, n }) => plural(n, form`${who} is Ready again`, form`${who} are Ready again`),
  campaigns: ({ timeout, term, who, n }) => {
    if (timeout) return t`${who} starts an election for term ${term} (no leader for ${timeout} s)`;
    if (term) return t`${who} starts an election for term ${term}`;
    return plural(n, form`${who} starts elections`, form`${who} start elections`);
  },
  votes: ({ who, candidate, term }) => t`${who} votes for ${candidate} in term ${term}`,
  wins: ({ term, who }) =>
    term ? t`${who} becomes the leader of term ${term}` : t`${who} becomes the leader`,
  'steps-down': ({ who, n, rival, hasNoQuorum }) => {
    if (rival) return t`Leader ${who} steps down: ${rival} has a higher term`;
    if (hasNoQuorum) return t`Leader ${who} steps down: no quorum`;
    return plural(n, form`${who} steps down as the leader`, form`${who} step down as the leader`);
  },
  commits: ({ who }) => t`${who} commits log entries`,
  'write-discarded': ({ who, n, change }) => {
    const write = entryNames(change)[0] ?? '';
    return plural(
      n,
      form`${who} discards the uncommitted write “${write}”`,
      form`${who} discard the uncommitted write “${write}”`,
    );
  },
  created: ({ type, n, who, where }) => {
    if (type === 'image')
      return plural(
        n,
        form`Image ${who} is now on ${where}`,
        form`Images ${who} are now on ${where}`,
      );
    if (type === 'network')
      return plural(n, form`Docker creates network ${who}`, form`Docker creates networks ${who}`);
    if (type === 'secret')
      return plural(n, form`Swarm stores secret ${who}`, form`Swarm stores secrets ${who}`);
    if (type === 'config')
      return plural(n, form`Swarm stores config ${who}`, form`Swarm stores configs ${who}`);
    if (n === 0) return t`Docker creates a volume`;
    return plural(n, form`Volume ${who} is ready`, form`Volumes ${who} are ready`);
  },
  removed: ({ type, who, n }) => {
    if (type === 'image')
      return plural(n, form`Docker removes image ${who}`, form`Docker removes images ${who}`);
    if (type === 'network')
      return plural(n, form`Docker removes network ${who}`, form`Docker removes networks ${who}`);
    if (type === 'secret')
      return plural(n, form`Swarm removes secret ${who}`, form`Swarm removes secrets ${who}`);
    if (type === 'config')
      return plural(n, form`Swarm removes config ${who}`, form`Swarm removes configs ${who}`);
    return plural(n, form`Docker removes volume ${who}`, form`Docker removes volumes ${who}`);
  },
  pulling: ({ who }) => t`Docker starts pulling ${who}`,
  pushing: ({ who }) => t`Docker starts pushing ${who}`,
  'layers-reused': ({ count, first }) =>
    plural(
      count,
      form`The registry reuses 1 layer: ${first}`,
      form`The registry reuses ${count} layers, up to ${first}`,
    ),
  'layers-uploaded': ({ count, first }) =>
    plural(
      count,
      form`Docker uploads 1 layer: ${first}`,
      form`Docker uploads ${count} layers, up to ${first}`,
    ),
  attested: () => t`Docker uploads an attestation: a record of the build, not a layer`,
  pushed: ({ who }) => t`The registry now has ${who}`,
  executed: ({ n, who }) =>
    n === 0 ? t`Docker runs a command in a container` : t`Docker runs a command in ${who}`,
  'copied-up': ({ who, n }) =>
    plural(
      n,
      form`${who} is copied up to the writable layer`,
      form`${who} are copied up to the writable layer`,
    ),
  'steps-cached': ({ count }) =>
    plural(
      count,
      form`1 build step comes from the cache`,
      form`${count} build steps come from the cache`,
    ),
  'steps-run': ({ count, who }) =>
    plural(count, form`1 build step runs: ${who}`, form`${count} build steps run`),
  built: ({ n, who }) => {
    if (n === 0) return t`The image is built`;
    return plural(n, form`Image ${who} is built`, form`Images ${who} are built`);
  },
  'build-failed': ({ step }) => t`The build fails at ${step}`,
  'container-created': ({ who, n }) =>
    plural(n, form`Docker creates container ${who}`, form`Docker creates containers ${who}`),
  'container-started': ({ n, who }) => {
    if (n === 0) return t`A container starts`;
    return plural(n, form`Container ${who} starts`, form`${who} start`);
  },
  'container-restarted': ({ n, who }) => {
    if (n === 0) return t`A container starts again`;
    return plural(n, form`${who} starts again`, form`${who} start again`);
  },
  'container-hung': ({ who, n }) =>
    plural(n, form`${who} stops responding`, form`${who} stop responding`),
  'container-paused': ({ who, n }) => plural(n, form`${who} is paused`, form`${who} are paused`),
  'container-resumed': ({ who, n }) =>
    plural(n, form`${who} is unpaused`, form`${who} are unpaused`),
  'container-removed': ({ n, who }) => {
    if (n === 0) return t`Docker removes the container`;
    return plural(n, form`Docker removes container ${who}`, form`Docker removes ${who}`);
  },
  'container-changed': ({ n, who }) =>
    n === 0 ? t`A container’s settings change` : t`The settings of ${who} change`,
  healthy: ({ who, n }) => plural(n, form`${who} is healthy`, form`${who} are healthy`),
  unhealthy: ({ who, n }) => plural(n, form`${who} is unhealthy`, form`${who} are unhealthy`),
  'container-exited': ({ code, isOom, who, n }) => {
    if (isOom) return oomText(who, n);
    if (code === undefined) return plural(n, form`${who} exits`, form`${who} exit`);
    return plural(n, form`${who} exits with code ${code}`, form`${who} exit with code ${code}`);
  },
  'container-stopped': ({ code, who, n }) => {
    if (code === 137)
      return plural(
        n,
        form`${who} is killed (exit code 137)`,
        form`${who} are killed (exit code 137)`,
      );
    return plural(n, form`${who} stops`, form`${who} stop`);
  },
  connected: ({ who, network, n }) =>
    plural(n, form`${who} joins network ${network}`, form`${who} join network ${network}`),
  disconnected: ({ who, network, n }) =>
    plural(n, form`${who} leaves network ${network}`, form`${who} leave network ${network}`),
  'service-created': ({ who, n }) =>
    plural(n, form`Swarm creates service ${who}`, form`Swarm creates services ${who}`),
  'service-changed': ({ who }) => t`The settings of ${who} change`,
  'service-removed': ({ who, n }) =>
    plural(n, form`Swarm removes service ${who}`, form`Swarm removes services ${who}`),
  'rolling-back': ({ who }) => t`Swarm starts rolling back ${who}`,
  'update-ended': ({ who }) => t`The update of ${who} ends`,
  scaled: ({ who, from, to }) => t`Swarm scales ${who} from ${from} to ${to}`,
  updating: ({ image, who }) =>
    image ? t`Swarm starts updating ${who} to ${image}` : t`Swarm starts updating ${who}`,
  'tasks-replaced': ({ parallelism, order }) => {
    if (parallelism === 0) return t`Swarm replaces all tasks at once (${order})`;
    if (parallelism === 1) return t`Swarm replaces tasks one at a time (${order})`;
    return t`Swarm replaces tasks ${parallelism} at a time (${order})`;
  },
  'task-reported': ({ who, n }) =>
    plural(
      n,
      form`The leader learns that old ${who} has exited`,
      form`The leader learns that old ${who} have exited`,
    ),
  'task-assigned': ({ who, where }) => t`Swarm schedules ${who} on ${where}`,
  'task-running': ({ who, where, n }) =>
    plural(n, form`New ${who} starts on ${where}`, form`New ${who} start on ${where}`),
  'task-stopped': ({ who, where }) => t`Swarm stops ${who} on ${where}`,
  'task-orphaned': ({ who }) => t`Swarm marks ${who} as orphaned: the node is gone`,
  'task-lost': ({ who, where, n }) =>
    plural(n, form`${who} is lost with ${where}`, form`${who} are lost with ${where}`),
  'task-stale': ({ who, where, n }) =>
    plural(
      n,
      form`Old ${who} keeps running on ${where}`,
      form`Old ${who} keep running on ${where}`,
    ),
  ...ENDING_WORDING,
  'falls-behind': ({ who, n }) =>
    plural(
      n,
      form`${who} falls behind, and requests wait`,
      form`${who} fall behind, and requests wait`,
    ),
  'catches-up': ({ who, n }) => plural(n, form`${who} catches up`, form`${who} catch up`),
  'traffic-failing': () => t`Client requests are still failing`,
  'traffic-failed': ({ to, from }) =>
    plural(to - from, form`1 client request fails`, form`${to - from} client requests fail`),
  'request-accepted': ({ count, address, who, where }) =>
    plural(
      count,
      form`The connection to ${address} reaches ${who || where}`,
      form`${count} connections to ${address} reach ${who || where}`,
    ),
  'request-refused': ({ count, address }) =>
    plural(
      count,
      form`The connection to ${address} is refused`,
      form`${count} connections to ${address} are refused`,
    ),
  'request-reset': ({ count, address }) =>
    plural(
      count,
      form`The connection to ${address} is reset`,
      form`${count} connections to ${address} are reset`,
    ),
  'request-timeout': ({ count, address }) =>
    plural(
      count,
      form`The connection to ${address} times out`,
      form`${count} connections to ${address} time out`,
    ),
  'request-pending': ({ count, address }) =>
    plural(
      count,
      form`The connection to ${address} gets no answer`,
      form`${count} connections to ${address} get no answer`,
    ),
  'http-error': ({ who, n, status }) =>
    plural(
      n,
      form`${who} answers with HTTP error ${status}`,
      form`${who} answer with HTTP error ${status}`,
    ),
  'command-running': () => t`The command is still running…`,
  'stack-traffic': ({ rate }) =>
    t`Clients send requests to their targets, at ${rate} per second in total`,
  traffic: ({ rate, port }) =>
    rate > 0
      ? t`Clients send requests to port ${port}, at ${rate} per second`
      : t`Clients have stopped sending requests`,
  'command-done': () => t`The command succeeds`,
  'command-interrupted': () => t`The command is interrupted`,
  'command-failed': ({ status }) => t`The command fails with exit code ${status}`,
  'call-failed': ({ command }) => t`docker ${command} fails`,
  'no-quorum': ({ total, reachable, swarm }) => {
    if (swarm)
      return total > 1
        ? t`Swarm ${swarm} has no quorum, with ${reachable} of ${total} managers`
        : t`The only manager of swarm ${swarm} is down`;
    return total > 1
      ? t`The swarm has no quorum, with ${reachable} of ${total} managers`
      : t`The swarm’s only manager is down`;
  },
  led: ({ total, who, reachable, swarm }) => {
    if (swarm) return t`${who} leads swarm ${swarm}, which is a separate swarm`;
    return total > 1
      ? t`${who} leads, with ${reachable} of ${total} managers`
      : t`${who} leads as the only manager`;
  },
  uncommitted: ({ held, total }) =>
    t`The change reached ${held} of ${total} managers, too few to commit it`,
  'no-leader': ({ who, n }) =>
    plural(
      n,
      form`${who} has a quorum, but no leader yet`,
      form`${who} have a quorum, but no leader yet`,
    ),
  'no-heartbeats': ({ who, n }) =>
    plural(
      n,
      form`The leader gets no heartbeats from ${who}, and may mark it Down`,
      form`The leader gets no heartbeats from ${who}, and may mark them Down`,
    ),
  'cannot-win': ({ who }) => t`No leader yet: ${who} can’t win with an outdated log`,
  reconnecting: ({ who }) => t`The leader is waiting for ${who} to reconnect`,
  'still-down': ({ who, n }) => plural(n, form`${who} is still Down`, form`${who} are still Down`),
  locked: ({ who, n }) =>
    plural(
      n,
      form`${who} is locked until it gets the unlock key`,
      form`${who} are locked until they get the unlock key`,
    ),
  'rolled-back': ({ failed, who }) => {
    if (failed > 1) return t`${failed} new tasks failed, so Swarm rolled back ${who}`;
    if (failed === 1) return t`A new task failed, so Swarm rolled back ${who}`;
    return t`Swarm rolled back ${who}`;
  },
  'update-paused': ({ who, isRollback }) =>
    isRollback
      ? t`A task failed, so Swarm paused the rollback of ${who}`
      : t`A new task failed, so Swarm paused the update of ${who}`,
  converged: ({ who, running, desired, lost, n }) => {
    if (lost && n === 1)
      return t`${who} has ${running}/${desired} replicas running; docker service ls shows ${running + lost}/${desired}, counting lost tasks`;
    if (lost)
      return t`${who} have ${running}/${desired} replicas running; docker service ls also counts lost tasks`;
    return plural(
      n,
      form`${who} has ${running}/${desired} replicas running`,
      form`${who} have ${running}/${desired} replicas running`,
    );
  },
  surplus: ({ who, running, desired, count, lost }) =>
    withLost(
      lost,
      plural(
        count,
        form`The leader counts ${running}/${desired} replicas of ${who}: an old one still runs`,
        form`The leader counts ${running}/${desired} replicas of ${who}: ${count} old ones still run`,
      ),
    ),
  'surplus-frozen': ({ who, where, running, desired, count, lost }) =>
    withLost(
      lost,
      plural(
        count,
        form`The leader counts ${running}/${desired} replicas of ${who}: an old one is frozen on ${where}`,
        form`The leader counts ${running}/${desired} replicas of ${who}: ${count} old ones are frozen on ${where}`,
      ),
    ),
  'tasks-frozen': ({ who, where, running, desired, count, lost }) =>
    withLost(
      lost,
      plural(
        count,
        form`The leader counts ${running}/${desired} replicas of ${who}, but 1 is frozen on ${where}`,
        form`The leader counts ${running}/${desired} replicas of ${who}, but ${count} are frozen on ${where}`,
      ),
    ),
  'tasks-rerun': ({ who }) =>
    t`Swarm restarts finished tasks of ${who} on purpose: the restart condition is “any”`,
  'tasks-finished': ({ who, running, desired }) =>
    t`Swarm doesn’t restart finished tasks of ${who}: ${running}/${desired} replicas are running`,
  restarted: ({ who, running, desired }) =>
    t`After repeated failures, ${running}/${desired} replicas of ${who} are running`,
  converging: ({ who, running, desired, n }) =>
    plural(
      n,
      form`${who} is at ${running}/${desired} replicas`,
      form`${who} are at ${running}/${desired} replicas`,
    ),
  updated: ({ who, running, desired }) =>
    t`The update of ${who} is complete: ${running}/${desired} replicas`,
  'update-running': ({ who, running, desired, isRollback }) => {
    if (running < desired)
      return isRollback
        ? t`Swarm is still rolling back ${who}: ${running}/${desired} replicas done`
        : t`Swarm is still updating ${who}: ${running}/${desired} replicas done`;
    return isRollback
      ? t`Swarm has rolled back ${running}/${desired} replicas of ${who}, and is monitoring them`
      : t`Swarm has updated ${running}/${desired} replicas of ${who}, and is monitoring them`;
  },
  'job-done': ({ who, running, desired, n }) =>
    plural(
      n,
      form`${who} has completed ${running}/${desired} tasks`,
      form`${who} have completed ${running}/${desired} tasks`,
    ),
  'tasks-failing': ({ who, running, desired }) =>
    t`Tasks of ${who} fail: ${running}/${desired} replicas are running`,
  'tasks-pending': ({ who, n, running, desired }) =>
    plural(
      n,
      form`${who} is stuck at ${running}/${desired} replicas: no suitable node`,
      form`${who} are stuck at ${running}/${desired} replicas: no suitable node`,
    ),
  'containers-running': ({ who, n }) =>
    plural(n, form`${who} is running`, form`${who} are running`),
  'containers-checking': ({ who, n }) =>
    plural(
      n,
      form`${who} is running, but not healthy yet`,
      form`${who} are running, but not healthy yet`,
    ),
  'crash-loop': ({ who, n }) =>
    plural(
      n,
      form`${who} has exited, and Docker keeps restarting it`,
      form`${who} have exited, and Docker keeps restarting them`,
    ),
  'more-problems': ({ who, count }) =>
    plural(count, form`1 more problem with ${who}`, form`${count} more problems with ${who}`),
};

export const statementText = ({ fact, names, nodes = [] }: Statement): string =>
  word(WORDING, {
    ...fact,
    who: listOf(names),
    first: names[0] ?? '',
    where: placesOf(names, nodes),
    n: names.length,
  });

/** A beat's time, counted from `start`: "0.3 to 5.0 s". */
export function timeText({ at, until, isRough, tone }: Beat, start: number): string {
  if (at === undefined || until === undefined) return tone === 'pending' ? t`Now` : t`Outcome`;
  const [from, to] = [at, until].map((us) => {
    const seconds = Math.max(0, us - start) / 1_000_000;
    return formatNumber(seconds, seconds < 9.95 ? 1 : 0);
  });
  if (isRough && from === to) return t`Within ${to} s`;
  if (isRough) return t`About ${from} to ${to} s`;
  return from === to ? t`${from} s` : t`${from} to ${to} s`;
}

/** Completes a sentence about the leader's count, so that its numbers add up. */
function withLost(lost: number | undefined, counted: string): string {
  if (!lost) return counted;
  return plural(
    lost,
    form`${counted}, and ${lost} is lost`,
    form`${counted}, and ${lost} are lost`,
  );
}
