/** Sentences that describe the hops of a connection. They start in lowercase, so they can follow a colon. */
import { dropText, type HopStep } from '../../api';

export function hopText(hop: HopStep): string {
  switch (hop.step) {
    case 'dns':
      return `${hop.in} looks up ${hop.name} at ${hop.server}: ${lookupResult(hop)}`;
    case 'connect': {
      const client = hop.program === '' ? 'a program' : `${hop.program} in ${hop.in}`;
      return `${client} connects to ${hop.to}:${hop.port}`;
    }
    case 'published-port':
      return publishedText(hop);
    case 'ingress-sandbox':
      return hop.mark === undefined
        ? `iptables forwards port ${hop.port} to ${hop.in}, where the kernel picks a task`
        : `${hop.in} sets firewall mark ${hop.mark} for port ${hop.port}`;
    case 'ipvs':
      return `round robin picks ${hop.to} for ${hop.service} (1 of ${hop.of})`;
    case 'vxlan':
      return `VXLAN ${hop.vni} carries the packet for ${hop.to} to the node at ${hop.via}`;
    case 'bridge':
      return `bridge ${hop.bridge} delivers the packet to ${hop.into} at ${hop.to}`;
    case 'accept': {
      const accepts = `${hop.in || 'the server'} accepts the connection on ${hop.to}:${hop.port}`;
      return hop.from === '' ? accepts : `${accepts} from ${hop.from}`;
    }
    case 'refused':
      return hop.why === 'no-listener'
        ? `nothing is listening on ${hop.to}:${hop.port}`
        : `IPVS has no destination for firewall mark ${hop.mark}`;
    case 'dropped':
      return dropText(hop);
    case 'timeout':
      return `no response from ${hop.to}:${hop.port}`;
    case 'answer':
      return `${hop.in} receives a response from ${hop.to}:${hop.port}`;
  }
}

export function lookupResult({ addresses }: HopStep & { step: 'dns' }): string {
  return addresses ? addresses.join(', ') || 'no record' : 'name not found';
}

function publishedText({ by, port, to, toPort }: HopStep & { step: 'published-port' }): string {
  const forwarder = by.startsWith('DOCKER') ? `the iptables chain ${by}` : by;
  const target = to === '' ? `the container's port ${toPort}` : `${to}:${toPort}`;
  return `${forwarder} forwards port ${port} to ${target}`;
}
