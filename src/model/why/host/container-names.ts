/** Names for which the daemon found no container. */
import type { ContainerSummary } from '../../../api/index.ts';
import { nearest } from '../../../lib/base/index.ts';
import type { DockerCall } from '../../commands/facts.ts';
import { because } from '../finding.ts';
import type { Inspected } from '../inquiry.ts';
import { retryFix, withArgument } from '../retry.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { resolvePath } from '../settings.ts';
import { explainMissing } from './missing-files.ts';
import { causeAt, nameOf, type Site } from './site.ts';
import { explainTypo } from './typos.ts';

export async function explainNoContainer(site: Site, name: string, call: DockerCall): Answer {
  const known = await site.q.container(site.node, name);
  if (known?.isRemoved) return removedContainer(site, known, name);
  if (known) return explainCopy({ ...site, container: known }, name, call);
  // The exact name of something else comes before a guess at the spelling.
  return firstOf(
    [serviceName, taskName, onOtherNode, imageName, misspelledName, unknownName],
    site,
    name,
    call,
  );
}

const SHOWS = 'docker ps -a';

/** `docker cp` gets the same status for a path that the container lacks. */
async function explainCopy(
  site: Site,
  name: string,
  { command, args: [source = ''] }: DockerCall,
): Answer {
  const path =
    command === 'container cp' && source.startsWith(`${name}:`) && source.slice(name.length + 1);
  if (!path) return undefined;
  return (
    wildcard({ ...site, container: undefined }, path) ??
    explainMissing(site, { path: resolvePath('/', path), cwd: '/' })
  );
}

/** The path in the container has a `*`. */
const wildcard = rule('wildcard in docker cp', (site: Site, path: string) =>
  path.includes('*') ? causeAt(site, { kind: 'cp-wildcard' }) : undefined,
);

/** The node recorded the removal of the container. */
export const wasDeleted = rule('container was removed', (site: Site, name: string) =>
  causeAt(site, { kind: 'container-deleted', name }, SHOWS),
);

/** The container with that name was removed, and had `--rm`. */
const removedContainer = rule(
  'container removed by --rm',
  async (site: Site, { HostConfig }: Inspected, name: string): Answer => {
    if (!HostConfig.AutoRemove) return wasDeleted(site, name);
    const exit = await site.q.explain({ type: 'container', name, node: site.node });
    return because(causeAt(site, { kind: 'auto-removed', name }, SHOWS), exit);
  },
);

const retryWith = ({ q }: Site, call: DockerCall, name: string, meant: ContainerSummary) =>
  retryFix(q, call, { words: withArgument(call, name, nameOf(meant)) });

/** A container on the node belongs to a service with that name. */
const serviceName = rule(
  'service name for a container',
  async (site: Site, name: string, call: DockerCall) => {
    const member = (await site.q.containers(site.node)).find(
      ({ Labels }) =>
        (Labels['com.docker.compose.service'] ?? Labels['com.docker.swarm.service.name']) === name,
    );
    return (
      member &&
      causeAt(
        site,
        { kind: 'service-not-container', name, container: nameOf(member) },
        SHOWS,
        retryWith(site, call, name, member),
      )
    );
  },
);

/** A running task on any node, or its service, has that name or ID. */
const taskName = rule('task name for a container', (site: Site, name: string, call: DockerCall) => {
  const { q } = site;
  const task = q.model.services
    .flatMap((service) =>
      service.tasks.filter(
        (each) =>
          [service.name, each.name].includes(name) || (name.length > 5 && each.id.startsWith(name)),
      ),
    )
    .find(({ phase, container }) => phase === 'running' && container);
  if (!task?.node || !task.container) return undefined;
  const container = nameOf(task.container.record);
  return causeAt(
    { ...site, node: task.node },
    { kind: 'task-not-container', name, container, node: task.node },
    'docker ps',
    retryFix(q, call, { node: task.node, words: withArgument(call, name, container) }),
  );
});

/** Another node has a container with that name. */
const onOtherNode = rule(
  'container on another node',
  (site: Site, name: string, call: DockerCall): Answer =>
    firstFor(site.q.nodes, async (node) =>
      (await site.q.container(node, name))?.isRemoved === false
        ? causeAt(
            { ...site, node },
            { kind: 'container-elsewhere', name, node },
            SHOWS,
            retryFix(site.q, call, { node }),
          )
        : undefined,
    ),
);

/** The node has an image with that name. */
const imageName = rule(
  'image name for a container',
  async (site: Site, name: string, call: DockerCall) => {
    const { q, node } = site;
    const instance = (await q.containers(node)).find(
      ({ Image }) => Image === name || Image.startsWith(`${name}:`),
    );
    if (!instance && !(await q.image(node, name))) return undefined;
    return causeAt(
      site,
      { kind: 'image-not-container', name },
      SHOWS,
      instance && retryWith(site, call, name, instance),
    );
  },
);

async function misspelledName(site: Site, name: string, call: DockerCall): Answer {
  const names = (await site.q.containers(site.node)).map(nameOf);
  return explainTypo(site, call, [name, nearest(name, names)], SHOWS);
}

/** The daemon found no container with that name. */
const unknownName = rule('no such container', (site: Site, name: string) =>
  causeAt(site, { kind: 'no-container', node: site.node, name }, SHOWS),
);
