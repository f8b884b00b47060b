/**
 * `--mount type=bind,source=/a,target=/b,ro` (docker/cli: opts/mount.go) for both containers and services,
 * parsed into the API's Mount record.
 */
import { wordTable } from '../../../lib/base';
import { type Mount } from '../../../api';
import { joinPath, parseRamSize } from '../../../lib/go-compat';
import { sys, type Sys } from '../../../linux/kernel';
import { BINDS_RELATIVE_PATHS, MOUNTS_PARTS } from '../../../api/versions';
import type { FlagSet } from '../flags';
import { inRelease } from '../release';
import { ValueError } from '../value-error';
import { csvFields } from './words';

export type MountFlag = Mount;

/** The mount that `--use-api-socket` adds. */
export const API_SOCKET = {
  Type: 'bind',
  Source: '/var/run/docker.sock',
  Target: '/var/run/docker.sock',
  BindOptions: {},
} as const;

/** The bind options for each value of `bind-recursive`. */
export const RECURSIVE: Readonly<Record<string, object>> = wordTable({
  enabled: {},
  disabled: { NonRecursive: true },
  writable: { ReadOnlyNonRecursive: true },
  readonly: { ReadOnlyForceRecursive: true },
});

function asBool(text: string, key: string): boolean {
  if (['1', 't', 'T', 'true', 'TRUE', 'True'].includes(text)) return true;
  if (['0', 'f', 'F', 'false', 'FALSE', 'False'].includes(text)) return false;
  throw new ValueError(`invalid value for ${key}: ${text}`);
}

type VolumeOptions = NonNullable<Mount['VolumeOptions']>;

/** Handles a `--mount` option that is given without a value, such as `readonly`. */
function setWord(mount: Mount, volume: () => VolumeOptions, key: string, field: string): void {
  if (key === 'readonly' || key === 'ro') mount.ReadOnly = true;
  else if (key === 'volume-nocopy') volume().NoCopy = true;
  else if (key === 'bind-nonrecursive') (mount.BindOptions ??= {}).NonRecursive = true;
  else throw new ValueError(`invalid field '${field}' must be a key=value pair`);
}

export function parseMount(text: string): Mount {
  const mount: Mount = { Type: 'volume' };
  // Creates the volume options on first use. As in the real client, they include an empty `DriverConfig`.
  const volume = () => (mount.VolumeOptions ??= { Labels: {}, DriverConfig: {} });
  for (const field of csvFields(text)) {
    const mark = field.indexOf('=');
    const key = (mark < 0 ? field : field.slice(0, mark)).toLowerCase();
    const value = field.slice(mark + 1);
    if (mark < 0) {
      setWord(mount, volume, key, field);
      continue;
    }
    switch (key) {
      case 'type':
        mount.Type = value.toLowerCase() as Mount['Type'];
        break;
      case 'source':
      case 'src':
        mount.Source = value;
        break;
      case 'target':
      case 'dst':
      case 'destination':
        mount.Target = value;
        break;
      case 'readonly':
      case 'ro':
        mount.ReadOnly = asBool(value, key);
        break;
      case 'consistency':
        mount.Consistency = value.toLowerCase();
        break;
      case 'bind-propagation':
        (mount.BindOptions ??= {}).Propagation = value.toLowerCase();
        break;
      case 'bind-nonrecursive':
        (mount.BindOptions ??= {}).NonRecursive = asBool(value, key);
        break;
      case 'volume-nocopy':
        volume().NoCopy = asBool(value, 'volume-nocopy');
        break;
      case 'volume-label': {
        const at = value.indexOf('=');
        (volume().Labels ??= {})[at < 0 ? value : value.slice(0, at)] =
          at < 0 ? '' : value.slice(at + 1);
        break;
      }
      case 'volume-driver':
      case 'volume-opt':
        setDriver(mount, key, value);
        break;
      case 'tmpfs-size': {
        const size = parseRamSize(value);
        if (size === undefined) throw new ValueError(`invalid value for ${key}: ${value}`);
        (mount.TmpfsOptions ??= {}).SizeBytes = size;
        break;
      }
      case 'tmpfs-mode':
        if (!/^[0-7]+$/.test(value)) throw new ValueError(`invalid value for ${key}: ${value}`);
        (mount.TmpfsOptions ??= {}).Mode = parseInt(value, 8);
        break;
      default:
        setPart(mount, volume, field, key, value);
    }
  }
  checkMount(mount);
  return ordered(mount);
}

/** Resolves `--mount` sources that begin with a dot against the working directory, regardless of mount type. */
export function* placeMounts(flags: FlagSet): Sys<void> {
  if (!inRelease(BINDS_RELATIVE_PATHS)) return;
  for (const { name } of flags.flags.filter(({ type }) => type === 'mount')) {
    for (const mount of flags.list<Mount>(name)) {
      if (mount.Source?.startsWith('.')) mount.Source = joinPath(yield* sys.getcwd(), mount.Source);
    }
  }
}

/** Sets the subpath (a directory or a file) of a volume or an image. */
function setPart(
  mount: Mount,
  volume: () => VolumeOptions,
  field: string,
  key: string,
  value: string,
): void {
  if (
    !inRelease(MOUNTS_PARTS) ||
    !['volume-subpath', 'image-subpath', 'bind-recursive'].includes(key)
  )
    throw new ValueError(`unexpected key '${key}' in '${field}'`);
  if (key === 'volume-subpath') volume().Subpath = value;
  else if (key === 'image-subpath') mount.ImageOptions = { Subpath: value };
  else if (!RECURSIVE[value])
    throw new ValueError(
      `invalid value for ${key}: ${value} (must be "enabled", "disabled", "writable", or "readonly")`,
    );
  else if (value !== 'enabled') mount.BindOptions = { ...mount.BindOptions, ...RECURSIVE[value] };
}

function setDriver(mount: Mount, key: string, value: string): void {
  const driver = ((mount.VolumeOptions ??= { Labels: {} }).DriverConfig ??= { Options: {} });
  if (key === 'volume-driver') {
    driver.Name = value;
    return;
  }
  const at = value.indexOf('=');
  const option = at < 0 ? value : value.slice(0, at);
  (driver.Options ??= {})[option] = at < 0 ? '' : value.slice(at + 1);
}

function checkMount(mount: Mount): void {
  if ((mount.Type as string) === '') throw new ValueError('type is required');
  if (mount.Target === undefined || mount.Target === '') throw new ValueError('target is required');
  const mixed = (option: string) =>
    new ValueError(`cannot mix '${option}' options with mount type '${mount.Type}'`);
  if (mount.VolumeOptions && mount.Type !== 'volume') throw mixed('volume-*');
  if (mount.ImageOptions && mount.Type !== 'image') throw mixed('image-*');
  if (mount.BindOptions && mount.Type !== 'bind') throw mixed('bind-*');
  if (mount.TmpfsOptions && mount.Type !== 'tmpfs') throw mixed('tmpfs-*');
}

/** Orders the fields as in the Go struct, so that the spec matches the real client's. */
function ordered(mount: Mount): Mount {
  const { Type, Source, Target, ReadOnly, ...rest } = mount;
  if (rest.VolumeOptions) {
    const { NoCopy, Labels, Subpath, DriverConfig: driver } = rest.VolumeOptions;
    const { Name, Options = {} } = driver ?? {};
    rest.VolumeOptions = {
      ...(NoCopy ? { NoCopy } : {}),
      ...(Labels && Object.keys(Labels).length > 0 ? { Labels } : {}),
      ...(Subpath ? { Subpath } : {}),
      ...(driver
        ? {
            DriverConfig: {
              ...(Name ? { Name } : {}),
              ...(Object.keys(Options).length > 0 ? { Options } : {}),
            },
          }
        : {}),
    };
  }
  if (rest.TmpfsOptions) {
    const { SizeBytes, Mode } = rest.TmpfsOptions;
    rest.TmpfsOptions = {
      ...(SizeBytes === undefined ? {} : { SizeBytes }),
      ...(Mode === undefined ? {} : { Mode }),
    };
  }
  return {
    Type,
    ...(Source === undefined ? {} : { Source }),
    ...(Target === undefined ? {} : { Target }),
    ...(ReadOnly ? { ReadOnly } : {}),
    ...rest,
  };
}
