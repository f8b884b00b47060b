/**
 * The reading of the swarm folder when the daemon starts, in Docker's order (moby `daemon/cluster/cluster.go`,
 * swarmkit `node/node.go`). `e2e/recordings/swarm-folder` has the effect of each missing or damaged file.
 */
import { SWARM_FILES, type SwarmFile, type SwarmFileFault } from '../../../api/index.ts';
import { releaseOf } from '../../../api/versions/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { attempt } from '../../../linux/kernel/index.ts';
import {
  authoritiesOf,
  clusterIdOf,
  handshakeRefusal,
  newCredentials,
  raftKeyOf,
  readCredentials,
  readStateFiles,
  type IdentityFiles,
  type NodeIdentity,
  type StoredTask,
} from '../../../cluster/swarm/index.ts';
import type { System } from '../system.ts';
import { readContents, SwarmFolder, WAL_PATH, type Contents } from './folder.ts';
import { RAFT_FAILED, readRaftFiles } from './raft-files.ts';
import { unpackRecords } from './records.ts';

const TEXT_FILES = ['settings', 'managers', 'certificate', 'key', 'root'] as const;

export function swarmFolderOf({ disk }: System): SwarmFolder {
  const path = `${disk.engine.root}/swarm`;
  disk.swarmFolder ??= new SwarmFolder(disk.swarm, disk.raft, path);
  disk.swarmFolder.path = path;
  return disk.swarmFolder;
}

/** Records the fault for the daemon's start and for explanations. */
export function noteSwarmFault(system: System, fault: SwarmFileFault, nodeId?: string): void {
  const { disk, runtime } = system;
  disk.swarm.fault = {
    ...fault,
    folder: swarmFolderOf(system).path,
    nodeId: nodeId ?? disk.swarm.identity?.nodeId ?? '',
    at: runtime.now,
  };
}

/** Replaces the node's swarm state with that in the folder, if anyone has changed the folder. */
export function loadSwarmFolder(system: System): void {
  const { kernel, disk } = system;
  const folder = swarmFolderOf(system);
  const contents = folder.changes(kernel);
  if (!contents) {
    // A running manager that panicked may meet another leader now.
    if (disk.swarm.fault?.effect === 'panic' && disk.raft.stored) disk.swarm.fault = undefined;
    return;
  }
  const nodeId = disk.swarm.fault?.nodeId ?? disk.swarm.identity?.nodeId;
  disk.swarm.erase();
  disk.raft.erase();
  folder.adopt(contents);
  const fault = load(system, folder, contents);
  if (fault && (nodeId || contents.size > 0)) noteSwarmFault(system, fault, nodeId);
}

const missing = (file: SwarmFile, effect: SwarmFileFault['effect']): SwarmFileFault => ({
  file,
  problem: 'missing',
  effect,
});

function load(system: System, folder: SwarmFolder, contents: Contents): SwarmFileFault | undefined {
  const { kernel, disk, runtime } = system;
  const files: IdentityFiles = {};
  for (const file of TEXT_FILES) {
    const bytes = contents.get(SWARM_FILES[file]);
    if (bytes) files[file] = decodeUtf8(bytes);
  }
  if (files.certificate === undefined) {
    if (files.settings !== undefined) folder.clear(kernel);
    return missing('certificate', 'inactive');
  }
  const state = readStateFiles(files, disk.config.address);
  const read = readCredentials(files, folder.path);
  if (files.settings === undefined) {
    // Docker reads nothing more until the next `swarm init` or `swarm join`, which find the other files.
    if (read && !('problem' in read) && !('problem' in state)) {
      const identity = { ...state, ...read };
      if (!loadStores(system, folder, contents, identity)?.error) disk.swarm.dormant = identity;
      else disk.raft.erase();
    }
    return missing('settings', 'inactive');
  }
  if ('problem' in state) return state;
  if (read && 'problem' in read) return read;
  const credentials =
    read ?? newCredentials(files, runtime.random('ca/own'), kernel.wallClock.now());
  const identity = (disk.swarm.identity = { ...state, ...credentials });
  if (read) return loadStores(system, folder, contents, identity);
  folder.keep(kernel);
  attempt(() => kernel.makeDirectories(`${folder.path}/${SWARM_FILES.snapshots}`, 0o700));
  const written = readContents(kernel, folder.path);
  folder.adopt(written);
  const lost = files.key === undefined ? 'key' : 'root';
  const fault = loadStores(system, folder, written, identity);
  if (contents.has(WAL_PATH) || fault?.effect === 'empty')
    return fault && { ...fault, file: lost, problem: 'missing' };
  return { ...missing(lost, 'error'), error: RAFT_FAILED + handshakeRefusal() };
}

/** Loads the tasks, and a manager's Raft log. */
function loadStores(
  { disk }: System,
  folder: SwarmFolder,
  contents: Contents,
  identity: NodeIdentity,
): SwarmFileFault | undefined {
  const bytes = contents.get(SWARM_FILES.tasks);
  const [stored] = (bytes?.length ? (unpackRecords(bytes) ?? []) : [{ tasks: [] }]) as {
    readonly tasks?: readonly StoredTask[];
  }[];
  if (!stored?.tasks)
    return { file: 'tasks', problem: 'damaged', effect: 'error', error: 'invalid database' };
  for (const task of stored.tasks) disk.swarm.put(task);
  const isAlone = (own: string) => identity.remotes.every(({ nodeId }) => nodeId === own);
  if (identity.role === 'worker')
    return identity.remotes.length === 0 ? missing('managers', 'pending') : undefined;
  const wal = contents.get(WAL_PATH);
  if (!wal) return isAlone(identity.nodeId) ? missing('wal', 'empty') : undefined;
  const snapshots = [...contents].filter(([name]) => name.endsWith('.snap'));
  const read = readRaftFiles(
    wal,
    snapshots.map(([, each]) => each),
    raftKeyOf(identity),
    releaseOf(disk.engineVersion),
  );
  if ('problem' in read) return read;
  const { seal, log } = read;
  const stranger = { file: 'certificate', problem: 'mismatched' } as const;
  const isLone = isAlone(seal.nodeId);
  if (isLone && clusterIdOf(identity) !== seal.clusterId)
    return {
      ...stranger,
      effect: 'error',
      error: 'manager stopped: unable to get current cluster',
    };
  disk.raft.stored = log;
  if (authoritiesOf(identity).some((key) => seal.authorities.includes(key))) return undefined;
  identity.isStranger = true;
  folder.adopt(contents, seal);
  return isLone ? undefined : { ...stranger, effect: 'pending' };
}
