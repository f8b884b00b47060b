/** The things that a task needs before its container can start: networks, its image, paths and secrets. */
import { jsonRequest, type EvidenceOf, type PullFailure } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { because, cause, fixBy, link, type Finding } from '../finding.ts';
import { hiddenImage } from '../host/images.ts';
import { removedImage } from '../host/retired.ts';
import { meantImage } from '../host/typos.ts';
import { commandLine } from '../recreate.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { explainHubFailure, taskPull } from '../unrecorded/pulls.ts';
import type { Fact } from '../words.ts';
import type { Examined } from './examined.ts';
import { convergedProbe, updateFix } from './fixes.ts';
import { managerOf } from './nodes.ts';

export async function unprepared(examined: Examined): Answer {
  const { believed, actual, record } = examined.task;
  const hasRun =
    actual === 'exited' || (record.Status.ContainerStatus?.ExitCode && actual !== 'created');
  if (believed === 'complete' || hasRun) return undefined;
  // A node checks in this order.
  return firstOf(
    [overlappingSubnet, failedPull, missingBindSource, missingDevice, removedContent],
    examined,
  );
}

async function overlappingSubnet({ q, task: { node = '', record } }: Examined): Answer {
  const local = nodeNamed(q.model, node)?.engine?.networks;
  const overlap = (await q.evidenceOf(node, 'subnet-refused')).findLast(
    ({ fact }) =>
      local?.some(({ Name }) => Name === fact.overlaps) &&
      record.NetworksAttachments?.some(({ Network }) => Network.Spec.Name === fact.network),
  );
  return overlap && q.explainEvidence(node, overlap);
}

/** The source of one of the task's bind mounts doesn't exist on its node. */
const missingBindSource = rule('bind source missing for a task', (examined: Examined): Answer => {
  const { node = '', record } = examined.task;
  return firstFor(record.Spec.ContainerSpec?.Mounts ?? [], ({ Type, Source: path = '' }) =>
    Type === 'bind' ? ifMissing(examined, { kind: 'task-bind-missing', path, node }) : undefined,
  );
});

/** A volume's options bind a directory that doesn't exist on the task's node. */
const missingDevice = rule('volume device missing', (examined: Examined): Answer => {
  const { node = '', record } = examined.task;
  return firstFor(
    record.Spec.ContainerSpec?.Mounts ?? [],
    ({ Source: volume = '', VolumeOptions }) => {
      const { o = '', device: path = '' } = VolumeOptions?.DriverConfig?.Options ?? {};
      return o.includes('bind')
        ? ifMissing(examined, { kind: 'volume-device-missing', volume, path, node })
        : undefined;
    },
  );
});

async function ifMissing(
  { q, service }: Examined,
  fact: Fact & Record<'node' | 'path', string>,
): Answer {
  const { node, path } = fact;
  // A node whose files can't be read at all answers 404 too.
  if (!path.startsWith('/') || !(await q.folder(node, '/'))) return undefined;
  const request = jsonRequest('GET', `/xray/files?path=${encodeURIComponent(path)}`);
  if ((await q.source.look(node, request)).status !== 404) return undefined;
  return cause(
    link(fact, node, commandLine(['ls', '-ld', path])),
    fixBy(convergedProbe(q, service), node, commandLine(['mkdir', '-p', path])),
  );
}

/** The task refers to the ID of a secret or config that the swarm no longer has. */
const removedContent = rule(
  'secret or config removed',
  ({ q, service, task }: Examined): Answer => {
    const records = q.model.swarms[service.swarm]?.records;
    const before = service.record.PreviousSpec?.TaskTemplate.ContainerSpec;
    return firstFor(['secret', 'config'] as const, (type) => {
      const key = type === 'secret' ? 'Secrets' : 'Configs';
      const gone = task.record.Spec.ContainerSpec?.[key]?.find((each) =>
        records?.[`${type}s`].every(({ ID }) => ID !== (each.SecretID ?? each.ConfigID)),
      );
      const name = gone?.SecretName ?? gone?.ConfigName;
      if (!name) return undefined;
      const target = gone?.File?.Name;
      const successor = before?.[key]?.find(({ File }) => File?.Name === target);
      const added = `src=${successor?.SecretName ?? successor?.ConfigName},target=${target}`;
      return cause(
        link({ kind: `${type}-removed`, name }, managerOf(q), `docker ${type} ls`),
        successor && updateFix(q, service, `--${type}-rm`, name, `--${type}-add`, added),
      );
    });
  },
);

interface Pull extends Examined {
  readonly node: string;
  readonly image: string;
  /** A real node's entry has the reason that the cluster's Docker Hub recorded. */
  readonly entry: EvidenceOf<'task-pull-failed'> & { readonly failure?: PullFailure | undefined };
}

/** The task was rejected, its node failed to pull the image, and still lacks it. */
const failedPull = rule('image of a task not pulled', async (examined: Examined): Answer => {
  const { q, task } = examined;
  const { node = '', image, record } = task;
  if (task.believed !== 'rejected') return undefined;
  const entry = (await q.isRecorded(node))
    ? (await q.evidenceOf(node, 'task-pull-failed')).findLast(
        ({ fact }) => fact.image === record.Spec.ContainerSpec?.Image,
      )
    : await taskPull(q, task);
  if (!entry || (await q.image(node, entry.fact.image))) return undefined;
  const failed = link({ kind: 'task-pull-failed', node, image }, node, 'journalctl -u docker');
  return because(
    { ...failed, at: entry.at || undefined },
    await explainPull({ ...examined, node, image, entry }),
  );
});

async function explainPull(pull: Pull): Answer {
  const { q, node, image, entry } = pull;
  const hidden = await hiddenImage(pull, image);
  if (hidden) return hidden;
  const refused = entry.failure && explainHubFailure(node, image, entry.failure);
  if (refused) return refused;
  const offline = (await q.evidenceOf(node, 'pull-failed')).findLast(
    ({ fact }) => fact.why === 'no-internet' && `${image}:latest`.startsWith(fact.image),
  );
  if (offline) return q.explainEvidence(node, offline);
  const request = (await q.evidenceOf(node, 'request-failed')).findLast(
    ({ program, at, firstAt, fact: { dial, outcome } }) =>
      program === 'dockerd' &&
      outcome !== 'not-tls' &&
      image.split(/[:/]/)[0] === dial.host &&
      firstAt <= entry.at &&
      at > entry.at - SECOND_US,
  );
  const plain = (await q.evidenceOf(node, 'registry-plain')).findLast(
    ({ fact, at }) => image.startsWith(`${fact.registry}/`) && at >= entry.at,
  );
  if (plain && !request) return q.explainEvidence(node, plain);
  if (request?.fact.status === 401) return unauthorized(pull);
  if (request && request.fact.status !== 404) return q.explainEvidence(node, request);
  // An image counts as unpublished only if nothing else kept the node from pulling it.
  return firstOf([fullDisk, faultyRegistry, localImage, unpublishedImage], pull);
}

const say = ({ node, image }: Pull, fact: Fact) => link(fact, node, `docker pull ${image}`);

/** The registry answered the node's request with 401. */
const unauthorized = rule('task lacks registry credentials', (pull: Pull) => {
  const kind = pull.entry.fact.hasCredentials ? 'registry-auth-outdated' : 'registry-auth-missing';
  return cause(say(pull, { kind }), updateFix(pull.q, pull.service, '--with-registry-auth'));
});

/** `chaos` has filled the node's disk. */
const fullDisk = rule('no disk space for a pull', ({ q, node }: Pull) =>
  nodeNamed(q.model, node)?.faults.some(({ detail }) => detail?.kind === 'disk-full')
    ? cause(link({ kind: 'disk-full', node }, node, 'df -h /var/lib/docker'))
    : undefined,
);

/** `chaos` has broken the registry, and there is no 404 on record. */
const faultyRegistry = rule('registry down for a task', (pull: Pull) => {
  const { q, service, node, entry } = pull;
  const isFaulty = nodeNamed(q.model, node)?.faults.some(({ of }) => of === 'registry');
  if (!isFaulty || entry.fact.status === 404) return undefined;
  return cause(
    say(pull, { kind: 'registry-faulty' }),
    fixBy(convergedProbe(q, service), node, 'chaos registry up'),
  );
});

/** The registry answered 404, and another node has the image. */
const localImage = rule('image only on some nodes', async ({ q, service, image, entry }: Pull) => {
  if (entry.fact.status !== 404) return undefined;
  const nodes: string[] = [];
  for (const each of q.nodes) if (await q.image(each, entry.fact.image)) nodes.push(each);
  const [source] = nodes;
  if (!source) return undefined;
  const copies = q.nodes
    .filter((each) => !nodes.includes(each) && nodeNamed(q.model, each)?.membership === 'active')
    .map((each) => `docker save ${image} | ssh ${each} docker load`);
  return cause(
    link({ kind: 'image-only-local', nodes }, source, 'docker image ls'),
    fixBy(convergedProbe(q, service), source, ...copies),
  );
});

/** The registry answered 404. */
const unpublishedImage = rule('image of a task unpublished', (pull: Pull): Finding | undefined =>
  pull.entry.fact.status === 404
    ? because(cause(say(pull, { kind: 'image-not-in-registry' })), meantInstead(pull))
    : undefined,
);

/** The image is one that its publisher removed, or has nearly the name of a known one. */
const meantInstead = rule('task image has a replacement', (pull: Pull) => {
  const { q, service, image } = pull;
  const removed = removedImage(image);
  const meant = removed?.replacement ?? meantImage(q, image);
  if (!meant) return undefined;
  return cause(
    say(pull, removed ?? { kind: 'name-typo', name: image, meant }),
    updateFix(q, service, '--image', meant),
  );
});
