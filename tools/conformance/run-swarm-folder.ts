/**
 * `npm run test:conformance -- swarm-folder`: damages a node's swarm folder as the recorder did, and compares what
 * becomes of the node. The steps follow `e2e/recordings/swarm-folder/record.mjs`.
 */
import { isDeepStrictEqual } from 'node:util';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { InlineCluster } from '../../src/host/inline/index.ts';
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';

const FOLDER = '/var/lib/docker/swarm';
const INIT = 'docker swarm init --advertise-addr eth0';
const CONFIGS = `docker config ls --format '{{.Name}}'`;

type Role = 'worker' | 'lone' | 'three';
type Result = Record<string, unknown>;

interface FolderCase {
  readonly name: string;
  readonly hasSnapshots: boolean;
  readonly isRotated: boolean;
  readonly command: string;
  readonly result: Result;
}

const changes = (from: string) =>
  `for i in 1 2 3; do docker config create ${from}$i /etc/hostname; done`;

class Nodes {
  readonly cluster: InlineCluster;
  readonly role: Role;
  readonly damaged: string;
  readonly donor: string;
  readonly leader: string;

  constructor(cluster: InlineCluster, role: Role) {
    this.cluster = cluster;
    this.role = role;
    [this.donor, this.damaged] = cluster.nodes.slice(-2) as [string, string];
    this.leader = role === 'lone' ? this.damaged : 'node1';
  }

  run(command: string, node = this.damaged): string {
    const { stdout, stderr } = this.cluster.exec(node, command);
    return (stdout + stderr).trim();
  }

  info(field: string): string {
    return this.run(`docker info -f '{{.Swarm.${field}}}'`);
  }

  enter(node = this.damaged): void {
    const kind = this.role === 'worker' ? 'worker' : 'manager';
    const token = this.run(`docker swarm join-token -q ${kind}`, 'node1');
    const join = `docker swarm join --token ${token} 192.168.0.11:2377`;
    this.run(this.role === 'lone' ? INIT : join, node);
  }
}

function form(role: Role, engineVersion: string): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: role === 'lone' ? 2 : 3, engineVersion });
  const nodes = new Nodes(cluster, role);
  nodes.run(INIT, 'node1');
  if (role !== 'lone') nodes.enter('node2');
  nodes.run(`docker swarm update --snapshot-interval 2; ${changes('c')}`, 'node1');
  nodes.run('docker swarm update --snapshot-interval 10000; docker config rm c1 c2 c3', 'node1');
  nodes.enter();
  return cluster;
}

function play(nodes: Nodes, { name, hasSnapshots, isRotated, command }: FolderCase): Result {
  const { cluster, leader, damaged, donor } = nodes;
  const id = nodes.info('NodeID');
  if (hasSnapshots) nodes.run('docker swarm update --snapshot-interval 2', leader);
  nodes.run(`${changes('a')}; sleep 1`, leader);
  nodes.run(`cp -a ${FOLDER} /root/old; mkdir /root/foreign`);
  if (isRotated) nodes.run('docker swarm ca --rotate -q', leader);
  nodes.run(`${changes('b')}; sleep 1`, leader);
  nodes.run('systemctl stop docker');
  if (command.includes('foreign'))
    nodes.run(`ssh ${donor} tar -cC ${FOLDER} . | tar -xC /root/foreign`);
  nodes.run(`cd ${FOLDER} && { ${command}; }; systemctl start docker`);
  // Real Docker answers only after the node is ready, or after 20 seconds.
  cluster.runFor(30 * SECOND_US);
  const isRunning = cluster.exec(damaged, 'systemctl is-active -q docker').exitCode === 0;
  const result: Result = { isRunning };
  if (isRunning) {
    const now = nodes.info('NodeID');
    result['state'] = nodes.info('LocalNodeState');
    result['error'] = nodes.info('Error');
    result['id'] = now === id ? 'same' : now && 'other';
    result['configs'] = nodes.run(CONFIGS);
  } else {
    const log = nodes.run('journalctl -u docker -o cat');
    result['exit'] = /^(?:panic: |(?=failed to start cluster))(.*)/m.exec(log)?.[1];
  }
  result['files'] = nodes.run(`cd ${FOLDER}; ls -d *.json certificates/* worker/* raft/*`);
  if (name === 'docker-state.json missing') {
    nodes.enter();
    cluster.runFor(2 * SECOND_US);
    const configs = nodes.run(CONFIGS);
    result['again'] = { id: nodes.info('NodeID') === id ? 'same' : 'other', configs };
  }
  if (result['state'] === 'error') result['init'] = nodes.run(INIT);
  if (isRunning) result['leave'] = nodes.run('docker swarm leave --force');
  return result;
}

/** A panic's indexes and Raft ID vary. Drydock words a failed start as Docker 29 does. */
function comparable({ exit, ...rest }: Result): Result {
  if (typeof exit !== 'string') return rest;
  const text = exit
    .replace('Error starting', 'failed to start')
    .replace(/^\w+ (?=state\.commit)/, '');
  return { ...rest, exit: text.replace(/\b[1-9]\d*/g, 'N') };
}

export const runSwarmFolderFile: OracleRunner = (_file, content, { only, pick, print }) => {
  const { engine, role, cases } = content as { engine: string; role: Role; cases: FolderCase[] };
  const formed = form(role, engine);
  const wanted = cases.filter(
    ({ name }) => only.length === 0 || only.some((each) => name.startsWith(each)),
  );
  const failures: string[] = [];
  const played = pick(wanted);
  for (const each of played) {
    const real = comparable(each.result);
    const own = comparable(play(new Nodes(formed.clone(), role), each));
    const fields = Object.keys({ ...real, ...own }).filter(
      (key) => !isDeepStrictEqual(real[key], own[key]),
    );
    if (fields.length > 0) failures.push(each.name);
    for (const key of fields)
      print(
        `FAILED ${role}, ${each.name}: ${key} is ${JSON.stringify(own[key])}, not ${JSON.stringify(real[key])}`,
      );
  }
  return { passed: played.length - failures.length, failures };
};
