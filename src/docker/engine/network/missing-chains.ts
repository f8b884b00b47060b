/**
 * The errors of a daemon whose iptables chains were deleted (libnetwork `iptabler/network.go` and `port.go`).
 * Each function reports the first rule that Docker would fail to add.
 */
import type { ApiError } from '../../../api/index.ts';
import type { NetNamespace } from '../../../linux/kernel/index.ts';
import type { PortRequest, PortTarget } from './records.ts';

const SETUP = 'Failed to Setup IP tables: ';
const STAGE_1 = 'DOCKER-ISOLATION-STAGE-1';
const STAGE_2 = 'DOCKER-ISOLATION-STAGE-2';

const enabling = (rule: string) => `Unable to enable ${rule} rule: `;

/** `steps` are pairs of an error prefix and the arguments of an iptables command. */
function firstFailure(
  host: NetNamespace,
  steps: readonly (readonly [string, string])[],
): ApiError | undefined {
  for (const [prefix, command] of steps) {
    const table = command.startsWith('-t nat') ? host.natTable : host.filterTable;
    const chain = command
      .match(/DOCKER\S*/g)
      ?.reverse()
      .find((name) => table?.lacks(name));
    if (!chain) continue;
    const output = command.endsWith(`-j ${chain}`)
      ? `iptables v1.8.9 (nf_tables): Chain '${chain}' does not exist\n` +
        "Try `iptables -h' or 'iptables --help' for more information.\n (exit status 2)"
      : 'iptables: No chain/target/match by that name.\n (exit status 1)';
    return {
      status: 500,
      message: `${prefix} (iptables failed: iptables --wait ${command}: ${output})`,
    };
  }
  return undefined;
}

export function portRuleFailure(
  host: NetNamespace,
  { protocol, privatePort }: PortRequest,
  hostIp: string,
  port: number,
  { address, bridge }: PortTarget,
): ApiError | undefined {
  const from = `-p ${protocol} -d ${hostIp === '0.0.0.0' ? '0/0' : hostIp} --dport ${port}`;
  const dnat = `-t nat -A DOCKER ${from} -j DNAT --to-destination ${address}:${privatePort} ! -i ${bridge}`;
  const accept = `DOCKER ! -i ${bridge} -o ${bridge} -p ${protocol} -d ${address} --dport ${privatePort} -j ACCEPT`;
  const isNew = host.hasForwardChain;
  return firstFailure(host, [
    [isNew ? enabling('DNAT') : '', dnat],
    [isNew ? enabling('OPEN PORT') : '', `-t filter -${isNew ? 'I' : 'A'} ${accept}`],
  ]);
}

export function bridgeRuleFailure(
  host: NetNamespace,
  bridge: string,
  subnet: string,
  isInternal: boolean,
): ApiError | undefined {
  if (isInternal)
    return firstFailure(host, [
      [
        SETUP + enabling('DROP INCOMING'),
        `-t filter -I ${host.hasInternalChain ? 'DOCKER-INTERNAL' : STAGE_1} -i ${bridge} ! -d ${subnet} -j DROP`,
      ],
    ]);
  const skipDnat = [
    SETUP + enabling('SKIP DNAT'),
    `-t nat -I DOCKER -i ${bridge} -j RETURN`,
  ] as const;
  const isolate = `${STAGE_1} -i ${bridge} ! -o ${bridge} -j ${STAGE_2}`;
  const isolating = 'add inter-network communication rule: ';
  if (!host.hasForwardChain)
    return firstFailure(host, [
      skipDnat,
      ['Failed to program FILTER chain:', `-I FORWARD -o ${bridge} -j DOCKER`],
      [`unable to insert jump to ${STAGE_1} rule in FORWARD chain: `, `-I FORWARD -j ${STAGE_1}`],
      [`unable to ${isolating}`, `-t filter -I ${isolate}`],
    ]);
  const established = '-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT';
  return firstFailure(host, [
    ...(host.hasInternalChain ? [] : [skipDnat]),
    [SETUP + enabling('ACCEPT OUTGOING'), `-t filter -A DOCKER-FORWARD -i ${bridge} -j ACCEPT`],
    [
      `failed to add default-drop rule: ${enabling('DEFAULT FWD')}`,
      `-t filter -A DOCKER ! -i ${bridge} -o ${bridge} -j DROP`,
    ],
    [enabling('bridge ct related'), `-t filter -A DOCKER-CT -o ${bridge} ${established}`],
    [enabling('jump to docker'), `-t filter -A DOCKER-BRIDGE -o ${bridge} -j DOCKER`],
    ...(host.hasInternalChain ? [] : [[isolating, `-t filter -A ${isolate}`] as const]),
  ]);
}
