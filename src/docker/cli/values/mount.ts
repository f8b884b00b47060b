/**
 * `--mount type=bind,source=/a,target=/b,ro` (docker/cli: opts/mount.go) for both containers and services,
 * parsed into the API's Mount record.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { type Mount } from '../../../api/index.ts';
import { joinPath, parseRamSize, goQuote } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import {
  BINDS_RELATIVE_PATHS,
  MOUNTS_PARTS,
  HAS_STRICT_MOUNTS,
} from '../../../api/versions/index.ts';
import type { FlagSet } from '../flags.ts';
import { inRelease } from '../release.ts';
import { ValueError } from '../value-error.ts';
import { csvFields } from './words.ts';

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

const SWITCHES = ['readonly', 'ro', 'volume-nocopy', 'bind-create-src'];

/** Applies Docker 29's rules to one option. Returns it with a value if it is a switch that had none. */
function strictField(field: string): string {
  const [, typed = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(field)!;
  const spaces = 'should not have whitespace';
  if (typed !== typed.trim())
    throw new ValueError(`invalid option '${typed.trim()}' in '${field}': option ${spaces}`);
  if (value?.trim() === '') throw new ValueError(`invalid value for '${typed}': value is empty`);
  if (value !== value?.trim())
    throw new ValueError(`invalid value for '${typed}' in '${field}': value ${spaces}`);
  const key = typed.toLowerCase();
  if (key === 'bind-nonrecursive')
    throw new ValueError('bind-nonrecursive is deprecated, use bind-recursive=disabled instead');
  if (!SWITCHES.includes(key)) return field;
  if (value === undefined) return `${key}=true`;
  if (/^(true|1|false|0)$/.test(value)) return field;
  throw new ValueError(
    `invalid value for '${key}': invalid boolean value (${goQuote(value)}): ` +
      'must be one of "true", "1", "false", or "0" (default "true")',
  );
}

function* fieldsOf(text: string): Generator<string> {
  if (!inRelease(HAS_STRICT_MOUNTS)) return yield* csvFields(text);
  if (text.trim() === '') throw new ValueError('value is empty');
  for (const field of csvFields(text.trim())) yield strictField(field);
}

export function parseMount(text: string): Mount {
  const mount: Mount = { Type: 'volume' };
  // Creates the volume options on first use. Older clients include an empty `DriverConfig`.
  const driver = inRelease(HAS_STRICT_MOUNTS) ? {} : { DriverConfig: {} };
  const volume = () => (mount.VolumeOptions ??= { Labels: {}, ...driver });
  for (const field of fieldsOf(text)) {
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

/** Sets an option that Docker 20.10 doesn't have. */
function setPart(
  mount: Mount,
  volume: () => VolumeOptions,
  field: string,
  key: string,
  value: string,
): void {
  const isStrict = inRelease(HAS_STRICT_MOUNTS);
  if (isStrict && key === 'bind-create-src') {
    mount.BindOptions = {
      ...mount.BindOptions,
      ...(asBool(value, key) && { CreateMountpoint: true }),
    };
    return;
  }
  if (
    !inRelease(MOUNTS_PARTS) ||
    !['volume-subpath', 'image-subpath', 'bind-recursive'].includes(key)
  )
    throw new ValueError(
      `${isStrict ? 'unknown option' : 'unexpected key'} '${key}' in '${field}'`,
    );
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
  const isStrict = inRelease(HAS_STRICT_MOUNTS);
  if (!mount.Target && !isStrict) throw new ValueError('target is required');
  const mixed = (option: string) =>
    new ValueError(`cannot mix '${option}' options with mount type '${mount.Type}'`);
  if (mount.VolumeOptions && mount.Type !== 'volume') throw mixed('volume-*');
  if (mount.ImageOptions && mount.Type !== 'image') throw mixed('image-*');
  if (mount.BindOptions && mount.Type !== 'bind') throw mixed('bind-*');
  if (mount.TmpfsOptions && mount.Type !== 'tmpfs') throw mixed('tmpfs-*');
  if (isStrict) checkRecursion(mount);
}

function checkRecursion({ ReadOnly, BindOptions: bind = {} }: Mount): void {
  const needs = (mode: string, option: string) =>
    new ValueError(
      `option 'bind-recursive=${mode}' requires '${option}' to be specified in conjunction`,
    );
  if (bind.ReadOnlyNonRecursive && !ReadOnly) throw needs('writable', 'readonly');
  if (!bind.ReadOnlyForceRecursive) return;
  if (!ReadOnly) throw needs('readonly', 'readonly');
  if (bind.Propagation !== 'rprivate') throw needs('readonly', 'bind-propagation=rprivate');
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
