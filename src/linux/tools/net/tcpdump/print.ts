/**
 * tcpdump's line for a packet. Differs: TCP options are left out, windows are typical values, and sequence numbers
 * are made up, although a connection has the same one on every interface.
 */
import type { Frame } from '../../../kernel/index.ts';
import { SERVICES } from '../services.ts';

export interface Style {
  /** Host names by address; undefined with `-n`. */
  readonly names: ReadonlyMap<string, string> | undefined;
  /** `-q` */
  readonly isQuiet: boolean;
  /** `-T vxlan`, which decodes VXLAN on any port. */
  readonly isVxlan: boolean;
}

const VXLAN_PORT = 4789;
const UDP_BYTES = 8;
const TCP_BYTES = 32;

function numberOf(text: string): number {
  let hash = 0x811c9dc5;
  for (const character of text) hash = Math.imul(hash ^ character.charCodeAt(0), 0x01000193);
  return (hash >>> 0) % 0xffffffff;
}

export function frameText(frame: Frame, style: Style): string {
  const { names } = style;
  const hasPorts = !/^(echo|unreachable|esp)/.test(frame.kind);
  const side = (address: string, port: number) =>
    (names?.get(address) ?? address) + (hasPorts ? `.${(names && SERVICES[port]) ?? port}` : '');
  const ends = `${side(frame.src, frame.srcPort)} > ${side(frame.dst, frame.dstPort)}`;
  return `${frame.dst.includes(':') ? 'IP6' : 'IP'} ${ends}: ${contentText(frame, style)}`;
}

function contentText(frame: Frame, style: Style): string {
  const length = (headerBytes = 0) =>
    frame.bytes === undefined ? '' : `, length ${frame.bytes - 20 - headerBytes}`;
  switch (frame.kind) {
    case 'syn':
    case 'syn-ack':
    case 'reset':
      return style.isQuiet ? 'tcp 0' : `Flags ${tcpText(frame.kind, frame.flow)}, length 0`;
    case 'push':
      return style.isQuiet
        ? `tcp ${frame.bytes! - 20 - TCP_BYTES}`
        : `Flags [P.]${length(TCP_BYTES)}`;
    case 'echo-request':
    case 'echo-reply': {
      const icmp = frame.dst.includes(':') ? 'ICMP6,' : 'ICMP';
      return `${icmp} ${frame.kind.replace('-', ' ')}, id ${frame.id}, seq ${frame.seq}${length()}`;
    }
    case 'unreachable':
      return `ICMP ${unreachableText(frame, style.names?.get(frame.src) ?? frame.src)}${length()}`;
    case 'esp': {
      const spi = numberOf(frame.src + frame.dst).toString(16);
      return `ESP(spi=0x${spi.padStart(8, '0')},seq=0x${frame.seq.toString(16)})${length()}`;
    }
    case 'vxlan':
      if (style.isVxlan || (frame.dstPort === VXLAN_PORT && !style.isQuiet))
        return `VXLAN, flags [I] (0x08), vni ${frame.vni}\n${frameText(frame.inner, style)}`;
      return `UDP${length(UDP_BYTES)}`;
    case 'udp':
      return `UDP${length(UDP_BYTES)}`;
  }
}

function tcpText(kind: 'syn' | 'syn-ack' | 'reset', flow: string): string {
  const seq = numberOf(flow);
  if (kind === 'syn') return `[S], seq ${seq}, win 64240`;
  if (kind === 'reset') return `[R.], seq 0, ack ${seq + 1}, win 0`;
  return `[S.], seq ${numberOf(`answer ${flow}`)}, ack ${seq + 1}, win 65160`;
}

function unreachableText(frame: Frame & { kind: 'unreachable' }, host: string): string {
  const { errno, protocol, srcPort } = frame;
  if (errno === 'EHOSTUNREACH') return `host ${host} unreachable`;
  if (errno === 'ENETUNREACH') return `net ${host} unreachable`;
  return `${host} ${protocol === 'icmp' ? 'protocol 1' : protocol} port ${srcPort} unreachable`;
}
