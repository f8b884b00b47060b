/**
 * Decoding errors for values that pass the schema but that the loader cannot read (docker/cli:
 * cli/compose/loader, its transformers under mapstructure). They are found before anything is created, and
 * all of a service's errors are reported together.
 */
import { parseRamSize } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import { ValueError } from '../value-error.ts';
import { parsePortSpec } from '../values/port.ts';
import { splitCommand } from '../values/words.ts';
import { isDict, type Dict } from './document.ts';

const dict = (value: unknown): Dict => (isDict(value) ? value : {});
const items = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** The service's settings that must be unsigned integers, each with its path in the Go struct. */
function counts(service: Dict): readonly (readonly [string, unknown])[] {
  const deploy = dict(service['deploy']);
  const update = dict(deploy['update_config']);
  const rollback = dict(deploy['rollback_config']);
  return [
    ['Deploy.Replicas', deploy['replicas']],
    ['Deploy.update_config.Parallelism', update['parallelism']],
    ['Deploy.rollback_config.Parallelism', rollback['parallelism']],
    ['Deploy.restart_policy.max_attempts', dict(deploy['restart_policy'])['max_attempts']],
    ['Deploy.Placement.max_replicas_per_node', dict(deploy['placement'])['max_replicas_per_node']],
    ['HealthCheck.Retries', dict(service['healthcheck'])['retries']],
  ];
}

function* problems(service: Dict): Iterable<string> {
  for (const [name, key] of [
    ['Command', 'command'],
    ['Entrypoint', 'entrypoint'],
  ] as const) {
    const value = service[key];
    const words = typeof value === 'string' ? splitCommand(value) : [];
    if (typeof words === 'string') yield `error decoding '${name}': ${words}`;
  }
  const port = portError(items(service['ports']));
  if (port !== '') yield `error decoding 'Ports': ${port}`;
  for (const [i, volume] of items(service['volumes']).entries()) {
    const read = typeof volume === 'string' ? shortVolume(volume) : {};
    if (typeof read === 'string') yield `error decoding 'Volumes[${i}]': ${read}`;
  }
  const resources = dict(dict(service['deploy'])['resources']);
  for (const [name, key] of [
    ['Limits', 'limits'],
    ['Reservations', 'reservations'],
  ] as const) {
    const { memory } = dict(resources[key]);
    if (typeof memory === 'string' && parseRamSize(memory) === undefined)
      yield `error decoding 'Deploy.Resources.${name}.memory': invalid size: '${memory}'`;
  }
  for (const [name, value] of counts(service))
    if (typeof value === 'number' && value < 0)
      yield `cannot parse '${name}', ${value} overflows uint`;
}

function portError(ports: readonly unknown[]): string {
  for (const port of ports) {
    if (isDict(port)) continue;
    if (typeof port === 'number' && !Number.isInteger(port)) return 'invalid type float64 for port';
    try {
      parsePortSpec(String(port));
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      return error.message;
    }
  }
  return '';
}

/**
 * Returns a warning for each host IP address in a service's published ports, since stacks ignore those
 * addresses.
 */
export function ignoredAddresses(definitions: readonly Dict[]): string[] {
  return definitions
    .flatMap((service) => items(service['ports']))
    .flatMap((port) => {
      if (isDict(port)) return [];
      return parsePortSpec(String(port))
        .filter(({ ip }) => ip !== '')
        .map(({ ip, host, container, protocol }) => {
          const given = `${ip}:${host}:${container}/${protocol}`;
          return `ignoring IP-address (${given}) service will listen on '0.0.0.0'`;
        });
    });
}

/** Converts an item of `ports` to the long syntax. A range gives several ports. */
export function longPorts(item: unknown): Dict[] {
  if (isDict(item)) return [item];
  return parsePortSpec(String(item)).map(({ host, container, protocol }) => ({
    mode: 'ingress',
    target: container,
    ...(host !== '' && { published: Number(host.split('-')[0]) }),
    protocol,
  }));
}

export function checkService(service: Dict): void {
  const found = [...problems(service)].sort();
  if (found.length > 0)
    throw new CliError(
      `${found.length} error(s) decoding:\n\n${found.map((text) => `* ${text}`).join('\n')}`,
    );
  for (const volume of items(service['volumes']))
    if (isDict(volume) && volume['type'] === 'bind' && !volume['source'])
      throw new CliError('invalid mount config for type "bind": field Source must not be empty');
}

/** Converts `SOURCE:TARGET:OPTIONS` to the long syntax, or returns an error message. */
export function shortVolume(spec: string): Dict | string {
  if (spec === '') return 'invalid empty volume spec';
  if (spec.length < 3) return { type: 'volume', target: spec };
  // A single letter before a colon is a Windows drive.
  const parts = spec.replace(/(^|:)([A-Za-z]):/g, '$1$2\0').split(':');
  const [first = '', second, options, ...more] = parts.map((part) => part.replaceAll('\0', ':'));
  if (parts.includes('')) return `invalid spec: ${spec}: empty section between colons`;
  if (more.length > 0) return `invalid spec: ${spec}: too many colons`;
  if (second === undefined) return { type: 'volume', target: first };
  const isPath = /^([./~]|\\\\|[A-Za-z]:)/.test(first);
  const volume: Dict = { type: isPath ? 'bind' : 'volume', source: first, target: second };
  for (const option of (options ?? '').split(',')) {
    if (option === 'ro') volume['read_only'] = true;
    else if (option === 'nocopy') volume['volume'] = { nocopy: true };
    else if (/^r?(shared|slave|private)$/.test(option)) volume['bind'] = { propagation: option };
  }
  return volume;
}
