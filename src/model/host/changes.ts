/** The effects of the last command on a host, from the state before it and the engine's events since. */
import { CHECK_LABEL, registryHost } from '../../api/index.ts';
import type { CommandFacts } from '../commands/facts.ts';
import { isAlive } from './container-state.ts';
import { BUILT_IN_NETWORKS, groupsOf } from './contents.ts';
import type {
  Details,
  Effect,
  EngineEvent,
  HostContainer,
  HostImage,
  HostModel,
  HostMount,
  Item,
  Motion,
  Transfer,
} from './objects.ts';
import { oneOffIn, withMountsOf } from './one-off.ts';

interface EventLine {
  readonly Type: string;
  readonly Action: string;
  readonly Actor: { readonly ID: string; readonly Attributes?: Record<string, string> | null };
}

const ACTIONS = /^(create|destroy|start|die|stop|kill|restart|update|extract-to-dir|connect|push)$/;
const EXEC = 'exec_start: ';

/** The events that the scene draws, from the output of `GET /events`. `unprobed` have no health check. */
export function eventsIn(
  lines: string,
  calls: CommandFacts['docker'],
  unprobed: readonly string[],
): EngineEvent[] {
  // Health probes are execs too, so an exec in any other container counts only if a client asked for it.
  const words = calls.flatMap(({ command, args }) => (command.endsWith(' exec') ? args : []));
  const isOwnExec = ({ Action, Actor }: EventLine) =>
    Action.startsWith(EXEC) &&
    (unprobed.includes(Actor.ID) || words.includes(Action.split(' ')[1]!));
  // Only a real engine has an event for a push.
  const pushes = calls
    .filter(({ command, status }) => command === 'image push' && status === 0)
    .map(({ args }) => ({ key: `image:${args[0]}`, action: 'push', attributes: {} }));
  return lines
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as EventLine)
    .filter(({ Actor }) => !Actor.Attributes?.[CHECK_LABEL])
    .filter((event) => ACTIONS.test(event.Action) || isOwnExec(event))
    .map(({ Type, Action, Actor }) => ({
      key: `${Type}:${Actor.ID}`,
      action: Action,
      attributes: Actor.Attributes ?? {},
    }))
    .concat(pushes);
}

const effect = (motion: Motion, kind: Effect['kind'], value = ''): Effect => ({
  motion,
  kind,
  value,
});
const NEW = effect('add', 'new');
const REMOVED = effect('remove', 'removed');
const SIGNALS: Readonly<Record<string, string>> = {
  1: 'SIGHUP',
  2: 'SIGINT',
  3: 'SIGQUIT',
  9: 'SIGKILL',
  10: 'SIGUSR1',
  15: 'SIGTERM',
};

const missing = (list: readonly string[], from: readonly string[]) =>
  list.find((each) => !from.includes(each));

function stateEffect(old: HostContainer, now: HostContainer, has: (action: string) => boolean) {
  if (now.state.kind === 'oom' && isAlive(old)) return effect('oom', 'killed');
  if (isAlive(now) && (has('restart') || (has('die') && has('start'))))
    return effect('restart', 'restarted');
  if (isAlive(old) && !isAlive(now)) {
    const wasKilled = now.state.kind === 'exited' && now.state.code === 137;
    if (has('stop'))
      return wasKilled ? effect('kill', 'killed-on-stop') : effect('stop', 'stopped');
    return has('kill') ? effect('kill', 'killed') : effect('stop', 'ended');
  }
  if (!isAlive(old) && (isAlive(now) || has('start'))) return effect('start', 'started');
  if (old.state.kind !== 'paused')
    return now.state.kind === 'paused' ? effect('stop', 'paused') : undefined;
  return now.state.kind === 'paused' ? undefined : effect('start', 'unpaused');
}

function containerEffect(old: HostContainer, now: HostContainer, events: readonly EngineEvent[]) {
  const last = (action: string) => events.findLast((event) => event.action.startsWith(action));
  const found = stateEffect(old, now, (action) => last(action) !== undefined);
  if (found) return found;
  if (old.name !== now.name) return effect('change', 'renamed', old.name);
  const joined = missing(now.networks, old.networks);
  const left = missing(old.networks, now.networks);
  if (joined !== undefined) return effect('change', 'connected', joined);
  if (left !== undefined) return effect('change', 'disconnected', left);
  const exec = last(EXEC);
  const signal = last('kill')?.attributes['signal'];
  if (exec) return effect('exec', 'exec', exec.action.slice(EXEC.length).trim());
  if (signal !== undefined) return effect('change', 'signaled', SIGNALS[signal] ?? signal);
  if (last('extract-to-dir')) return effect('exec', 'copied');
  return last('update') && effect('change', 'updated');
}

function markContainer(now: HostContainer, before: HostModel, details: Details): HostContainer {
  if (now.imageId === undefined) return now;
  const old = before.containers.find(({ key }) => key === now.key);
  if (!old) {
    if (now.state.kind === 'oom') return { ...now, effect: effect('oom', 'new') };
    const isReplacement = before.containers.some((c) => c.name === now.name && c.imageId);
    const kind = now.kind === 'task' ? 'replaced' : 'recreated';
    return { ...now, effect: isReplacement ? effect('add', kind) : NEW };
  }
  const found = containerEffect(
    old,
    now,
    details.events.filter(({ key }) => key === now.key),
  );
  const written = now.writableBytes! - details.bytesBefore[now.id]!;
  const showsWrite = found?.motion === 'exec' && written !== 0 && !Number.isNaN(written);
  return { ...now, effect: found, writtenBytes: showsWrite ? written : undefined };
}

const registryOf = (reference: string) =>
  // untranslated: a name
  registryHost(reference) ?? 'Docker Hub';

/** Compose pulls some images and builds others in one command. An event may name only the repository. */
const wasPulled = ({ tags }: HostImage, { events }: Details) =>
  events.some(
    ({ key, action }) =>
      action === 'pull' && tags.some((tag) => [key, `${key}:latest`].includes(`image:${tag}`)),
  );

function imageEffect(old: HostImage | undefined, now: HostImage, isBuild: boolean) {
  const hasNewDigest = missing(now.digests, old?.digests ?? []) !== undefined;
  // In the containerd image store, a built image has a digest like a pulled one.
  if (!old)
    return isBuild ? effect('build', 'built') : hasNewDigest ? effect('pull', 'pulled') : NEW;
  if (missing(now.tags, old.tags) !== undefined) return effect('change', 'tagged');
  if (missing(old.tags, now.tags) !== undefined) return effect('change', 'untagged');
  return hasNewDigest && !isBuild ? effect('push', 'pushed') : undefined;
}

/** The reference under which an image was pushed. An event may name only the repository. */
function pushedAs({ tags, digests }: HostImage, { events }: Details): string | undefined {
  return tags.find((tag) => {
    const repository = tag.slice(0, tag.lastIndexOf(':'));
    // Only a push that succeeded leaves a digest.
    return (
      digests.some((digest) => digest.startsWith(`${repository}@`)) &&
      events.some(
        ({ key, action }) =>
          action === 'push' && [`image:${tag}`, `image:${repository}`].includes(key),
      )
    );
  });
}

function transferOf(
  { images, ports }: HostModel,
  before: HostModel,
  details: Details,
): Transfer | undefined {
  for (const kind of ['push', 'pull'] as const) {
    const image = images.find((each) => each.effect?.motion === kind);
    if (!image) continue;
    const had = before.images.find((old) => old.key === image.key)?.digests ?? [];
    const registry = registryOf(pushedAs(image, details) ?? missing(image.digests, had)!);
    const port = ports.find(({ name }) =>
      [`localhost:${name}`, `127.0.0.1:${name}`].includes(registry),
    );
    return { kind, image: image.key, registry, container: port?.members[0] };
  }
  return undefined;
}

/** Puts the objects that are gone back in their old places, so that the others don't move. */
function withRemoved<T extends Item>(
  before: readonly T[],
  now: readonly T[],
  isSame: (a: T, b: T) => boolean,
) {
  const all = [...now];
  before.forEach((old, at) => {
    if (!now.some((item) => isSame(old, item))) all.splice(at, 0, { ...old, effect: REMOVED });
  });
  return all;
}

const hasSameKey = (a: Item, b: Item) => a.key === b.key;

/** The cluster model doesn't list volumes, so only events say which ones are new or gone. */
function markMounts(before: HostModel, now: HostModel, { events }: Details): HostMount[] {
  const isVolume = ({ kind }: HostMount) => kind === 'volume';
  const isNew = (mount: HostMount) =>
    !before.mounts.some(({ key }) => key === mount.key) &&
    (isVolume(mount)
      ? events.some(({ key, action }) => key === mount.key && action === 'create')
      : mount.kind !== 'bind');
  const mounts = now.mounts.map((mount) => (isNew(mount) ? { ...mount, effect: NEW } : mount));
  // A volume that came and went, such as the anonymous one of a one-off container, takes no room.
  const destroyed = events.filter(
    ({ key, action }) =>
      key.startsWith('volume:') &&
      action === 'destroy' &&
      events.find((event) => event.key === key)!.action !== 'create',
  );
  const gone = [...new Set(destroyed.map(({ key }) => key))].map((key): HostMount => {
    const name = key.slice('volume:'.length);
    return { key, id: name, name, kind: 'volume', members: [] };
  });
  const swarmFiles = before.mounts.filter(({ kind }) => kind === 'secret' || kind === 'config');
  return withRemoved([...gone, ...swarmFiles], mounts, hasSameKey);
}

/** Marks what changed. `details.events` are the events since the command; `isBuild`: it built an image. */
export function withChanges(
  before: HostModel,
  now: HostModel,
  details: Details,
  isBuild: boolean,
  writes?: CommandFacts['writes'],
): HostModel {
  const images = now.images.map((image) => {
    const old = before.images.find(({ key }) => key === image.key);
    if (pushedAs(image, details)) return { ...image, effect: effect('push', 'pushed') };
    return { ...image, effect: imageEffect(old, image, isBuild && !wasPulled(image, details)) };
  });
  const oneOff = isBuild ? undefined : oneOffIn(before, now, details);
  const mounts = markMounts(before, now, details);
  const containers = [
    ...withRemoved(
      before.containers.filter(({ imageId }) => imageId !== undefined),
      now.containers.map((container) => markContainer(container, before, details)),
      (a, b) =>
        a.key === b.key ||
        a.name === b.name ||
        (b.kind === 'service' &&
          a.group === b.group &&
          [a.label, a.label.replace(/-\d+$/, '')].includes(b.label)),
    ),
    ...(oneOff ? [oneOff] : []),
  ];
  // Built-in networks appear with their first container, but nobody creates or removes them.
  const isOwn = ({ name }: Item) => !BUILT_IN_NETWORKS.includes(name);
  const networks = now.networks.map((network) =>
    isOwn(network) && !before.networks.some((old) => hasSameKey(old, network))
      ? { ...network, effect: NEW }
      : network,
  );
  for (const name of new Set(containers.flatMap((container) => container.networks)))
    if (BUILT_IN_NETWORKS.includes(name) && !networks.some((network) => network.name === name))
      networks.unshift({ key: `network:${name}`, id: name, name, index: 0, members: [] });
  const model = {
    ...now,
    containers,
    groups: groupsOf(containers),
    images: withRemoved(before.images, images, hasSameKey),
    networks: withRemoved(before.networks.filter(isOwn), networks, hasSameKey),
    mounts: oneOff ? withMountsOf(oneOff, mounts, details) : mounts,
  };
  return {
    ...model,
    transfer: transferOf(model, before, details),
    subjects: subjectsOf(model, writes),
  };
}

/** With more objects than this, a command was about their project, or about none in particular. */
const MAX_SUBJECTS = 2;

/** Leaves out what came along, such as a new container's image, and what happened by itself. */
function subjectsOf(model: HostModel, writes: CommandFacts['writes'] | undefined): string[] {
  const few = (items: readonly Item[]) =>
    items.length > MAX_SUBJECTS ? [] : items.map(({ key }) => key);
  const changed = model.containers.filter(({ id, name, effect: own }) => {
    // A container may exit, and its restart policy may start it, during any command.
    const mayBeUnasked = own && ['ended', 'started', 'restarted'].includes(own.kind);
    if (!mayBeUnasked) return own !== undefined;
    return (
      writes?.some((write) => write.name === name || (write.name && id.startsWith(write.name))) ??
      own.kind !== 'ended'
    );
  });
  const pushed = model.images.filter((image) => image.effect?.kind === 'pushed');
  if (changed.length === 0)
    return few([...model.images, ...model.networks, ...model.mounts].filter((item) => item.effect));
  const groups = changed.length > MAX_SUBJECTS ? groupsOf(changed) : [];
  return [...few(changed), ...few(groups), ...few(pushed)];
}
