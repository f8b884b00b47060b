/** Listen and advertise addresses (moby `daemon/cluster/listen_addr.go`). */
import { apiRefusal, invalidValue, type ApiRefusal } from '../../../api/index.ts';

export interface NetworkInterface {
  readonly name: string;
  /** The interface's IP address, such as "192.168.0.11". */
  readonly address: string;
}

const PORT = '2377';

const unknownAddress = (purpose: string, form = 'a non-zero', port = 'with optional') =>
  apiRefusal(400, { rule: 'unknown-address', purpose, form, port });
const ERR_LISTEN = unknownAddress('listen', 'an');
const ERR_ADVERTISE = unknownAddress('advertise');

function split(text: string): [host: string, port: string] {
  const match = /^(.*):(\d+)$/.exec(text);
  return match ? [match[1]!, match[2]!] : [text, PORT];
}

export function isIpv4(text: string): boolean {
  return (
    /^\d{1,3}(\.\d{1,3}){3}$/.test(text) && text.split('.').every((part) => Number(part) < 256)
  );
}

/** The address of the interface with this name. Any other text is returned as it is. */
function addressIn(text: string, interfaces: readonly NetworkInterface[]): string | ApiRefusal {
  const [first, second] = interfaces.filter(({ name }) => name === text);
  if (!first || !second) return first?.address ?? text;
  const both = `${first.address} and ${second.address}`;
  return invalidValue(400, `interface ${text} has more than one IPv4 address (${both})`);
}

export interface NodeAddresses {
  readonly listen: string;
  readonly advertise: string;
}

/** Resolves the data path address, as moby's `resolveDataPathAddr` does. It is '' if none is given. */
export function resolveDataPath(
  given: string,
  interfaces: readonly NetworkInterface[],
): { readonly dataPathAddress: string } | ApiRefusal {
  const address = addressIn(given, interfaces);
  if (typeof address !== 'string') return address;
  if (address === '' || (isIpv4(address) && address !== '0.0.0.0'))
    return { dataPathAddress: address };
  return unknownAddress('data path', 'a non-zero', 'without a');
}

/** Returns an error if the manager can't open its port. */
export function checkListening(
  listen: string,
  node: {
    hasAddress(address: string): boolean;
    isPortTaken(address: string, port: number): boolean;
  },
): ApiRefusal | undefined {
  const [host, port] = split(listen);
  const isPort = Number(port) < 65_536;
  if (node.isPortTaken(host, Number(port)))
    return apiRefusal(500, { rule: 'listen-port-taken', address: listen });
  if (isPort && (host === '0.0.0.0' || node.hasAddress(host))) return undefined;
  if (isPort) return apiRefusal(500, { rule: 'cannot-listen', address: listen });
  const why = `listen tcp: address ${port}: invalid port`;
  return invalidValue(500, `manager stopped: failed to listen on remote API address: ${why}`);
}

/** Returns the listen and advertise addresses, each with host and port, or the daemon's error. */
export function resolveAddresses(
  listenAddr: string,
  advertiseAddr: string,
  interfaces: readonly NetworkInterface[],
): NodeAddresses | ApiRefusal {
  const [listenHost, listenPort] = split(listenAddr);
  const listenIp = addressIn(listenHost, interfaces);
  if (typeof listenIp !== 'string') return listenIp;
  if (!isIpv4(listenIp)) return ERR_LISTEN;
  const listen = `${listenIp}:${listenPort}`;
  if (advertiseAddr !== '') {
    const mark = /^(.*):(\d+)$/.exec(advertiseAddr);
    const host = mark ? mark[1]! : advertiseAddr;
    const port = mark ? mark[2]! : listenPort;
    const ip = addressIn(host, interfaces);
    if (typeof ip !== 'string') return ip;
    if (!isIpv4(ip) || ip === '0.0.0.0') return ERR_ADVERTISE;
    return { listen, advertise: `${ip}:${port}` };
  }
  if (listenIp !== '0.0.0.0') return { listen, advertise: listen };
  return chooseAddress(listen, listenPort, interfaces);
}

/** Returns the host's only address, or an error that lists all of them, like moby's `resolveSystemAddr`. */
function chooseAddress(
  listen: string,
  port: string,
  interfaces: readonly NetworkInterface[],
): NodeAddresses | ApiRefusal {
  const [first, second] = interfaces;
  if (!first) return invalidValue(400, "could not find the system's IP address");
  if (second) {
    const places =
      first.name === second.name
        ? `on interface ${first.name} (${first.address} and ${second.address})`
        : `on different interfaces (${first.address} on ${first.name} and ${second.address} on ${second.name})`;
    return apiRefusal(400, { rule: 'several-addresses', places });
  }
  return { listen, advertise: `${first.address}:${port}` };
}
