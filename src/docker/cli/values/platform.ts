/** `--platform` values (containerd's platforms.Parse). */
import { SENDS_PLATFORMS } from '../../../api/versions/index.ts';
import { wordTable } from '../../../lib/base/index.ts';
import { goQuote } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import type { FlagSet } from '../flags.ts';
import { inRelease } from '../release.ts';

const SYSTEMS =
  /^(aix|android|darwin|dragonfly|freebsd|hurd|illumos|js|linux|nacl|netbsd|openbsd|plan9|solaris|windows|zos)$/;
const MACHINES =
  /^(386|i386|amd64|x86_64|x86-64|amd64p32|arm|armhf|armel|armbe|arm64|aarch64|arm64be|ppc|ppc64|ppc64le|loong64|mips\w*|riscv|riscv64|s390|s390x|sparc|sparc64|wasm)$/;

/**
 * Validates a `--platform` value. A single word must be an OS or an architecture; anything with slashes is
 * accepted.
 */
function isPlatform(text: string): boolean {
  const word = text.toLowerCase();
  return word.includes('/') || SYSTEMS.test(word) || MACHINES.test(word) || word === 'macos';
}

export function platformError(text: string): string | undefined {
  const isLong = text.split('/').length > 3;
  if (!isLong && isPlatform(text)) return undefined;
  const flaw = isLong
    ? 'cannot parse platform specifier'
    : 'unknown operating system or architecture';
  return `${goQuote(text)}: ${flaw}: invalid argument`;
}

const OS = /^([A-Za-z0-9_-]+)(?:\(([A-Za-z0-9_.%-]*)((?:\+[A-Za-z0-9_.%-]+)*)\))?$/;
const COMPONENT = /^[A-Za-z0-9_.-]+$/;

function componentError(text: string): string | undefined {
  const parts = text.split('/');
  const at = parts.findIndex((part, i) => !(i === 0 ? OS : COMPONENT).test(part));
  if (at < 0) return undefined;
  const [what, kind, rule] =
    at === 0 ? ['OS component', 'OSAndVersion', OS] : ['component', 'platform', COMPONENT];
  return (
    `${goQuote(parts[at]!)} is an invalid ${what} of ${goQuote(text)}: ` +
    `${kind} specifier component must match ${goQuote(rule.source)}: invalid argument`
  );
}

const ALIASES: Readonly<Record<string, string>> = wordTable({
  i386: '386',
  x86_64: 'amd64',
  'x86-64': 'amd64',
  aarch64: 'arm64',
  armhf: 'arm/v7',
  armel: 'arm/v6',
});

function encoded(text: string): string {
  const parts = text
    .toLowerCase()
    .split('/')
    .flatMap((part) => (ALIASES[part] ?? part).split('/'));
  if (!text.includes('/') && MACHINES.test(parts[0]!)) parts.unshift('linux');
  const [os, architecture = 'amd64', variant] = parts;
  return JSON.stringify({ architecture, os, variant });
}

/** Validates the `--platform` flag, and returns its values. `opening` is the start of the error message. */
export function checkPlatform(flags: FlagSet, opening = ''): readonly string[] {
  if (!inRelease(SENDS_PLATFORMS)) return [];
  const isList = flags.flags.some(({ name, type }) => name === 'platform' && type === 'strings');
  const given = isList ? flags.words('platform') : [flags.text('platform')].filter(Boolean);
  const error = given.map((text) => componentError(text) ?? platformError(text)).find(Boolean);
  if (error) throw new CliError(opening + error);
  return given;
}

/** The values of the `--platform` flag as JSON, which is how the image endpoints take them. */
export const platformQuery = (flags: FlagSet, opening = ''): readonly string[] => [
  ...new Set(checkPlatform(flags, opening).map(encoded)),
];
