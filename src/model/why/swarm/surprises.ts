/** Services that have all their replicas, but not the data, the image or the spread that one might expect. */
import type { Mount, Node } from '../../../api/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { groupBy } from '../../cluster/groups.ts';
import { isEqual } from '../../cluster/share.ts';
import { because, cause, fixBy, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine, isAnonymous } from '../recreate.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { managerOf } from './nodes.ts';

/** The most tasks of a service that are examined. */
const MAX_TASKS = 6;

const runningOf = ({ tasks }: ServiceFacts) =>
  tasks.flatMap((task) =>
    task.phase === 'running' && task.node ? { ...task, node: task.node } : [],
  );

/** A task has a mount that an earlier task used on another node, and that mount is local to each node. */
export const strandedData = rule(
  'task moved off its data',
  async (q: Inquiry, service: ServiceFacts, only?: string): Answer => {
    const task = runningOf(service).at(-1);
    if (!task) return undefined;
    return firstFor(service.record.Spec.TaskTemplate.ContainerSpec?.Mounts ?? [], async (mount) => {
      const { Source: source } = mount;
      const from = service.history.findLast(
        ({ node, record }) =>
          node !== task.node &&
          record.Status.ContainerStatus?.ContainerID &&
          record.Spec.ContainerSpec?.Mounts?.some(({ Source }) => Source === source),
      )?.node;
      if (!source || !from || (only ?? source) !== source) return undefined;
      const to = task.node;
      const local = await firstOf([localVolume, localDirectory], {
        q,
        service,
        mount,
        source,
        from,
        to,
      });
      const about = { type: 'task', name: task.name } as const;
      const shows = `docker service ps ${service.name}`;
      return (
        local &&
        because(
          link({ kind: 'task-moved', task: task.name, from, to }, managerOf(q), shows, about),
          local,
        )
      );
    });
  },
);

interface Move extends Record<'source' | 'from' | 'to', string> {
  readonly q: Inquiry;
  readonly service: ServiceFacts;
  readonly mount: Mount;
}

/** The volume has the local driver, and no device. */
const localVolume = rule('volume local to a node', ({ mount, source, from, to }: Move) => {
  const { Name, Options } = mount.VolumeOptions?.DriverConfig ?? {};
  if (mount.Type !== 'volume' || (Name || 'local') !== 'local' || Options?.['device'])
    return undefined;
  const about = { type: 'volume', name: source, node: from } as const;
  return cause(
    link({ kind: 'volume-is-local', volume: source }, to, `docker volume inspect ${source}`, about),
  );
});

const OF_HOST = /^\/($|proc|sys|dev|run|var\/(run|log))/;

/** The writable directory has files on the earlier node, and other ones on the present node. */
const localDirectory = rule(
  'directory local to a node',
  async ({ q, service, mount, source, from, to }: Move) => {
    // A global service, or one that reads the host's own directories, is meant to see each node's files.
    if (
      mount.Type !== 'bind' ||
      mount.ReadOnly ||
      service.mode === 'global' ||
      OF_HOST.test(source)
    )
      return undefined;
    const there = await q.folder(from, source);
    if (!there?.length || isEqual(there, await q.folder(to, source))) return undefined;
    return cause(
      link({ kind: 'bind-is-local', path: source }, from, commandLine(['ls', '-l', source])),
    );
  },
);

/** A task has replaced another, and keeps files in an anonymous volume, as that of an image's VOLUME is. */
export const lostVolume = rule(
  'task data in an anonymous volume',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const [task] = runningOf(service);
    if (!task?.container) return undefined;
    const { name, node, container } = task;
    const isSuccessor = service.history.some(
      (each) => each.name === name && each.believed === 'shutdown',
    );
    const mount = isSuccessor && container.record.Mounts.find(isAnonymous);
    if (!mount) return undefined;
    const files = await q.folder(
      node,
      mount.Source || `/var/lib/docker/volumes/${mount.Name}/_data`,
    );
    if (!files?.length) return undefined;
    const fact = { kind: 'task-volume-anonymous', task: name, path: mount.Destination } as const;
    const shows = `docker inspect -f '{{json .Mounts}}' ${container.id.slice(0, 12)}`;
    return cause(link(fact, node, shows, { type: 'task', name }));
  },
);

/** On some node, the service's tag names a newer image with other contents than a task runs. */
export const oldImage = rule(
  'task runs an older image',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const { image } = service;
    if (service.update?.state === 'updating') return undefined;
    return firstFor(runningOf(service).slice(0, MAX_TASKS), async (task) => {
      const used =
        task.container && !task.isOld && (await q.image(task.node, task.container.record.ImageID));
      if (!used) return undefined;
      return firstFor(new Set([task.node, ...q.nodes]), async (node) => {
        const now = await q.image(node, image);
        const isNewer = now && Date.parse(now.Created ?? '') > Date.parse(used.Created ?? '');
        if (!isNewer || isEqual([now.RootFS, now.Config], [used.RootFS, used.Config]))
          return undefined;
        const fact = { kind: 'task-image-old', task: task.name, image, node } as const;
        const old = link(fact, node, `docker images ${image}`, { type: 'task', name: task.name });
        return because(old, notUpdated(q, service, task, node));
      });
    });
  },
);

/** The reason that a task doesn't run the newer image that `holder` has. */
function notUpdated(
  q: Inquiry,
  { name, image, record }: ServiceFacts,
  { id, node }: Record<'id' | 'node', string>,
  holder: string,
): Finding {
  const manager = managerOf(q);
  const say = (kind: 'digest-pinned' | 'tag-unchanged' | 'image-per-node') =>
    link({ kind, service: name, node }, manager, `docker service inspect --pretty ${name}`);
  const command = `! docker service ps -q --no-trunc -f desired-state=running ${name} | grep -q ${id}`;
  const update = (...flags: string[]) =>
    fixBy(
      { node: manager, command },
      manager,
      commandLine(['docker', 'service', 'update', '-d', ...flags, name]),
    );
  if (record.Spec.TaskTemplate.ContainerSpec?.Image?.includes('@'))
    return cause(say('digest-pinned'), update('--image', image));
  return holder === node
    ? cause(say('tag-unchanged'), update('--force'))
    : cause(say('image-per-node'));
}

/** Whether a constraint sees two nodes alike. One on their names or IDs never does. */
function isAlike(constraint: string, a: Node, b: Node): boolean {
  const key = constraint.replace(/[=!]=.*/s, '').trim();
  const label = /^node\.labels\.(.+)/.exec(key)?.[1];
  if (label) return a.Spec.Labels?.[label] === b.Spec.Labels?.[label];
  return key === 'node.role' ? a.Spec.Role === b.Spec.Role : key.startsWith('node.platform.');
}

/** A node that the scheduler would accept has at least two replicas fewer than another. */
export const unevenTasks = rule(
  'replicas spread unevenly',
  (q: Inquiry, service: ServiceFacts): Finding | undefined => {
    const { name, mode, record, update } = service;
    const { Placement, Resources } = record.Spec.TaskTemplate;
    const isWeighted =
      Placement?.Preferences?.length || Object.values(Resources?.Reservations ?? {}).some(Boolean);
    if (mode !== 'replicated' || isWeighted || update?.state === 'updating') return undefined;
    const tasks = runningOf(service);
    const counts = groupBy(tasks, (task) => task.node);
    const countOn = (node: string) => counts.get(node)?.length ?? 0;
    const byCount = (a: string, b: string) => countOn(a) - countOn(b);
    const busiest = [...counts.keys()].sort(byCount).at(-1) ?? '';
    const model = nodeNamed(q.model, busiest)?.record;
    const [node] = q.model.nodes
      .filter(
        ({ record: own, swarm }) =>
          model &&
          swarm === service.swarm &&
          own?.Status.State === 'ready' &&
          own.Spec.Availability === 'active' &&
          (Placement?.Constraints ?? []).every((each) => isAlike(each, own, model)),
      )
      .map((each) => each.name)
      .sort(byCount);
    if (!node || countOn(busiest) - countOn(node) < 2) return undefined;
    const manager = managerOf(q);
    const count = countOn(node);
    const most = countOn(busiest);
    const shows = `docker service ps -f desired-state=running ${name}`;
    const probe = {
      node: manager,
      command: `test $(${shows} -q -f node=${node} | wc -l) -gt ${count}`,
    };
    return because(
      link({ kind: 'tasks-uneven', service: name, node, count, busiest, most }, manager, shows, {
        type: 'service',
        name,
      }),
      cause(
        link({ kind: 'no-rebalancing' }, manager, shows),
        fixBy(probe, manager, `docker service update -d --force ${name}`),
      ),
    );
  },
);

/** An unwanted task is still listed as running, and its node is down. */
export const lostButCounted = rule(
  'lost task still counted',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const task = service.history.findLast(
      ({ believed, isWanted }) => believed === 'running' && !isWanted,
    );
    const record = q.model.records?.nodes.find(({ ID }) => ID === task?.record.NodeID);
    if (!task || record?.Status.State !== 'down') return undefined;
    const { name } = service;
    const node = record.Description.Hostname ?? '';
    const fact = { kind: 'lost-task-counted', service: name, task: task.name, node } as const;
    return because(
      cause(link(fact, managerOf(q), `docker service ps ${name}`, { type: 'service', name })),
      await q.explain({ type: 'node', name: record.ID }),
    );
  },
);

/** A global service without constraints has no task on a node that is drained or paused. */
export const skippedNode = rule(
  'global service skips a node',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const { name, mode, record, swarm } = service;
    if (mode !== 'global' || record.Spec.TaskTemplate.Placement?.Constraints?.length)
      return undefined;
    const node = q.model.nodes.find(
      (each) =>
        each.swarm === swarm &&
        (each.record?.Spec.Availability ?? 'active') !== 'active' &&
        !runningOf(service).some((task) => task.node === each.name),
    )?.name;
    if (!node) return undefined;
    return because(
      link(
        { kind: 'global-skips-node', service: name, node },
        managerOf(q),
        `docker service ps ${name}`,
        { type: 'service', name },
      ),
      await q.explain({ type: 'node', name: node }),
    );
  },
);
