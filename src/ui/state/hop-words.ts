/** Sentences that describe the hops of a connection. They start in lowercase, so they can follow a colon. */
import { t, translated } from '../../i18n/index.ts';
import { dropText, type HopStep } from '../../api/index.ts';

export function hopText(hop: HopStep): string {
  switch (hop.step) {
    case 'dns':
      return t`${hop.in} looks up ${hop.name} at ${hop.server}: ${lookupResult(hop)}`;
    case 'connect':
      return hop.program === ''
        ? t`a program connects to ${hop.to}:${hop.port}`
        : t`${hop.program} in ${hop.in} connects to ${hop.to}:${hop.port}`;
    case 'published-port':
      return publishedText(hop);
    case 'ingress-sandbox':
      return hop.mark === undefined
        ? t`iptables forwards port ${hop.port} to ${hop.in}, where the kernel picks a task`
        : t`${hop.in} sets firewall mark ${hop.mark} for port ${hop.port}`;
    case 'ipvs':
      return t`round robin picks ${hop.to} for ${hop.service} (1 of ${hop.of})`;
    case 'vxlan':
      return t`VXLAN ${hop.vni} carries the packet for ${hop.to} to the node at ${hop.via}`;
    case 'bridge':
      return t`bridge ${hop.bridge} delivers the packet to ${hop.into} at ${hop.to}`;
    case 'accept': {
      const server = hop.in || t`the server`;
      return hop.from === ''
        ? t`${server} accepts the connection on ${hop.to}:${hop.port}`
        : t`${server} accepts the connection on ${hop.to}:${hop.port} from ${hop.from}`;
    }
    case 'refused':
      return hop.why === 'no-listener'
        ? t`nothing is listening on ${hop.to}:${hop.port}`
        : t`IPVS has no destination for firewall mark ${hop.mark}`;
    case 'dropped':
      return translated(dropText(hop));
    case 'timeout':
      return t`no response from ${hop.to}:${hop.port}`;
    case 'answer':
      return t`${hop.in} receives a response from ${hop.to}:${hop.port}`;
  }
}

export function lookupResult({ addresses }: HopStep & { step: 'dns' }): string {
  return addresses ? addresses.join(', ') || t`no record` : t`name not found`;
}

function publishedText({ by, port, to, toPort }: HopStep & { step: 'published-port' }): string {
  const forwarder = by.startsWith('DOCKER') ? t`the iptables chain ${by}` : by;
  const target = to === '' ? t`the container's port ${toPort}` : `${to}:${toPort}`;
  return t`${forwarder} forwards port ${port} to ${target}`;
}
