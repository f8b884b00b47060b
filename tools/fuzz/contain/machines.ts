/**
 * The cluster that receives the fuzzed input: a three-node swarm with a service. The second node has
 * containers that read the input, and one unrelated container. Afterward, everything except the containers
 * that read the input must be unchanged.
 */
import {
  encodeUtf8,
  SECOND_US,
  takeFaults,
  type ContainedFault,
} from '../../../src/lib/base/index.ts';
import { InlineCluster } from '../../../src/host/inline/index.ts';
import type { Kind } from './corpus.ts';

/** The node that receives the fuzzed input. */
const NODE = 'node2';
/** The node on which stacks are deployed. */
const MANAGER = 'node1';
const FOLDER = '/t';
/** Virtual time limit for one input. */
const PATIENCE_S = 1;
const LIMIT_US = 600 * SECOND_US;

const CONTAINERS = [
  ['python', 'python:alpine sleep 1000000'],
  ['javascript', 'node:alpine sleep 1000000'],
  ['ruby', 'ruby:alpine sleep 1000000'],
  ['postgres', '-e POSTGRES_PASSWORD=x postgres'],
  ['mysql', '-e MYSQL_ROOT_PASSWORD=x mysql'],
  ['nginx', 'nginx'],
  ['ash', 'alpine sleep 1000000'],
  ['bash', 'debian sleep 1000000'],
  ['bystander', 'alpine sleep 1000000'],
] as const;

/**
 * Builds a command that runs `reader` on each input file in a container. The timeout runs inside the
 * container, because killing the Docker client would leave the program running.
 */
const inside = (name: string, reader: string, after = '') =>
  `docker exec ${name} sh -c 'for f in ${FOLDER}/*; do timeout ${PATIENCE_S} sh -c "${reader.replace(/"/g, '\\$&')}"; ${after} done'`;
const outside = (reader: string) => `for f in ${FOLDER}/*; do ${reader}; done`;

/**
 * Kills leftover processes. BusyBox's `timeout` kills only the script, so the script's children could run
 * forever.
 */
const END_THE_REST = 'kill -9 -1;';

/** The commands that read each kind of input; `$f` is the file. */
const READERS: Readonly<Partial<Record<Kind, readonly string[]>>> = {
  sql: [inside('postgres', 'psql -U postgres -f $f'), inside('mysql', 'mysql -uroot -px < $f')],
  javascript: [inside('javascript', 'node $f')],
  python: [inside('python', 'python $f')],
  ruby: [inside('ruby', 'ruby $f')],
  shell: [inside('ash', 'sh $f', END_THE_REST), inside('bash', 'bash $f')],
  tools: [outside('timeout 5 sh $f')],
  nginx: [
    inside('nginx', 'cp $f /etc/nginx/conf.d/default.conf; nginx -s reload; curl -s localhost/a/b'),
  ],
  dockerfile: [
    outside('timeout 5 docker build -q -f $f /root/context'),
    outside('DOCKER_BUILDKIT=1 timeout 5 docker build -q -f $f /root/context'),
  ],
  yaml: [
    outside('timeout 5 docker stack deploy -c $f x'),
    outside('timeout 5 docker compose -f $f config -q'),
  ],
};

/** Programs that read keystrokes. */
const FOREGROUND = [
  '',
  'vi x',
  'nano x',
  'less /etc/passwd',
  'top',
  'cat',
  'docker exec -it ash sh',
  'docker exec -it python python',
  'docker exec -it javascript node',
  'docker exec -it postgres psql -U postgres',
  'docker run -it --rm redis redis-cli -h x',
];

/**
 * API paths that get only GET requests. Changing a node or leaving the swarm stops unrelated containers by
 * design, which the fuzzer would report as a bug.
 */
const ENDS_OTHERS = /\/nodes\/|\/swarm\/leave/;

/** A fuzzer finding: an internal simulator error, or an effect on something unrelated to the input. */
export interface Finding {
  /** A key that is identical for findings with the same root cause. */
  readonly cause: string;
  readonly details: string;
}

function run(cluster: InlineCluster, node: string, command: string): string {
  const { stdout, stderr, exitCode } = cluster.exec(node, command);
  if (exitCode !== 0) throw new Error(`${node}$ ${command}: ${exitCode} ${stderr}`);
  return stdout.trim();
}

export function formMachines(): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: 3, hub: 'real' });
  cluster.runFor(SECOND_US);
  run(cluster, 'node1', 'docker swarm init --advertise-addr eth0');
  const token = run(cluster, 'node1', 'docker swarm join-token -q worker');
  for (const node of ['node2', 'node3'])
    run(cluster, node, `docker swarm join --token ${token} 192.168.0.11:2377`);
  run(cluster, 'node1', 'docker service create --name others --replicas 3 nginx');
  run(cluster, NODE, `mkdir -p ${FOLDER} /root/context; echo a > /root/context/a.txt`);
  for (const [name, image] of CONTAINERS)
    run(cluster, NODE, `docker run -d --name ${name} -v ${FOLDER}:${FOLDER} ${image}`);
  // Write a marker file to /dev/shm. It is held in memory, so it disappears if the container restarts.
  run(cluster, NODE, "docker exec bystander sh -c 'echo since the beginning > /dev/shm/mark'");
  // Give the databases time to create their files.
  cluster.runFor(20 * SECOND_US);
  return cluster;
}

/** The source location where an error was thrown, without any details that depend on the fuzz input. */
function causeOf({ message, stack }: Pick<ContainedFault, 'message' | 'stack'>): string {
  const places = [...stack.matchAll(/\/(src\/[^\s:()]+):(\d+)/g)];
  const place = places.find(([, file]) => file !== 'src/lib/base/assert.ts');
  // Leave out the line number for a stack overflow, because the exact point at which it happens is
  // nondeterministic.
  if (/nested too deeply|call stack/.test(message)) return `nested too deeply in ${place?.[1]}`;
  return place ? `${place[1]}:${place[2]}` : message.slice(0, 80);
}

export class Machines {
  private readonly formed: InlineCluster;
  private cluster: InlineCluster;

  constructor(formed: InlineCluster) {
    this.formed = formed;
    this.cluster = formed.clone();
  }

  /**
   * Feeds fuzzed inputs of one kind to a fresh copy of the cluster, and checks that everything unrelated to
   * them is unaffected.
   */
  give(kind: Kind, texts: readonly string[]): Finding[] {
    this.cluster = this.formed.clone();
    takeFaults();
    const findings = new Map<string, Finding>();
    const note = (cause: string, details: string) => {
      if (!findings.has(cause)) findings.set(cause, { cause, details });
    };
    try {
      if (kind === 'json') texts.forEach((text, i) => this.request(text, i));
      else if (kind === 'keys') texts.forEach((text, i) => this.press(text, i));
      else this.read(kind, texts);
      for (const what of bystanders(this.cluster)) note(what, '');
    } catch (thrown) {
      const error = thrown instanceof Error ? thrown : new Error(String(thrown));
      const stack = error.stack ?? '';
      note(`out of the cluster: ${causeOf({ message: error.message, stack })}`, stack);
    }
    for (const fault of takeFaults().faults) {
      const details = `the ${fault.scope} ${fault.where}\n${fault.stack}`;
      note(`${fault.scope}: ${causeOf(fault)}`, details);
    }
    return [...findings.values()];
  }

  private read(kind: Kind, texts: readonly string[]): void {
    const node = kind === 'yaml' ? MANAGER : NODE;
    texts.forEach((text, i) => this.cluster.writeFile(node, `${FOLDER}/${i}`, encodeUtf8(text)));
    for (const reader of READERS[kind]!)
      this.cluster.exec(node, `(${reader}) > /dev/null 2>&1`, { timeoutUs: LIMIT_US });
  }

  /** Sends a fuzz input as an Engine API request: to the manager if `i` is even, and otherwise to the worker. */
  private request(text: string, i: number): void {
    const end = text.indexOf('\n');
    const [method = '', path = ''] = text.slice(0, end).split(' ');
    if (method !== 'GET' && ENDS_OTHERS.test(path)) return;
    const headers = { 'content-type': 'application/json' };
    const body = encodeUtf8(text.slice(end + 1));
    this.cluster.requestApi(
      i % 2 === 0 ? MANAGER : NODE,
      { method, path, headers, body },
      PATIENCE_S * SECOND_US,
    );
  }

  /** Types a fuzz input into a program in a new terminal, then closes the terminal to end the program. */
  private press(text: string, i: number): void {
    const { cluster } = this;
    const terminal = cluster.openTerminal(NODE);
    cluster.runFor(SECOND_US / 5);
    cluster.type(terminal, `${FOREGROUND[i % FOREGROUND.length]}\r`);
    cluster.runFor(SECOND_US);
    // Rename `docker` in the fuzzed input, so that a valid docker command can't stop something that the test
    // expects to keep running.
    cluster.type(terminal, text.replaceAll('docker', 'dock'));
    cluster.runFor(SECOND_US);
    cluster.closeTerminal(terminal);
  }
}

/** Checks everything that the inputs should not have affected, and lists the problems found. */
export function bystanders(cluster: InlineCluster): string[] {
  const wrong: string[] = [];
  for (const node of cluster.nodes) {
    if (cluster.screen(node).power !== 'on') wrong.push(`${node} is off`);
    else if (cluster.exec(node, 'echo fine').stdout !== 'fine\n')
      wrong.push(`${node} does not answer`);
  }
  // Stop here: nodes that are off or unresponsive would explain any further problems.
  if (wrong.length > 0) return wrong;
  const ask = (node: string, line: string, want: string, what: string) => {
    const { stdout, stderr } = cluster.exec(node, line);
    if (stdout !== want) wrong.push(`${what}: ${stdout}${stderr}`.trim());
  };
  ask(NODE, 'docker exec bystander echo fine', 'fine\n', 'the container beside does not answer');
  const mark = 'docker exec bystander cat /dev/shm/mark';
  ask(NODE, mark, 'since the beginning\n', 'the container beside was started again');
  const nodes = "docker node ls --format '{{.Status}}'";
  ask(MANAGER, nodes, 'Ready\n'.repeat(3), 'the swarm is not whole');
  const service = "docker service ls -f name=others --format '{{.Replicas}}'";
  ask(MANAGER, service, '3/3\n', 'the service has other tasks');
  return wrong;
}
