/** Parser for `[[IP:]HOST:]CONTAINER[/PROTO]` with ranges, as in Compose (go-connections 0.6: nat). */
import { compareText } from '../../../../lib/go-compat/index.ts';
import { ValueError } from '../../value-error.ts';
import { isIp } from '../../values/ip.ts';
import { portRange } from '../../values/port.ts';
import { dictOf, goText, type TreeDict } from './tree.ts';

function addressOf(text: string): string {
  if (!text.startsWith('[')) return text;
  const inner = /^\[(.*)\]$/.exec(text)?.[1];
  if (inner === undefined)
    throw new ValueError(`invalid IP address ${text}: address ${text}:: missing ']' in address`);
  return inner;
}

/** Returns a long-syntax mapping for each port. */
export function parsePortSpec(spec: string): TreeDict[] {
  const parts = spec.split(':');
  const [container, given = ''] = parts.pop()!.split(/\/(.*)/s) as [string, string?];
  const host = parts.pop() ?? '';
  const protocol = container === '' ? '' : (given || 'tcp').toLowerCase();
  if (!['tcp', 'udp', 'sctp'].includes(protocol))
    throw new ValueError(`invalid proto: ${protocol}`);
  const address = addressOf(parts.join(':'));
  if (address !== '' && !isIp(address)) throw new ValueError(`invalid IP address: ${address}`);
  const target = portRange(container);
  if (!target) throw new ValueError(`invalid containerPort: ${container}`);
  const published = host === '' ? undefined : portRange(host);
  if (host !== '' && !published) throw new ValueError(`invalid hostPort: ${host}`);
  const count = target[1] - target[0];
  if (published && published[1] - published[0] !== count && count !== 0)
    throw new ValueError(
      `invalid ranges specified for container and host Ports: ${container} and ${host}`,
    );
  const ports: TreeDict[] = [];
  for (let i = 0; i <= count; i++) {
    const port = dictOf({ mode: 'ingress' });
    if (address !== '') port['host_ip'] = address;
    if (target[0] + i > 0) port['target'] = target[0] + i;
    // With one container port and a host range, the engine picks a free port from the range.
    const isRange = published && count === 0 && published[1] !== published[0];
    if (published) port['published'] = isRange ? published.join('-') : String(published[0] + i);
    port['protocol'] = protocol;
    ports.push(port);
  }
  return ports.toSorted((a, b) => compareText(goText(a['target']), goText(b['target'])));
}
