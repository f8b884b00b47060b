export * from './addresses.ts';
export * from './ipv6.ts';
export { INTERNET, isPublicName } from './internet.ts';
export type { LanPort } from './connection-host.ts';
export type { ListenSocket } from './listen-socket.ts';
export type { NameAnswer, NameServer, RecordType } from './names.ts';
export { nameServersOf } from './names.ts';
export { NetNamespace } from './namespace.ts';
export type { NetInterface } from './namespace.ts';
export { IpvsService } from './nat.ts';
export type { IpvsCounters, TransportProtocol } from './nat.ts';
export { NetworkStack } from './stack.ts';
export type { StreamSocket } from './stream-socket.ts';
export {
  copyChains,
  JUMPS_MAX,
  mergeRules,
  newChain,
  newRule,
  RATE_UNITS,
} from './filter-table.ts';
export type { Denial, FilterChain, FilterRule } from './filter-table.ts';
export type { Frame, Sighting } from './capture.ts';
export type { ConntrackEntry, IpvsConnection, NetFlows } from './flows.ts';
export { optionValue, type Header, type RuleOption } from './rule-match.ts';
export { EPHEMERAL_PORT, ESP_BYTES, VXLAN_BYTES } from './segment.ts';
