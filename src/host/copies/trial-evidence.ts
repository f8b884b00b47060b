/**
 * Evidence of what a store met besides its trial's faults: refusals of the simulator, and Swarm's stops.
 * Untranslated: its strings are API paths.
 */
import { isTypeCheckNote, replicasAmong } from '../../api/index.ts';
import type {
  ContainerDetails,
  ContainerSummary,
  Doubt,
  Evidence,
  TrialOrder,
} from '../../api/index.ts';
import type { WrittenFile } from '../../api/index.ts';
import { decodeUtf8, type ShortWrite } from '../../lib/base/index.ts';
import type { Copy } from './copy.ts';

/** A replica's container, and its service if it is a task. */
export interface Replica {
  readonly node: string;
  readonly container: string;
  readonly service: string | undefined;
  /** The session of its main process, which excludes commands that the user ran with `docker exec`. */
  readonly session: number | undefined;
}

export type NodeEvidence = Evidence & { readonly node: string };

async function read<T>(copy: Copy, node: string, path: string): Promise<T | undefined> {
  const { status, body } = await copy.look(node, path);
  return status === 200 ? (JSON.parse(decodeUtf8(body)) as T) : undefined;
}

export async function runningReplicas(copy: Copy, order: TrialOrder): Promise<Replica[]> {
  const nodes = [];
  for (const name of order.replicas) {
    const containers = await read<ContainerSummary[]>(copy, name, '/containers/json');
    nodes.push({ name, containers: containers ?? [] });
  }
  const replicas: Replica[] = [];
  for (const { node, container } of replicasAmong(nodes, order.port)) {
    const { Id, Labels } = container;
    const details = await read<ContainerDetails>(copy, node, `/containers/${Id}/json`);
    const service = Labels['com.docker.swarm.service.id'];
    replicas.push({ node, container: Id, service, session: details?.State.Pid });
  }
  return replicas;
}

/** The evidence of all nodes since a time, and any of the given replicas' own. Oldest first. */
export async function evidenceSince(copy: Copy, since: number, replicas: readonly Replica[] = []) {
  const all: NodeEvidence[] = [];
  for (const { name: node } of copy.loop.nodes.map(({ config }) => config))
    for (const entry of (await read<Evidence[]>(copy, node, '/xray/evidence')) ?? [])
      all.push({ ...entry, node });
  const isOwn = ({ container, session }: Evidence) =>
    replicas.some((each) => each.container === container && each.session === session);
  return all.filter((entry) => entry.at >= since || isOwn(entry)).sort((a, b) => a.at - b.at);
}

/** The files that had unsynced writes when the node lost its power: those written since a time, or else all. */
export async function unsyncedFiles(copy: Copy, node: string, since: number): Promise<string[]> {
  const all = (await read<{ path: string; at: number }[]>(copy, node, '/xray/unsynced')) ?? [];
  const recent = all.filter(({ at }) => at >= since);
  return (recent.length > 0 ? recent : all).map(({ path }) => path);
}

/** Whether a program whose syncs are simulated has written a file on one of these nodes since a time. */
export async function hasCachedWrites(copy: Copy, since: number, nodes: readonly string[]) {
  for (const node of nodes)
    if (((await read<number>(copy, node, '/xray/cached-write')) ?? -1) >= since) return true;
  return false;
}

export async function filesSince(copy: Copy, since: number, replicas: readonly string[]) {
  const files: WrittenFile[] = [];
  for (const node of replicas) {
    const writes = (await read<ShortWrite[]>(copy, node, '/xray/short-writes')) ?? [];
    for (const { at, path, text } of writes) if (at >= since) files.push({ node, at, path, text });
  }
  return files.sort((a, b) => a.at - b.at);
}

/** The first refusal that a container met. It may be a replica's database, so any container counts. */
export function refusalIn(evidence: readonly NodeEvidence[]): Doubt | undefined {
  for (const { fact, node, container } of evidence)
    if (fact.kind === 'not-simulated' && container && !isTypeCheckNote(fact.text))
      return { ...fact, node };
  return undefined;
}

export const swarmStopsIn = (evidence: readonly NodeEvidence[], replicas: readonly Replica[]) =>
  evidence.filter(
    ({ fact, node }) =>
      fact.kind === 'task-stopped' &&
      replicas.some((each) => each.node === node && each.service === fact.service),
  );

export const hasFailedByItself = (evidence: readonly NodeEvidence[], name: string): boolean =>
  evidence.some(
    ({ fact, node }) =>
      node === name &&
      (fact.kind === 'turned-unhealthy' ||
        (fact.kind === 'container-exited' && fact.by === 'itself')),
  );
