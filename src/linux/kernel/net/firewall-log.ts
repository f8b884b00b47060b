/**
 * The line that a LOG rule writes for a packet (`net/netfilter/nf_log_syslog.c`). Differs: the TTL, the IP ID and
 * the TCP window are typical values, and there is no PHYSIN field.
 */
import { dockerMac } from './addresses.ts';
import type { Header } from './rule-match.ts';
import type { NetworkStack } from './stack.ts';

const IP_BYTES = 20;
/** The size of a TCP segment without data. */
const ACK_BYTES = 52;

export function firewallLine(stack: NetworkStack, header: Header, id: number): string {
  const { in: from = '', out = '', src, dst, bytes, protocol } = header;
  const mac = from && `MAC=${macsOf(stack, from, src)}:08:00 `;
  const ip = `LEN=${bytes} TOS=0x00 PREC=0x00 TTL=${from && out ? 63 : 64} ID=${id % 65536}`;
  const rest = `${protocol === 'tcp' ? 'DF ' : ''}PROTO=${protocol.toUpperCase()} ${transportOf(header)}`;
  return `IN=${from} OUT=${out} ${mac}SRC=${src} DST=${dst} ${ip} ${rest}`;
}

/** The frame's destination and source MAC addresses. */
function macsOf(stack: NetworkStack, name: string, src: string): string {
  const device = stack.host.named(name)!;
  if (device.kind === 'loopback') return `${device.mac}:${device.mac}`;
  for (const ns of device.kind === 'bridge' ? stack.namespaces.values() : []) {
    const sender = ns.holder(src);
    if (sender) return `${device.mac}:${sender.mac}`;
  }
  return `${device.mac}:${dockerMac(src)}`;
}

function transportOf({ protocol, srcPort, dstPort, state, bytes, echo }: Header): string {
  const ports = `SPT=${srcPort} DPT=${dstPort}`;
  switch (protocol) {
    case 'tcp':
      if (state === 'NEW') return `${ports} WINDOW=64240 RES=0x00 SYN URGP=0 `;
      return `${ports} WINDOW=502 RES=0x00 ACK ${bytes > ACK_BYTES ? 'PSH ' : ''}URGP=0 `;
    case 'udp':
      return `${ports} LEN=${bytes - IP_BYTES} `;
    case 'icmp':
      return `TYPE=${state === 'REPLY' ? 0 : 8} CODE=0 ID=${echo?.id ?? 0} SEQ=${echo?.seq ?? 0} `;
    case 'esp':
      return '';
  }
}
