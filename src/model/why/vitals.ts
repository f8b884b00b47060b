/** A reading of a copy of the cluster: the things that work, and the places that hold data. */
import type { FolderEntry, StorageXray } from '../../api/index.ts';
import type { Sandbox } from '../../host/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import type { ClusterModel, NodeFacts } from '../cluster/facts.ts';
import { modelOf } from '../cluster/model.ts';

export interface Working {
  /** `port`: it is published. `http`: it also answers a request without an error. */
  readonly type: 'node' | 'manager' | 'service' | 'container' | 'port' | 'http';
  readonly name: string;
  /** Undefined for a service. */
  readonly node?: string;
  /** A service's running replicas. */
  readonly count?: number;
  /** The container or service that publishes a port. */
  readonly owner?: string;
}

export interface Store {
  readonly type: 'layer' | 'volume' | 'bind';
  readonly node: string;
  readonly name: string;
  /** Tells it from a later store with the same name. */
  readonly id: string;
  /** A layer's first files, or a directory's top-level entries. */
  readonly files: readonly string[];
  /** The names of the containers that mount it. */
  readonly users: readonly string[];
}

export interface SwarmObject {
  readonly type: 'service' | 'secret' | 'config';
  readonly name: string;
  readonly id: string;
}

export interface Vitals {
  readonly working: readonly Working[];
  readonly stores: readonly Store[];
  readonly objects: readonly SwarmObject[];
}

/** The most ports that get a request. */
const MAX_REQUESTS = 24;

/** Sends a request to the published ports, so the sandbox's time advances. */
export async function readVitals(sandbox: Sandbox): Promise<Vitals> {
  const model = modelOf((await sandbox.step({})).report);
  const nodes = model.nodes.filter(({ engine, power }) => engine && power === 'on');
  const stores = await storesOn(sandbox, nodes);
  const working = [...nodes.flatMap((node) => workingOn(node, model)), ...workingServices(model)];
  const ports = working.filter(({ type }) => type === 'port');
  const asked = ports.slice(0, MAX_REQUESTS);
  const { stdout } = await sandbox.step({
    commands: asked.map(({ node = '', name }) => ({
      node,
      command: `curl -fs -m 2 -o /dev/null 127.0.0.1:${name}; echo $?`,
    })),
  });
  const statuses = stdout.split('\n');
  // A port that wasn't asked counts as answering, so that the limit can't look like harm.
  const answering = ports.filter((_, i) => i >= asked.length || statuses[i] === '0');
  return {
    working: [...working, ...answering.map((port): Working => ({ ...port, type: 'http' }))],
    stores,
    objects: objectsIn(model),
  };
}

const objectsIn = ({ swarms }: ClusterModel) =>
  (['service', 'secret', 'config'] as const).flatMap((type) =>
    swarms
      .flatMap(({ records }) => [...(records?.[`${type}s`] ?? [])])
      .map(({ ID, Spec }): SwarmObject => ({ type, id: ID, name: Spec.Name ?? ID })),
  );

function workingOn(
  { name: node, engine, meshPorts, standing, isDown }: NodeFacts,
  { services }: ClusterModel,
) {
  const all = (type: Working['type'], names: readonly (string | number)[]) =>
    names.map((name): Working => ({ type, name: String(name), node }));
  const published = (owner: string, ports: readonly number[]) =>
    all('port', [...new Set(ports)]).map((port) => ({ ...port, owner }));
  const running = (engine?.containers ?? []).filter(
    ({ state, health, taskId }) => !taskId && state === 'running' && health !== 'unhealthy',
  );
  return [
    ...all('node', isDown ? [] : [node]),
    ...all('manager', standing === 'commits' ? [node] : []),
    ...all(
      'container',
      running.map(({ name }) => name),
    ),
    ...(engine?.containers ?? []).flatMap(({ name, ports }) =>
      published(
        name,
        (ports ?? []).flatMap(({ PublicPort }) => PublicPort || []),
      ),
    ),
    ...services.flatMap(({ name, ports }) =>
      published(
        name,
        ports.filter((port) => meshPorts.includes(port)),
      ),
    ),
  ];
}

const workingServices = ({ services }: ClusterModel) =>
  services
    .filter(({ running }) => running > 0)
    .map(({ name, running }): Working => ({ type: 'service', name, count: running }));

export async function readAll<T>(
  sandbox: Sandbox,
  looks: readonly { node: string; path: string }[],
) {
  const { answers = [] } = await sandbox.step({ looks });
  return answers.map(({ status, headers, body }) =>
    status === 200 && !('X-File-Mode' in headers) ? (JSON.parse(decodeUtf8(body)) as T) : undefined,
  );
}

interface VolumeList {
  readonly Volumes: readonly Record<'Name' | 'Mountpoint' | 'CreatedAt', string>[] | null;
}

async function storesOn(sandbox: Sandbox, nodes: readonly NodeFacts[]): Promise<Store[]> {
  const lists = await readAll<VolumeList>(
    sandbox,
    nodes.map(({ name }) => ({ node: name, path: '/volumes' })),
  );
  const places = nodes.flatMap((node, i) => placesOn(node, lists[i]));
  const contents = await readAll<StorageXray | FolderEntry[]>(sandbox, places);
  return places.map((place, i) => {
    const content = contents[i] ?? [];
    return {
      ...place,
      files: 'written' in content ? content.written : content.map(({ name }) => name),
    };
  });
}

/** A node's stores, each with the path that lists its files. */
function placesOn({ name: node, engine }: NodeFacts, volumes: VolumeList | undefined) {
  // A task's container never starts again, so its files are out of reach once it has stopped.
  const containers = (engine?.containers ?? []).filter(
    ({ taskId, state }) => !taskId || state === 'running',
  );
  const mounts = containers.flatMap(({ name, record }) =>
    (record.Mounts ?? []).map((mount) => ({ ...mount, user: name })),
  );
  const folder = (type: Store['type'], name: string, id: string, path: string) => ({
    type,
    node,
    name,
    id,
    users: mounts.filter(({ Name, Source }) => (Name || Source) === name).map(({ user }) => user),
    path: `/xray/files?path=${encodeURIComponent(path)}`,
  });
  // The entries of these directories come and go by themselves.
  const binds = mounts.filter(
    ({ Type, Source }) => Type === 'bind' && !/^(\/var)?\/(proc|sys|dev|run)\b/.test(Source),
  );
  return [
    ...containers.map(({ id, name }) => ({
      type: 'layer' as const,
      node,
      name,
      id,
      users: [],
      path: `/xray/storage/${id}`,
    })),
    ...(volumes?.Volumes ?? []).map(({ Name, CreatedAt, Mountpoint }) =>
      folder('volume', Name, Name + CreatedAt, Mountpoint),
    ),
    ...Array.from(new Set(binds.map(({ Source }) => Source)), (path) =>
      folder('bind', path, path, path),
    ),
  ];
}
