/**
 * The iptables filter table as Docker populates it (libnetwork `drivers/bridge/setup_ip_tables.go`,
 * `firewall_linux.go`), in the order and format of `iptables -S`. It is derived from the bridges and
 * published ports.
 */
import type { NetInterface, NetNamespace } from './namespace.ts';
import type { NatRule } from './nat.ts';

type Publish = Extract<NatRule, { kind: 'publish' }>;

interface Bridge {
  readonly name: string;
  readonly subnet: string;
  readonly internal: boolean;
  readonly icc: boolean;
}

const ESTABLISHED = '-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT';

/**
 * Lists the bridges newest first, because each new network inserts its iptables rules ahead of the existing
 * ones.
 */
function bridgesOf(interfaces: readonly NetInterface[]): Bridge[] {
  return interfaces
    .filter((device) => device.policy !== undefined)
    .map(({ name, addresses, policy }) => ({
      name,
      subnet: subnetOf(addresses[0] ?? '0.0.0.0/0'),
      internal: policy!.internal,
      icc: policy!.icc,
    }))
    .reverse();
}

function subnetOf(cidr: string): string {
  const [address = '', bits = '32'] = cidr.split('/');
  const size = 2 ** (32 - Number(bits));
  const value = address.split('.').reduce((n, part) => n * 256 + Number(part), 0);
  const first = Math.floor(value / size) * size;
  return `${[24, 16, 8, 0].map((s) => Math.floor(first / 2 ** s) % 256).join('.')}/${bits}`;
}

export function printFilterRules(
  interfaces: readonly NetInterface[],
  natRules: readonly NatRule[],
  { hasForwardChain, hasInternalChain }: NetNamespace,
): string[] {
  const bridges = bridgesOf(interfaces);
  if (bridges.length === 0) return ['-P INPUT ACCEPT', '-P FORWARD ACCEPT', '-P OUTPUT ACCEPT'];
  const mesh = natRules.some((rule) => rule.kind === 'ingress' || rule.kind === 'masquerade-local');
  const chains = ['DOCKER', ...(mesh ? ['DOCKER-INGRESS'] : [])];
  chains.push(
    ...(hasInternalChain
      ? ['DOCKER-INTERNAL']
      : ['DOCKER-ISOLATION-STAGE-1', 'DOCKER-ISOLATION-STAGE-2']),
    'DOCKER-USER',
  );
  if (hasForwardChain) chains.push('DOCKER-BRIDGE', 'DOCKER-CT', 'DOCKER-FORWARD');
  const published = natRules.filter((rule): rule is Publish => rule.kind === 'publish');
  const head = [
    '-P INPUT ACCEPT',
    '-P FORWARD DROP',
    '-P OUTPUT ACCEPT',
    ...chains.map((chain) => `-N ${chain}`),
    '-A FORWARD -j DOCKER-USER',
    ...(mesh ? ingressRules(natRules) : []),
  ];
  if (hasInternalChain)
    return [...head, ...forwardChainRules(bridges, published, mesh)]
      .filter((rule) => !rule.includes('ISOLATION-STAGE-2'))
      .map((rule) => rule.replace('ISOLATION-STAGE-1', 'INTERNAL'));
  if (hasForwardChain) return [...head, ...forwardChainRules(bridges, published, mesh)];
  return [
    ...head,
    ...(mesh ? ['-A FORWARD -j DOCKER-INGRESS'] : []),
    '-A FORWARD -j DOCKER-ISOLATION-STAGE-1',
    ...bridges.flatMap(forwardRules),
    ...bridges.filter((bridge) => !bridge.icc).map(amongRule),
    ...new Set(published.map(publishRule)),
    ...isolationRules(bridges),
    '-A DOCKER-USER -j RETURN',
  ];
}

/** Docker 28's rules. Its chains don't end with RETURN, so rules can be appended to DOCKER-USER. */
function forwardChainRules(
  bridges: readonly Bridge[],
  published: readonly Publish[],
  mesh: boolean,
): string[] {
  const oldestFirst = [...bridges].reverse();
  const jumps = [...(mesh ? ['INGRESS'] : []), 'CT', 'ISOLATION-STAGE-1', 'BRIDGE'];
  const isolation = (stage: number, some: readonly Bridge[]) =>
    isolationRules(some).filter(
      (rule) => rule.startsWith(`-A DOCKER-ISOLATION-STAGE-${stage}`) && !rule.endsWith('RETURN'),
    );
  return [
    '-A FORWARD -j DOCKER-FORWARD',
    ...new Set(published.map(publishRule).reverse()),
    ...jumps.map((chain) => `-A DOCKER-FORWARD -j DOCKER-${chain}`),
    ...oldestFirst.flatMap((bridge) => {
      const { name, internal, icc } = bridge;
      const among = amongRule(bridge).replace('FORWARD', 'DOCKER-FORWARD');
      if (internal) return among;
      return [
        `-A DOCKER ! -i ${name} -o ${name} -j DROP`,
        `-A DOCKER-BRIDGE -o ${name} -j DOCKER`,
        `-A DOCKER-CT -o ${name} ${ESTABLISHED}`,
        ...(icc ? [] : [among]),
        `-A DOCKER-FORWARD -i ${name} ${icc ? '' : `! -o ${name} `}-j ACCEPT`,
      ];
    }),
    ...isolation(
      1,
      bridges.filter(({ internal }) => internal),
    ),
    ...isolation(
      1,
      oldestFirst.filter(({ internal }) => !internal),
    ),
    ...isolation(2, bridges),
  ];
}

function amongRule({ name, icc }: Bridge): string {
  return `-A FORWARD -i ${name} -o ${name} -j ${icc ? 'ACCEPT' : 'DROP'}`;
}

/**
 * The FORWARD rules of a bridge. If inter-container communication (`icc`) is off, the rule for traffic within
 * the bridge is omitted here, because it goes after the rules of all networks.
 */
function forwardRules(bridge: Bridge): string[] {
  const { name, internal, icc } = bridge;
  const among = icc ? [amongRule(bridge)] : [];
  if (internal) return among;
  return [
    `-A FORWARD -o ${name} ${ESTABLISHED}`,
    `-A FORWARD -o ${name} -j DOCKER`,
    `-A FORWARD -i ${name} ! -o ${name} -j ACCEPT`,
    ...among,
  ];
}

function publishRule({ bridge, to, protocol, toPort }: Publish): string {
  const match = `-p ${protocol} -m ${protocol} --dport ${toPort}`;
  return `-A DOCKER -d ${to}/32 ! -i ${bridge} -o ${bridge} ${match} -j ACCEPT`;
}

function ingressRules(natRules: readonly NatRule[]): string[] {
  const lines: string[] = [];
  for (const rule of natRules) {
    if (rule.kind !== 'ingress') continue;
    const { protocol, port } = rule;
    const state = '-m state --state RELATED,ESTABLISHED';
    lines.push(
      `-A DOCKER-INGRESS -p ${protocol} -m ${protocol} --dport ${port} -j ACCEPT`,
      `-A DOCKER-INGRESS -p ${protocol} ${state} -m ${protocol} --sport ${port} -j ACCEPT`,
    );
  }
  return [...lines, '-A DOCKER-INGRESS -j RETURN'];
}

function isolationRules(bridges: readonly Bridge[]): string[] {
  const first = '-A DOCKER-ISOLATION-STAGE-1';
  const second = '-A DOCKER-ISOLATION-STAGE-2';
  const open = bridges.filter((bridge) => !bridge.internal);
  return [
    ...bridges.flatMap(({ name, subnet, internal }) =>
      internal
        ? [
            `${first} ! -s ${subnet} -o ${name} -j DROP`,
            `${first} ! -d ${subnet} -i ${name} -j DROP`,
          ]
        : [`${first} -i ${name} ! -o ${name} -j DOCKER-ISOLATION-STAGE-2`],
    ),
    `${first} -j RETURN`,
    ...open.map(({ name }) => `${second} -o ${name} -j DROP`),
    `${second} -j RETURN`,
  ];
}
