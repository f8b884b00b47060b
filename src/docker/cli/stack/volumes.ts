/** The volumes of a service in a compose file (docker/cli: cli/compose/loader/volume.go, convert/volume.go). */
import { goQuote } from '../../../lib/go-compat/index.ts';
import type { Mount } from '../../../api/index.ts';
import { CliError, notSimulated } from '../errors.ts';
import { shortVolume } from './decode.ts';
import { isDict, type Dict } from './document.ts';
import { absolute } from './load.ts';
import { labelsOf } from './values.ts';
import { MOUNTS_PARTS } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';
import type { ServiceContext } from './service.ts';

const dict = (value: unknown): Dict => (isDict(value) ? value : {});
const text = (value: unknown): string => (typeof value === 'string' ? value : '');
const defined = <T extends object>(fields: T): T => {
  for (const key of Object.keys(fields) as (keyof T)[])
    if (fields[key] === undefined) delete fields[key];
  return fields;
};

export function mountsOf(service: Dict, context: ServiceContext): Mount[] {
  const mounts: Mount[] = [];
  for (const item of Array.isArray(service['volumes']) ? (service['volumes'] as unknown[]) : []) {
    const volume = isDict(item) ? item : shortVolume(String(item));
    if (typeof volume === 'string') throw new CliError(volume);
    mounts.push(mountOf(volume, context));
  }
  return mounts;
}

/** Rejects options that belong to another mount type. */
function refuseForeign(volume: Dict, type: string): void {
  for (const kind of ['tmpfs', 'bind', 'volume'])
    if (kind !== type && volume[kind] !== undefined)
      throw new CliError(`${kind} options are incompatible with type ${type}`);
}

function mountOf(volume: Dict, { compose, namespace, env }: ServiceContext): Mount {
  const type = text(volume['type']) as Mount['Type'];
  const source = text(volume['source']);
  const base: Mount = defined({
    Type: type,
    Source: source === '' ? undefined : source,
    Target: text(volume['target']),
    ReadOnly: volume['read_only'] === true || undefined,
    Consistency: volume['consistency'],
  } as Mount);
  refuseForeign(volume, type);
  if (type === 'bind') {
    base.Source = /^[A-Za-z]:/.test(source)
      ? source
      : absolute(compose.folder, source, env['HOME'] ?? '');
    const propagation = dict(volume['bind'])['propagation'];
    if (propagation !== undefined) base.BindOptions = { Propagation: text(propagation) };
    return base;
  }
  if (type === 'tmpfs') {
    if (source !== '') throw new CliError('invalid tmpfs source, source must be empty');
    const { size } = dict(volume['tmpfs']);
    if (size !== undefined) base.TmpfsOptions = { SizeBytes: Number(size) };
    return base;
  }
  if (text(volume['type']) === 'npipe') {
    if (source === '') throw new CliError('invalid npipe source, source cannot be empty');
    return base;
  }
  const isNewer = inRelease(MOUNTS_PARTS);
  if (isNewer && String(type) === 'cluster') throw notSimulated('cluster mounts in a stack file');
  // The client knows image mounts, but the swarm refuses them.
  if (isNewer && type === 'image') {
    if (source === '') throw new CliError('invalid image source, source cannot be empty');
    return base;
  }
  if (type !== 'volume')
    throw new CliError(
      `volume type must be volume, bind, tmpfs${isNewer ? ', npipe, or cluster' : ' or npipe'}`,
    );
  if (source === '') return base;
  const entry = compose.volumes[source];
  if (!entry) throw new CliError(`undefined volume ${goQuote(source)}`);
  base.Source = namespace.nameOf(source, entry);
  base.VolumeOptions = {};
  if (dict(volume['volume'])['nocopy'] === true) base.VolumeOptions.NoCopy = true;
  const subpath = text(dict(volume['volume'])['subpath']);
  if (isNewer && subpath !== '') base.VolumeOptions.Subpath = subpath;
  if (entry['external']) return base;
  base.VolumeOptions.Labels = namespace.labels(labelsOf(entry['labels']));
  const options = labelsOf(entry['driver_opts']);
  if (entry['driver'] !== undefined || Object.keys(options).length > 0)
    base.VolumeOptions.DriverConfig = defined({
      Name: entry['driver'] as string | undefined,
      Options: Object.keys(options).length > 0 ? options : undefined,
    } as { Name?: string; Options?: Record<string, string> });
  return base;
}
