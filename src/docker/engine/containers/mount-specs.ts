/**
 * Parsing of a create request's mounts: binds, `Mounts`, image volumes and tmpfs (moby
 * `volume/mounts/linux_parser.go`, `daemon/volumes_unix.go`). It only returns descriptions and creates
 * nothing.
 */
import { cleanPath } from '../../../lib/go-compat/index.ts';
import { rejection, type ApiError, type Labels, type Mount } from '../../../api/index.ts';
import type { HostConfig } from './host-config.ts';
import { ordinaryPathError } from './ordinary-paths.ts';

export interface MountSpec {
  readonly kind: 'volume' | 'bind' | 'tmpfs' | 'image';
  /** A volume name ('' if anonymous), an absolute host path, or an image. */
  readonly source: string;
  /** The mounted subpath of a volume or an image, if not all of it. */
  readonly subpath: string;
  readonly target: string;
  /** The mount's mode as the API shows it, such as "ro" or "z". */
  readonly mode: string;
  readonly readOnly: boolean;
  readonly noCopy: boolean;
  /** Whether a missing bind source is created (legacy `-v`) or rejected (`--mount`). */
  readonly makeSource: boolean;
  readonly propagation: string;
  readonly labels: Labels | null;
  readonly driver: string;
  readonly driverOptions: Labels | null;
  readonly tmpfsOptions: string;
}

const PROPAGATIONS = ['private', 'rprivate', 'slave', 'rslave', 'shared', 'rshared'];
const PLAIN = {
  subpath: '',
  noCopy: false,
  makeSource: false,
  propagation: '',
  labels: null,
  driver: '',
  driverOptions: null,
  tmpfsOptions: '',
} as const;

/** Parses one entry of `HostConfig.Binds`. */
export function parseBind(text: string): MountSpec | ApiError {
  const parts = text.split(':');
  const invalid: ApiError = { status: 500, message: `invalid volume specification: '${text}'` };
  if (parts.length > 3 || parts[0] === '') return invalid;
  const [first, second, mode = ''] = parts as [string, string?, string?];
  const source = second === undefined ? '' : first;
  const target = second ?? first;
  if (!isMode(mode)) return { status: 500, message: `invalid mode: ${mode}` };
  const kind = source.startsWith('/') ? 'bind' : 'volume';
  const flaw = mountFlaw({
    Type: kind,
    Source: source,
    Target: target,
    ReadOnly: mode.split(',').includes('ro'),
    ...(mode.split(',').some((word) => PROPAGATIONS.includes(word)) ? { BindOptions: {} } : {}),
    ...(mode.split(',').includes('nocopy') ? { VolumeOptions: {} } : {}),
  });
  if (flaw !== undefined) {
    const reason = `invalid mount config for type "${kind}": ${flaw}`;
    const evidence = /^[^/]/.test(target) ? rejection('relative-target', target) : undefined;
    return { status: 500, message: `invalid volume specification: '${text}': ${reason}`, evidence };
  }
  const words = mode.split(',');
  const propagation = words.find((word) => PROPAGATIONS.includes(word));
  return {
    ...PLAIN,
    kind,
    source: kind === 'bind' ? cleanPath(source) : source,
    target: cleanPath(target),
    mode: kind === 'volume' && mode === '' ? 'z' : mode,
    readOnly: words.includes('ro'),
    noCopy: words.includes('nocopy'),
    makeSource: true,
    propagation: kind === 'bind' ? (propagation ?? 'rprivate') : '',
  };
}

function isMode(mode: string): boolean {
  const known = ['', 'ro', 'rw', 'z', 'Z', 'nocopy', 'consistent', 'cached', 'delegated'];
  const words = mode.split(',');
  // A mode may contain at most one option from each of these groups (linux_parser.go: isModeValid).
  const kinds: readonly (readonly string[])[] = [
    ['ro', 'rw'],
    ['z', 'Z'],
    ['nocopy'],
    ['consistent', 'cached', 'delegated'],
    PROPAGATIONS,
  ];
  return (
    words.every((word) => known.includes(word) || PROPAGATIONS.includes(word)) &&
    kinds.every((kind) => words.filter((word) => kind.includes(word)).length <= 1)
  );
}

/** Validates a mount like moby's `validateMountConfigImpl`, but doesn't check that a bind's source exists. */
function mountFlaw(mount: Mount): string | undefined {
  const { Source: source = '', Target: target = '' } = mount;
  const extra = (name: string) => `field ${name} must not be specified`;
  const relative = (path: string) => `invalid mount path: '${path}' mount path must be absolute`;
  if (target === '') return 'field Target must not be empty';
  if (target.startsWith('/') && cleanPath(target) === '/')
    return "invalid specification: destination can't be '/'";
  if (!target.startsWith('/')) return relative(target);
  if (mount.Type === 'bind') {
    const propagation = mount.BindOptions?.Propagation ?? '';
    if (source === '') return 'field Source must not be empty';
    if (propagation !== '' && !PROPAGATIONS.includes(propagation))
      return `invalid propagation mode: ${propagation}`;
    if (mount.VolumeOptions) return extra('VolumeOptions');
    return source.startsWith('/') ? undefined : relative(source);
  }
  if (!['volume', 'tmpfs', 'image'].includes(mount.Type)) return 'mount type unknown';
  if (mount.BindOptions) return extra('BindOptions');
  if (mount.Type !== 'image' && mount.ImageOptions) return extra('ImageOptions');
  const subpath = mount.VolumeOptions?.Subpath ?? mount.ImageOptions?.Subpath ?? '';
  if (mount.Type === 'image') {
    if (mount.VolumeOptions) return extra('VolumeOptions');
    if (source === '') return 'field Source must not be empty';
  }
  if (mount.Type === 'volume' && subpath !== '' && source === '')
    return 'must not set Subpath when using anonymous volumes';
  if (!isLocalPath(subpath)) return 'subpath must be a relative path within the volume';
  if (mount.Type === 'tmpfs') return source === '' ? undefined : extra('Source');
  if (source !== '' || mount.ReadOnly !== true) return undefined;
  return 'must not set ReadOnly mode when using anonymous volumes';
}

/** Like Go's `filepath.IsLocal`, except that an empty path is accepted as no subpath. */
function isLocalPath(path: string): boolean {
  const clean = cleanPath(path);
  return !clean.startsWith('/') && clean !== '..' && !clean.startsWith('../');
}

/**
 * Parses one entry of `HostConfig.Mounts`. The caller checks that a bind's source exists. `knowsParts` is
 * false for Docker releases that support neither volume subpaths nor image mounts. `allowsReadOnly` is true for
 * those in which an anonymous volume can be read-only.
 */
export function parseMount(
  mount: Mount,
  knowsParts = true,
  allowsReadOnly = false,
): MountSpec | ApiError {
  const type = mount.Type ?? '';
  const refuse = (reason: string): ApiError => ({
    status: 400,
    message: `invalid mount config for type "${type}": ${reason}`,
  });
  const target = mount.Target ?? '';
  const source = mount.Source ?? '';
  const flaw = mountFlaw(allowsReadOnly ? { ...mount, ReadOnly: false } : mount);
  if (flaw !== undefined) return refuse(flaw);
  if (type === 'image' && !knowsParts) return refuse('mount type unknown');
  const readOnly = mount.ReadOnly ?? false;
  const base = { ...PLAIN, target: cleanPath(target), readOnly };
  if (type === 'tmpfs') {
    const { SizeBytes: size, Mode: bits, Options: more } = mount.TmpfsOptions ?? {};
    const options = [
      ...(size === undefined ? [] : [`size=${size}`]),
      ...(bits === undefined ? [] : [`mode=${bits.toString(8)}`]),
      ...(more ?? []).map((option) => option.join('=')),
    ];
    return { ...base, kind: 'tmpfs', source: '', mode: '', tmpfsOptions: options.join(',') };
  }
  if (type === 'volume') {
    const { VolumeOptions: options } = mount;
    return {
      ...base,
      kind: 'volume',
      source,
      mode: 'z',
      subpath: (knowsParts && options?.Subpath) || '',
      noCopy: options?.NoCopy ?? false,
      labels: options?.Labels ?? null,
      driver: options?.DriverConfig?.Name ?? '',
      driverOptions: options?.DriverConfig?.Options ?? null,
    };
  }
  if (type === 'image') {
    const { Subpath: subpath = '' } = mount.ImageOptions ?? {};
    return { ...base, kind: 'image', source, mode: '', subpath, propagation: 'rprivate' };
  }
  const propagation = mount.BindOptions?.Propagation ?? '';
  return {
    ...base,
    kind: 'bind',
    source: cleanPath(source),
    mode: '',
    makeSource: mount.BindOptions?.CreateMountpoint ?? false,
    propagation: propagation === '' ? 'rprivate' : propagation,
  };
}

/** The error for a bind whose source does not exist (`--mount`). */
export function missingSource(path: string): ApiError {
  const gap = ordinaryPathError(path);
  if (gap) return gap;
  const reason = `bind source path does not exist: ${path}`;
  return {
    status: 400,
    message: `invalid mount config for type "bind": ${reason}`,
    evidence: rejection('no-bind-source', path),
  };
}

/** An anonymous volume requested by the image or `Config.Volumes`. Its path may be relative to the root. */
export function anonymousVolume(target: string): MountSpec {
  return {
    ...PLAIN,
    kind: 'volume',
    source: '',
    target: cleanPath(target),
    mode: '',
    readOnly: false,
  };
}

/** `--volume-driver` applies to all volumes except those from `--mount`. */
export function withDriver(
  spec: MountSpec,
  { VolumeDriver: driver = '' }: Partial<HostConfig>,
): MountSpec {
  return spec.kind === 'volume' ? { ...spec, driver } : spec;
}
