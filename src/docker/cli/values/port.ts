/**
 * Parser for a service's `--publish` values, such as `80:8080/udp`, `8000-8002:80-82` and
 * `published=80,target=8080,protocol=tcp,mode=host` (docker/cli: opts/port.go, go-connections/nat).
 */
import { inRelease } from '../release.ts';
import { BAD_PUBLISH, NEWER_PORT_PARSER } from '../../../api/versions/index.ts';
import { parseUnsigned } from '../../../lib/go-compat/index.ts';
import type { PortConfig, PortProtocol } from '../../../api/index.ts';
import { ValueError } from '../value-error.ts';
import { isIp } from './ip.ts';
import { csvFields } from './words.ts';

export function parsePorts(text: string): readonly PortConfig[] {
  return /\w+=\w+(,\w+=\w+)*/.test(text) && text.includes('=') ? longPort(text) : shortPort(text);
}

function number(which: 'target' | 'published', value: string): number {
  const port = parseUnsigned(value, 10, 16);
  if (typeof port === 'number') return port;
  throw new ValueError(inRelease(BAD_PUBLISH).port(which, value, port.message));
}

function longPort(text: string): PortConfig[] {
  const port: PortConfig = {};
  const refusal = inRelease(BAD_PUBLISH);
  for (const field of csvFields(text)) {
    const mark = field.indexOf('=');
    if (mark < 0) throw new ValueError(refusal.field(field));
    const key = field.slice(0, mark).toLowerCase();
    const value = field.slice(mark + 1).toLowerCase();
    if (key === 'protocol') {
      if (!['tcp', 'udp', 'sctp'].includes(value)) throw new ValueError(refusal.protocol(value));
      port.Protocol = value as PortProtocol;
    } else if (key === 'mode') {
      if (value !== 'host' && value !== 'ingress') throw new ValueError(refusal.mode(value));
      port.PublishMode = value;
    } else if (key === 'target') {
      port.TargetPort = number('target', value);
    } else if (key === 'published') {
      port.PublishedPort = number('published', value);
    } else throw new ValueError(refusal.key(key));
  }
  if (!port.TargetPort) throw new ValueError(refusal.noTarget);
  return [
    ordered({
      ...port,
      PublishMode: port.PublishMode ?? 'ingress',
      Protocol: port.Protocol ?? 'tcp',
    }),
  ];
}

function ordered(port: PortConfig): PortConfig {
  return {
    ...(port.Protocol === undefined ? {} : { Protocol: port.Protocol }),
    ...(port.TargetPort ? { TargetPort: port.TargetPort } : {}),
    ...(port.PublishedPort ? { PublishedPort: port.PublishedPort } : {}),
    ...(port.PublishMode === undefined ? {} : { PublishMode: port.PublishMode }),
  };
}

/** Parses `80` or `80-90` into the first and last port. Returns undefined for invalid input. */
export function portRange(text: string): readonly [number, number] | undefined {
  const match = /^(\d+)(?:-(\d+))?$/.exec(text);
  if (!match) return undefined;
  const first = Number(match[1]);
  const last = match[2] === undefined ? first : Number(match[2]);
  if (first > 65535 || last > 65535 || last < first) return undefined;
  return [first, last];
}

export interface PublishedPort {
  readonly ip: string;
  /** The host port; '' if the engine should choose one. */
  readonly host: string;
  readonly container: number;
  readonly protocol: string;
}

/**
 * Parses `[[IP:]HOST:]CONTAINER[/PROTO]`, where ports may be ranges (nat.ParsePortSpec). Throws ValueError on
 * invalid input.
 */
export function parsePortSpec(spec: string): PublishedPort[] {
  const isNewer = inRelease(NEWER_PORT_PARSER);
  const refuse = (message: string) =>
    new ValueError(
      isNewer
        ? message
            .replace(/^./, (first) => first.toLowerCase())
            .replace('invalid ip ', 'invalid IP ')
        : message,
    );
  const parts = spec.split(':');
  const rest = parts.pop()!;
  const host = parts.pop() ?? '';
  const address = parts.join(':');
  const ip = address.replace(/^\[(.*)\]$/, '$1');
  if (ip === address && ip.includes(':') && !isNewer)
    throw refuse(`Invalid ip address ${ip}: address ${ip}:: too many colons in address`);
  const slash = rest.indexOf('/');
  const protocol = (slash < 0 ? '' : rest.slice(slash + 1)) || 'tcp';
  const container = slash < 0 ? rest : rest.slice(0, slash);
  const lower = protocol.toLowerCase();
  const isKnown = ['tcp', 'udp', 'sctp'].includes(lower);
  if (isNewer && container !== '' && !isKnown) throw refuse(`Invalid proto: ${lower}`);
  if (ip !== '' && (container !== '' || !isNewer) && !isIp(ip))
    throw refuse(`Invalid ip address: ${ip}`);
  if (container === '') throw refuse(`No port specified: ${spec}<empty>`);
  const target = portRange(container);
  if (!target) throw refuse(`Invalid containerPort: ${container}`);
  const published = host === '' ? undefined : portRange(host);
  if (host !== '' && !published) throw refuse(`Invalid hostPort: ${host}`);
  const count = target[1] - target[0];
  if (published && published[1] - published[0] !== count && count !== 0)
    throw refuse(`Invalid ranges specified for container and host Ports: ${container} and ${host}`);
  if (!isKnown) throw refuse(`Invalid proto: ${protocol}`);
  const ports: PublishedPort[] = [];
  for (let i = 0; i <= count; i++) {
    let hostPort = published ? String(published[0] + i) : '';
    // With one container port and a host range, the engine picks a free port from the range.
    if (published && count === 0 && published[1] !== published[0]) hostPort = host;
    ports.push({ ip, host: hostPort, container: target[0] + i, protocol: lower });
  }
  return ports;
}

function shortPort(text: string): PortConfig[] {
  return parsePortSpec(text).map((port) => {
    if (port.ip !== '') throw new ValueError('hostip is not supported');
    return ordered({
      Protocol: port.protocol as PortProtocol,
      TargetPort: port.container,
      ...(port.host === '' ? {} : { PublishedPort: Number(port.host.split('-')[0]) }),
      PublishMode: 'ingress',
    });
  });
}
