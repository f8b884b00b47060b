/** Refusals of `swarm init` and `swarm join`, and joins that fail in the background. */
import type { EvidenceOf, JoinRefusal } from '../../../api/index.ts';
import type { NodeFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import type { Fix, NodeCommand } from '../chain.ts';
import { because, cause, fixBy, follow, link, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { sandboxesOf } from '../net/peers.ts';
import { freePort } from '../net/refusals.ts';
import { commandLine } from '../recreate.ts';
import { retryFix } from '../retry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { linesOf, replaceIn } from '../settings.ts';
import {
  lostQuorum,
  managerOf,
  noCallback,
  unreachableNode,
  wrongAdvertiseAddress,
} from '../swarm/nodes.ts';
import type { Fact } from '../words.ts';
import {
  earlier,
  hostAt,
  instead,
  on,
  retryAfter,
  retryWith,
  retryWithFlag,
  say,
  swarmOf,
  type Explanations,
  type Refused,
} from './refused.ts';

const SHOW_TOKEN = 'docker swarm join-token worker';
const CONFIGURATION = '/etc/docker/daemon.json';
const IS_ACTIVE = "docker info -f '{{.Swarm.LocalNodeState}}' | grep -qx active";
const TOKEN = /^SWMTKN-\d+-\w{50}-\w{25}$/;

export const JOIN_EXPLANATIONS = {
  'live-restore': (refused) => refusedJoin(refused, 'live-restore'),
  'token-refused': (refused) => refusedJoin(refused, 'token'),
  'token-other-ca': (refused) => refusedJoin(refused, 'other-swarm'),
  'join-timeout': (refused) => refusedJoin(refused, 'no-answer'),
  'no-callback': (refused) => refusedJoin(refused, 'no-callback'),
  'certificate-time': (refused) =>
    refused.call.command === 'swarm join'
      ? refusedJoin(refused, 'clock')
      : invalidCertificate(refused),
  /** The daemon couldn't parse the token. */
  'token-malformed': rule('malformed join token', async (refused) =>
    because(
      await refusedJoin(refused, 'token'),
      cause(link({ kind: 'token-malformed' }, managerOf(refused.q), SHOW_TOKEN)),
    ),
  ),
  /** The daemon found several addresses, and the call chose none. */
  'several-addresses': rule('several addresses to advertise', (refused) => {
    const { q, call, node } = refused;
    const words = [...call.words, '--advertise-addr', addressOf(refused)];
    const fixes = retryFix(q, call, { words });
    return say(refused, { kind: 'several-addresses', node }, 'ip -br address', fixes);
  }),
  /** A flag's value is neither an address nor an interface of the node. */
  'unknown-address': rule('address not of this node', (refused, { purpose }) => {
    const { node, call } = refused;
    const name = `${purpose.replace(' ', '-')}-addr`;
    const value = flagValues(call, name).at(-1);
    if (!value) return undefined;
    const flag = `--${name}`;
    const fixes = retryWithFlag(refused, flag, () => addressOf(refused));
    return say(refused, { kind: 'unknown-address', node, flag, value }, 'ip -br address', fixes);
  }),
  /** The manager couldn't bind the address that it was given. */
  'cannot-listen': rule('foreign listen address', (refused, { address }) =>
    say(
      refused,
      { kind: 'cannot-listen', node: refused.node, address },
      'ip -br address',
      retryWithFlag(refused, '--listen-addr', () => address.replace(/^[^:]*/, '0.0.0.0')),
    ),
  ),
  /** The manager couldn't bind its port. */
  'listen-port-taken': rule('manager port in use', async (refused, { address }): Answer => {
    const { q, node, call } = refused;
    const port = Number(address.split(':').at(-1));
    const free = address.replace(/\d+$/, String(await freePort(q, node, port)));
    const fixes = retryFix(q, call, { words: [...call.words, '--listen-addr', free] });
    const taken = say(refused, { kind: 'manager-port-taken', node, port }, 'ss -ltnp', fixes);
    return because(taken, await portHolder(refused, port));
  }),
  /** The daemon couldn't resolve the host in the join's address. */
  'remote-unresolved': rule('unresolved manager name', (refused) => {
    const host = refused.call.args[0]?.split(':')[0] ?? '';
    const fact = { kind: 'remote-unresolved', node: refused.node, host } as const;
    return say(refused, fact, commandLine(['getent', 'hosts', host]), toManager(refused));
  }),
} satisfies Partial<Explanations>;

/** The daemon said that a certificate has expired, or isn't valid yet. */
const invalidCertificate = rule('certificate refused for its dates', (refused: Refused) =>
  say(refused, { kind: 'certificate-outdated', node: refused.node }, 'docker info'),
);

/** A process on the host listens on the port. */
const portHolder = rule('process on the manager port', async (refused: Refused, port: number) => {
  const { q, node } = refused;
  const host = (await sandboxesOf(q, node)).find(({ container }) => !container);
  const program = host?.listening.find((each) => each.port === port)?.program;
  if (!program) return undefined;
  return say(refused, { kind: 'port-held-by-process', program, place: node, port }, 'ss -ltnp');
});

/** Continues with what the node recorded about the attempt. A real node records nothing. */
export async function refusedJoin(
  { q, call, node, id }: Refused,
  why: JoinRefusal,
): Promise<Finding> {
  const recorded = (await q.evidenceOf(node, 'join-failed')).findLast(
    (entry) => entry.cause === id && entry.at >= call.at,
  );
  const own = flagValues(call, 'advertise-addr')[0] ?? nodeNamed(q.model, node)?.address;
  const remote = (why === 'no-callback' ? own : call.args[0]) ?? '';
  const fact = { kind: 'join-failed', why, remote } as const;
  return failedJoin(
    q,
    node,
    recorded ?? { fact, at: call.at, firstAt: call.at, count: 1, cause: id },
  );
}

interface Attempt {
  readonly q: Inquiry;
  readonly node: string;
  readonly remote: string;
  readonly since: number;
  /** These are unknown once the command has left the history. */
  readonly refused: Refused | undefined;
  readonly probe: NodeCommand | undefined;
}

/** The node recorded that its attempt to start or join a swarm failed. */
export const failedJoin = rule(
  'join attempt failed',
  async (
    q: Inquiry,
    node: string,
    { fact: { why, remote }, at, firstAt, cause: id }: EvidenceOf<'join-failed'>,
  ): Promise<Finding> => {
    const call = q
      .commandWith(id)
      ?.docker.findLast(({ command }) => command === 'swarm join' || command === 'swarm init');
    const refused = call && { q, call, node, id };
    // A join that timed out continues in the background.
    const probe = call && {
      node,
      command: `${commandLine(['docker', ...call.words])}; ${IS_ACTIVE}`,
    };
    const attempt = { q, node, remote, since: call?.at ?? firstAt, refused, probe };
    const symptom = link({ kind: 'join-failed', node }, node, 'docker info', {
      type: 'node',
      name: node,
    });
    return because({ ...symptom, at }, await explainAttempt(attempt, why));
  },
);

async function explainAttempt(attempt: Attempt, why: JoinRefusal): Answer {
  const { q, node, remote, probe, since } = attempt;
  if (why === 'live-restore') return liveRestore(attempt);
  if (why === 'clock') return wrongClock(attempt);
  if (why === 'no-callback') return noCallback(q, node, remote, probe, since);
  if (why !== 'no-answer') return refusedToken(attempt, why);
  // The network matters only if a manager is at that address.
  return firstOf([wrongAddress, silentManager], attempt);
}

/** The daemon has live restore on, which swarm mode doesn't allow. */
const liveRestore = rule('live restore is on', async ({ node, refused }: Attempt) =>
  cause(
    link({ kind: 'join-live-restore' }, node, `cat ${CONFIGURATION}`),
    refused && (await withoutLiveRestore(refused)),
  ),
);

/** A certificate wasn't valid at the time on one of the two nodes. */
const wrongClock = rule('clocks differ at a join', ({ q, node, remote, probe }: Attempt) => {
  const fixes = [node, hostAt(q, remote)?.name ?? managerOf(q)].flatMap((each) =>
    fixBy(probe, each, 'timedatectl set-ntp true'),
  );
  return cause(link({ kind: 'join-clock', node }, node, 'timedatectl'), fixes);
});

type TokenFault = 'token' | 'other-swarm';

/** The token's secret, or its hash of the CA, isn't that of the swarm. */
const refusedToken = rule('join token refused', ({ q, refused }: Attempt, why: TokenFault) => {
  const symptom = link({ kind: `join-${why}` }, managerOf(q), SHOW_TOKEN);
  const change = refused && tokenChange(refused, why);
  const found = change ? follow([symptom], 'after', change) : cause(symptom);
  return { ...found, fixes: refused ? withCurrentToken(refused) : [] };
});

/** The token is well formed, and an earlier command made that swarm's tokens useless. */
const tokenChange = rule('token from before a change', (refused: Refused, why: TokenFault) => {
  const { q, call } = refused;
  const target = hostAt(q, call.args[0]);
  if (!target || !TOKEN.test(flagValues(call, 'token')[0] ?? '')) return undefined;
  const rotates = why === 'token' ? 'swarm join-token' : 'swarm ca';
  const change = earlier(
    refused,
    (each) =>
      nodeNamed(q.model, each.node)?.swarm === target.swarm &&
      (isInit(each) || (each.command === rotates && has(each, 'rotate'))),
  );
  if (!change) return undefined;
  const { node, at } = change;
  const said = (kind: 'token-rotated' | 'ca-rotated' | 'swarm-recreated') =>
    cause({ ...link({ kind, node }, node, SHOW_TOKEN), at });
  if (!isInit(change)) return said(why === 'token' ? 'token-rotated' : 'ca-rotated');
  // A node's first swarm had no earlier tokens.
  const before = earlier(
    { q, call: change },
    (each) => each !== change && each.node === node && isInit(each),
  );
  return before && why === 'other-swarm' ? said('swarm-recreated') : undefined;
});

const has = (call: DockerCall, flag: string) => flagValues(call, flag).length > 0;
const isInit = (call: DockerCall) =>
  call.command === 'swarm init' && !has(call, 'force-new-cluster');

/** The address is no node's, the joining node's own, or one at which no manager listens. */
const wrongAddress = rule('no manager at the address', (attempt: Attempt) => {
  const { q, node, remote, refused } = attempt;
  const wrong = link({ kind: 'join-wrong-address', remote }, managerOf(q), SHOW_TOKEN);
  const target = hostAt(q, remote);
  const fixes = refused ? toManager(refused, target?.name) : [];
  const [host, port = '2377'] = remote.split(':');
  if (!target) {
    const claimant = q.model.nodes.find(
      ({ name, engine }) => name !== node && engine?.info.Swarm.NodeAddr === host,
    );
    return claimant ? because(wrong, wrongAdvertiseAddress(q, claimant.name)) : cause(wrong, fixes);
  }
  if (target.name === node)
    return because(
      wrong,
      cause(link({ kind: 'join-own-address', node }, node, 'hostname -i'), fixes),
    );
  // A node that is down or locked doesn't say where it would listen.
  if (!target.engine || target.membership === 'locked') return undefined;
  if (target.record?.ManagerStatus?.Addr?.endsWith(`:${port}`)) return undefined;
  return because(cause(wrong, fixes), roleAtAddress(target));
});

/** The node at the address is a worker, is in no swarm, or is a manager on another port. */
const roleAtAddress = rule('role of the joined node', ({ name: node, role, record }: NodeFacts) => {
  const said = (fact: Fact) => cause(link(fact, node, 'docker info'));
  if (role === 'worker') return said({ kind: 'join-at-worker', node });
  if (role === 'standalone') return said({ kind: 'not-in-swarm', node });
  const port = record?.ManagerStatus?.Addr?.split(':').at(-1);
  return port ? said({ kind: 'join-wrong-port', node, port }) : undefined;
});

async function silentManager({ q, node, remote, probe, since }: Attempt): Answer {
  const name = hostAt(q, remote)?.name;
  if (!name) return undefined;
  return (
    (await unreachableNode(q, node, name, probe, since)) ??
    (await lostQuorum(q, name)) ??
    wrongAdvertiseAddress(q, name)
  );
}

async function withoutLiveRestore(refused: Refused): Promise<Fix[]> {
  const { q, node } = refused;
  const setting = /(?<="live-restore"\s*:\s*)true/;
  const line = (await linesOf(q, node, CONFIGURATION)).find(({ text }) => setting.test(text));
  if (!line) return [];
  const fixes = retryAfter(refused, on(node, 'systemctl restart docker'));
  return fixes.map((fix) => ({
    ...fix,
    edits: [replaceIn(line, setting, 'false')],
    isDisruptive: true,
  }));
}

/** A token doesn't show its role, so this takes the one with fewer rights. */
function withCurrentToken({ q, call }: Refused): Fix[] {
  const manager = hostAt(q, call.args[0]);
  if (manager?.standing !== 'commits') return [];
  const others = call.flags.flatMap(([name, value]) =>
    name === 'token' ? [] : [`--${name}`, value],
  );
  const token = `$(ssh ${manager.name} docker swarm join-token -q worker)`;
  return instead(
    on(call.node, `docker swarm join --token ${token} ${commandLine([...others, ...call.args])}`),
  );
}

/** The same join, at the address of the leader. */
function toManager(refused: Refused, near = ''): Fix[] {
  const { q, call } = refused;
  const leader = swarmOf({ q, node: near })?.leader ?? q.model.leader;
  const address = nodeNamed(q.model, leader)?.record?.ManagerStatus?.Addr;
  return address ? retryWith(refused, (word) => (word === call.args[0] ? address : word)) : [];
}

const addressOf = ({ q, node }: Refused) => nodeNamed(q.model, node)?.address ?? 'eth0';
