/** Warnings about data that servers share, split or leave outside their volumes. */
import { cleanPath } from '../../../lib/go-compat/index.ts';
import { dataFolder, hasOldPostgresPath, storedMounts } from '../data.ts';
import { databaseFiles } from '../embedded.ts';
import { userPath } from '../load.ts';
import { publishedPorts, textOf } from '../service.ts';
import type { KnownService } from '../targets.ts';
import type { Located } from './warning.ts';

/** Signs, in an image's name or a service's settings, that its servers replicate their data or hold none. */
const CLUSTERED =
  /repl(set|ica|mgr)|slave|standby|basebackup|sentinel|cluster(?![._]name)|galera|wsrep|patroni|spilo|stolon|citus|cockroach|shardsvr|configsvr|mongos\b|seed|discovery(?![._]type)|erlang.cookie|zookeeper.connect|zoo_servers|zookeeper_servers|quorum|routes|\.\.\.|bouncer|pgpool|proxy(sql)?\b(?!=)|router|maxscale/i;
const USER_FILES = /upload|media|attachment|wp-content/;
const BROKER = /rabbitmq|kafka|zookeeper/;

const replicasOf = ({ spec: { Mode }, nodes = [] }: KnownService) =>
  Mode.Global ? nodes.length : (Mode.Replicated?.Replicas ?? 1);
const isPerTask = (source: string) => /\{\{.*\.Task\./.test(source);
const isPinned = ({ spec }: KnownService) =>
  spec.TaskTemplate.Placement?.Constraints?.some((text) => /^node\.(hostname|id)\s*==/.test(text));
const isServer = ({ role, name, repository }: KnownService) =>
  role === 'store' && !/backup|dump|restore/.test(`${name} ${repository}`);

function isClustered({ repository, command, env, attachments }: KnownService): boolean {
  // A configuration file or script that wasn't supplied may set up anything.
  const isUnknown = attachments.some(
    ({ files, target }) => files.length === 0 && /\.(co?nf|ya?ml|sh)$|conf\.d/.test(target),
  );
  const variables = Object.entries(env).map(
    ([name, value]) => `${name}=${/_(OPTS|ARGS|FLAGS)$/.test(name) ? value : ''}`,
  );
  return (
    isUnknown || CLUSTERED.test([repository, command, ...variables, textOf(attachments)].join('\n'))
  );
}

/** The most tasks of a service that Swarm puts on one node. */
function limitPerNode(service: KnownService): number {
  const hasHostPort = publishedPorts(service).some(
    ({ PublishMode, PublishedPort }) => PublishMode === 'host' && PublishedPort,
  );
  return hasHostPort ? 1 : service.spec.TaskTemplate.Placement?.MaxReplicas || Infinity;
}

function* sharedFolders(
  service: KnownService,
  earlier: readonly KnownService[],
): Iterable<Located> {
  const { name, spec, nodes = [] } = service;
  const [mount] = storedMounts(service);
  if (!mount) return;
  const about = { service: name, path: mount.target };
  const mayMeet = mount.isShared || limitPerNode(service) > 1;
  const order = spec.UpdateConfig?.Order === 'start-first' ? 'update_config' : 'rollback_config';
  const isStartFirst = [spec.UpdateConfig, spec.RollbackConfig].some(
    (c) => c?.Order === 'start-first',
  );
  if (isStartFirst && mayMeet && !/\.Task\.(ID|Name)/.test(mount.source))
    yield { kind: 'start-first-database', ...about, at: ['deploy', order, 'order'] };
  if (isPerTask(mount.source)) return;
  // The owner of a cluster has a node for each replica, even if Drydock guessed fewer.
  const room = mount.isShared
    ? 1
    : isClustered(service) && !isPinned(service)
      ? Infinity
      : nodes.length;
  if (mayMeet && replicasOf(service) > room)
    yield { kind: 'replicas-share-folder', ...about, at: ['deploy', 'replicas'] };
  const subfolder = (each: KnownService, target: string) =>
    dataFolder(each)?.slice(cleanPath(target).length) ?? '';
  const other = earlier.find(
    (each) =>
      each.product.port === service.product.port &&
      (mount.isShared || each.nodes?.some((node) => nodes.includes(node))) &&
      storedMounts(each).some(
        ({ source, target }) =>
          source === mount.source && subfolder(each, target) === subfolder(service, mount.target),
      ),
  );
  if (other) {
    const volume = userPath(mount.source).replace(spec.Name!.slice(0, -name.length), '');
    yield {
      kind: 'services-share-folder',
      service: name,
      other: other.name,
      volume,
      at: ['volumes'],
    };
  }
}

function* separateCopies(service: KnownService): Iterable<Located> {
  const { name, spec, data, product, nodes = [], facts } = service;
  const count = replicasOf(service);
  if (count < 2 || facts.data === 'none' || facts.data === 'shared' || service.isMonitor) return;
  const replicas = spec.Mode.Global ? 'global' : count;
  const at = ['deploy', spec.Mode.Global ? 'mode' : 'replicas'];
  const isCommon = (target: string | undefined) =>
    data.some(
      (mount) =>
        cleanPath(mount.target) === target &&
        mount.source !== '' &&
        !isPerTask(mount.source) &&
        (mount.isShared || nodes.length === 1),
    );
  // Clients spread their keys over memcached servers themselves, and a cache on a host port serves its own node.
  const isLocalCache =
    service.repository.endsWith('memcached') ||
    (!product.folder && spec.Mode.Global && limitPerNode(service) === 1);
  const isSplit = isServer(service)
    ? !isLocalCache &&
      !isClustered(service) &&
      !storedMounts(service).some(({ target }) => isCommon(cleanPath(target)))
    : !spec.Mode.Global && databaseFiles(service).some(({ mount }) => !isCommon(mount));
  if (isSplit) yield { kind: 'separate-databases', service: name, replicas, at };
  // A host folder or an external volume may well be on a network drive.
  const files = service.container.Mounts?.find(
    ({ Target = '', VolumeOptions }) =>
      VolumeOptions?.Labels &&
      USER_FILES.test(Target) &&
      data.some(({ target }) => target === Target) &&
      !isCommon(cleanPath(Target)),
  );
  if (files && service.role === 'app')
    yield { kind: 'separate-files', service: name, path: files.Target!, at };
}

function* outsideVolumes(service: KnownService, isTagKnown: boolean): Iterable<Located> {
  const { name, data, repository, container } = service;
  for (const { path, variable, mount } of databaseFiles(service))
    if (!mount)
      yield {
        kind: 'database-file-outside-volume',
        service: name,
        path,
        variable,
        at: ['environment', variable],
      };
  if (!isServer(service)) return;
  if (isTagKnown && hasOldPostgresPath(service, data))
    yield { kind: 'postgres-18', service: name, at: ['volumes'] };
  const path = dataFolder(service);
  if (!path || storedMounts(service).length > 0 || !data.some(({ source }) => source === ''))
    return;
  const mounted = data.filter(({ source }) => source !== '').map(({ target }) => target);
  // Brokers, replicas and databases in memory often do without a volume on purpose.
  const isDeliberate =
    BROKER.test(repository) ||
    isClustered(service) ||
    service.settings['tmpfs'] !== undefined ||
    container.Mounts?.some(({ Type }) => Type === 'tmpfs');
  if (mounted.length > 0 || !isDeliberate)
    yield { kind: 'data-outside-volume', service: name, path, mounted, at: ['volumes'] };
}

/** A relative path names a folder beside the stack file, which only the deploying manager has. */
export function bindWarnings({ name, spec, attachments, nodes }: KnownService): Located[] {
  if (spec.TaskTemplate.Placement?.Constraints?.length || nodes?.length === 1) return [];
  const paths = attachments
    .filter(({ kind }) => kind === 'bind')
    .map(({ source }) => userPath(source))
    .filter((path) => path.startsWith('.'));
  if (paths.length === 0) return [];
  return [{ kind: 'local-bind-mount', service: name, path: paths[0]!, at: ['volumes'] }];
}

export function* dataWarnings(
  services: readonly KnownService[],
  isImageGuessed: (service: KnownService) => boolean,
): Iterable<Located> {
  const servers = services.filter(isServer);
  for (const [i, server] of servers.entries()) yield* sharedFolders(server, servers.slice(0, i));
  for (const service of services) {
    yield* separateCopies(service);
    yield* outsideVolumes(service, !isImageGuessed(service));
  }
}
