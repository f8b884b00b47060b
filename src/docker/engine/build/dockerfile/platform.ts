/** Platform validation and its error messages (containerd `platforms.Parse`). */

const SYSTEMS = ['linux', 'windows', 'darwin', 'freebsd'];
const MACHINES = [
  'amd64',
  'arm64',
  'arm',
  '386',
  'ppc64le',
  's390x',
  'riscv64',
  'mips64le',
  'mips64',
];
const ALIASES = ['x86_64', 'x86-64', 'aarch64', 'armhf', 'armel', 'i386', 'macos'];
const KNOWN: readonly string[] = [...SYSTEMS, ...MACHINES, ...ALIASES];

/** The error message for an invalid platform; undefined for a valid one. */
export function refusePlatform(platform: string): string | undefined {
  const quoted = JSON.stringify(platform);
  const parts = platform.split('/');
  if (parts.length > 3) return `${quoted}: cannot parse platform specifier: invalid argument`;
  const wrong = parts.find((part) => !/^[A-Za-z0-9_-]+$/.test(part));
  if (wrong !== undefined) {
    const rule = 'platform specifier component must match "^[A-Za-z0-9_-]+$"';
    const which = JSON.stringify(wrong);
    return `${which} is an invalid component of ${quoted}: ${rule}: invalid argument`;
  }
  if (parts.length > 1 || KNOWN.includes(platform.toLowerCase())) return undefined;
  return `${quoted}: unknown operating system or architecture: invalid argument`;
}

const MACHINE_NAMES: ReadonlyMap<string, string> = new Map([
  ['x86_64', 'amd64'],
  ['x86-64', 'amd64'],
  ['aarch64', 'arm64'],
  ['i386', '386'],
]);

/** Fills in a platform's missing parts from the host's, like containerd's `platforms.Normalize`. */
export function normalised(platform: string): string {
  const [first = '', second, ...rest] = platform.toLowerCase().split('/');
  if (second !== undefined) return [first, MACHINE_NAMES.get(second) ?? second, ...rest].join('/');
  return SYSTEMS.includes(first) ? `${first}/amd64` : `linux/${MACHINE_NAMES.get(first) ?? first}`;
}

/** The operating system that a platform names. */
export function systemOf(platform: string): string {
  return platform === '' ? 'linux' : normalised(platform).split('/')[0]!;
}

/** The reason a local image does not match a platform (moby `images.GetImage`). */
export function platformMismatch(
  name: string,
  image: { readonly os: string; readonly architecture: string },
  platform: string,
): string | undefined {
  const actual = `${image.os}/${image.architecture}`;
  if (platform === '' || `${normalised(platform)}/`.startsWith(`${actual}/`)) return undefined;
  const wanted = `wanted ${normalised(platform)}, actual: ${actual}`;
  return `image with reference ${name} was found but does not match the specified platform: ${wanted}`;
}
