/** Nodes whose swarm folder has a missing, damaged, old or foreign file. */
import { SWARM_FILES, type SwarmFolderXray } from '../../../api/index.ts';
import { singleQuote } from '../../../lib/base/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import type { NodeCommand } from '../chain.ts';
import { because, cause, link } from '../finding.ts';
import type { Area, Failure, Inquiry } from '../inquiry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import type { Cure } from './folder-words.ts';

const FOLDER = '/var/lib/docker/swarm';
const SWARM_COMMAND = /^(service|stack|node|secret|config|swarm) /;
const IS_ACTIVE = "docker info -f '{{.Swarm.LocalNodeState}}' | grep -qx active";

export const FOLDER_RULES: Area = {
  async explain(q, { type, name }) {
    if (type !== 'node' || name === undefined) return undefined;
    const node =
      nodeNamed(q.model, name) ?? q.model.nodes.find(({ record }) => record?.ID === name);
    // A shared identity matters only once the node has started.
    return node && firstOf([brokenFolder, sharedIdentity], q, node.name);
  },

  command: (q, command) => firstOf([failedStart, failedCall], q, command),

  async failures(q) {
    const found: Failure[] = [];
    for (const name of q.nodes) {
      const fault = await faultOn(q, name);
      if (fault) found.push({ subject: { type: 'node', name }, at: fault.at });
    }
    return found;
  },
};

/** A file was faulty when the daemon started, and the node still shows the effect. */
export const brokenFolder = rule(
  'broken swarm file',
  async (q: Inquiry, node: string, probe: NodeCommand = { node, command: IS_ACTIVE }): Answer => {
    const fault = await faultOn(q, node);
    if (!fault) return undefined;
    const { file, problem, effect, error = '', folder, at } = fault;
    const repair = repairOf(q, node, fault);
    const rejoin = repair ? undefined : rejoinOf(q, node, fault);
    const hasPeers = effect !== 'empty' && swarmOf(q, fault.nodeId) !== undefined;
    const cure: Cure = repair ? 'repair' : rejoin || hasPeers ? 'rejoin' : 'backup';
    // The files may have been repaired since. And a new leader doesn't know what the node once acknowledged.
    const start = stopsDaemon(fault) ? [{ node, command: 'systemctl start docker' }] : undefined;
    // No fix deletes the Raft log or the certificates.
    const fixes = [start, repair, rejoin].flatMap((commands) =>
      commands ? [{ edits: [], commands, probe }] : [],
    );
    const shows = stopsDaemon(fault) ? 'journalctl -u docker' : 'docker info';
    const about = { type: 'node', name: node } as const;
    const started = link({ kind: 'swarm-start', node, effect, error }, node, shows, about);
    const path = `${folder}/${SWARM_FILES[file]}`;
    const broken = link(
      { kind: 'swarm-file', file, path, problem, cure },
      node,
      `ls -lR ${folder}`,
    );
    return because({ ...started, at: at || undefined }, cause(broken, fixes));
  },
);

/** Another node reports the same node ID, which comes from the certificate. */
const sharedIdentity = rule('cloned node identity', ({ model }: Inquiry, node: string) => {
  const id = nodeNamed(model, node)?.engine?.info.Swarm.NodeID;
  const other = model.nodes.find(
    ({ name, engine }) => id && name !== node && engine?.info.Swarm.NodeID === id,
  )?.name;
  if (!other) return undefined;
  const path = `${FOLDER}/${SWARM_FILES.certificate}`;
  const shows = "docker info -f '{{.Swarm.NodeID}}'";
  return cause(link({ kind: 'swarm-id-shared', node, other, path }, node, shows));
});

/** A failed `systemctl` or `service` has the broken file as its whole explanation. */
async function failedStart(q: Inquiry, { docker, lines, programs, status }: CommandFacts): Answer {
  const node = lines.at(-1)?.node;
  const isStart = programs.some(([name]) => name === 'systemctl' || name === 'service');
  if (!node || !isStart || status === 0 || docker.some((call) => call.status !== 0))
    return undefined;
  const fault = await faultOn(q, node);
  return fault && stopsDaemon(fault) ? brokenFolder(q, node) : undefined;
}

/** The call needs the daemon or the swarm, and a broken file took that away. */
const failedCall = rule('call on a broken node', async (q: Inquiry, { docker }: CommandFacts) => {
  const call = docker.findLast(({ status }) => status !== 0);
  if (!call || call.usage || call.isRemote) return undefined;
  const { command, node, at } = call;
  const fault = await faultOn(q, node);
  if (!fault || !isBlockedBy(fault, command)) return undefined;
  const failed = link({ kind: 'swarm-command-failed', command, node }, node, 'docker info');
  return because({ ...failed, at }, await brokenFolder(q, node));
});

function isBlockedBy(fault: SwarmFolderXray, command: string): boolean {
  if (stopsDaemon(fault)) return true;
  if (!SWARM_COMMAND.test(command)) return false;
  // A node that is in an empty swarm, or in none, has other reasons to refuse these.
  if (fault.effect === 'empty') return !/^swarm |create$|deploy$/.test(command);
  return fault.effect !== 'inactive' || !/^swarm (init|join)$/.test(command);
}

const stopsDaemon = ({ effect }: SwarmFolderXray) => effect === 'exit' || effect === 'panic';

const swarmOf = ({ model }: Inquiry, nodeId: string) =>
  model.swarms.find(({ records }) => records?.nodes.some(({ ID }) => ID === nodeId));

/** The fault that the daemon last found, if the node still shows its effect. */
async function faultOn(q: Inquiry, node: string): Promise<SwarmFolderXray | undefined> {
  const { engine, unknown } = nodeNamed(q.model, node) ?? {};
  const status = engine?.info.Swarm;
  const fault = await q.json<SwarmFolderXray | null>(node, '/xray/swarm-folder');
  if (fault && stopsDaemon(fault)) return unknown === 'daemon-stopped' ? fault : undefined;
  if (fault?.effect === 'empty')
    return status?.ControlAvailable && q.model.services.length === 0 ? fault : undefined;
  if (fault && fault.effect === status?.LocalNodeState) return fault;
  if (status?.LocalNodeState !== 'pending' || status.ControlAvailable) return undefined;
  // A worker's list of managers can be well formed, and name none of them.
  const records = swarmOf(q, status.NodeID)?.records?.nodes ?? [];
  const isOutdated =
    records.length > 0 &&
    status.RemoteManagers?.every(
      ({ NodeID, Addr }) =>
        NodeID !== '' && !records.some(({ ManagerStatus }) => ManagerStatus?.Addr === Addr),
    );
  const outdated = { file: 'managers', problem: 'behind', effect: 'pending' } as const;
  return isOutdated ? { ...outdated, folder: FOLDER, nodeId: status.NodeID, at: 0 } : undefined;
}

/** The commands that replace a file whose contents exist elsewhere. */
function repairOf(q: Inquiry, node: string, { file, folder, nodeId }: SwarmFolderXray) {
  const address = nodeNamed(q.model, node)?.address;
  const path = `${folder}/${SWARM_FILES[file]}`;
  const write = (value: unknown) => `echo ${singleQuote(JSON.stringify(value))} > ${path}`;
  const managers = (swarmOf(q, nodeId)?.records?.nodes ?? []).flatMap(({ ID, ManagerStatus }) =>
    ManagerStatus ? [{ node_id: ID, addr: ManagerStatus.Addr }] : [],
  );
  const repairs: Partial<Record<typeof file, string>> = {
    settings: write({ LocalAddr: address, ListenAddr: '0.0.0.0:2377' }),
    managers: write(managers),
    tasks: `mv ${path} ${path}.damaged`,
  };
  const repair = repairs[file];
  return repair
    ? [repair, 'systemctl restart docker'].map((command) => ({ node, command }))
    : undefined;
}

/** The documented cure: demote the node, remove it, and join again without its old state. */
function rejoinOf(q: Inquiry, node: string, { nodeId, folder, effect }: SwarmFolderXray) {
  const swarm = swarmOf(q, nodeId);
  const leader = nodeId === '' ? q.model.leader : swarm?.leader;
  const address = leader && nodeNamed(q.model, leader)?.address;
  if (!address || leader === node) return undefined;
  const isManager = swarm?.records?.nodes.some(
    ({ ID, Spec }) => ID === nodeId && Spec.Role === 'manager',
  );
  const token = `$(ssh ${leader} docker swarm join-token -q ${isManager ? 'manager' : 'worker'})`;
  const on = (where: string, ...commands: string[]) =>
    commands.map((command) => ({ node: where, command }));
  const aside = ['systemctl stop docker', `mv ${folder} ${folder}.old`, 'systemctl start docker'];
  return [
    ...(isManager ? on(leader, `docker node demote ${nodeId}`) : []),
    ...(effect === 'inactive' ? [] : on(node, ...aside)),
    // A demoted manager takes a moment to leave Raft.
    ...(swarm ? on(leader, `sleep 2; docker node rm --force ${nodeId}`) : []),
    ...on(node, `docker swarm join --token ${token} ${address}:2377`),
  ];
}
