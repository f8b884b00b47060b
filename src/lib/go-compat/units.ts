/** Human-readable sizes and durations, formatted and parsed as in docker/go-units. */
import { formatSignificant, parseFloat64 } from './numbers.ts';

const DECIMAL = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB', 'ZB', 'YB'];
const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB', 'ZiB', 'YiB'];

function scaled(size: number, base: number, units: readonly string[], precision: number): string {
  let unit = 0;
  while (size >= base && unit < units.length - 1) {
    size /= base;
    unit++;
  }
  return formatSignificant(size, precision) + units[unit]!;
}

/** Formats a size in decimal units, such as `1.984MB`. `precision` is the number of significant digits. */
export function humanSize(bytes: number, precision = 4): string {
  return scaled(bytes, 1000, DECIMAL, precision);
}

/** Formats a size in binary units, such as `23.54GiB`. */
export function bytesSize(bytes: number): string {
  return scaled(bytes, 1024, BINARY, 4);
}

function sizeOf(text: string, base: number): number | undefined {
  const match = /^(\d+(?:\.\d+)*) ?([kKmMgGtTpP])?[iI]?[bB]?$/.exec(text);
  if (!match) return undefined;
  const value = Number(match[1]);
  if (!Number.isFinite(value)) return undefined;
  const power = match[2] === undefined ? 0 : 'kmgtp'.indexOf(match[2].toLowerCase()) + 1;
  let size = value;
  for (let i = 0; i < power; i++) size *= base;
  return Math.trunc(size);
}

/**
 * Parses a size such as `64m`, `1.5GiB` or `1024` to bytes, using binary units. Returns undefined if go-units
 * would report "invalid size".
 */
export function parseRamSize(text: string): number | undefined {
  return sizeOf(text, 1024);
}

/**
 * Parses a memory size as go-units 0.5 does, with different errors for an invalid suffix and an invalid
 * number.
 */
export function readRamSize(text: string): number | { readonly message: string } {
  const invalid = { message: `invalid size: '${text}'` };
  const end = text.search(/[\d. ][^\d. ]*$/);
  if (end < 0) return invalid;
  const given = text.slice(end + 1);
  const size = parseFloat64(text.slice(0, text[end] === ' ' ? end : end + 1));
  if (typeof size !== 'number') return size;
  if (size < 0) return invalid;
  const suffix = given.toLowerCase();
  if (given.length > 3 || !/^(?:b?|[kmgtp](?:i?b)?)$/.test(suffix))
    return { message: `invalid suffix: '${given.length > 3 ? given : suffix}'` };
  const power = 'bkmgtp'.indexOf(suffix[0] ?? 'b');
  return Math.trunc(size * 1024 ** power);
}

/** Formats a number of seconds like go-units' `HumanDuration`, such as "About a minute" or "3 weeks". */
export function humanDuration(seconds: number): string {
  const whole = Math.trunc(seconds);
  if (whole < 1) return 'Less than a second';
  if (whole === 1) return '1 second';
  if (whole < 60) return `${whole} seconds`;
  const minutes = Math.trunc(seconds / 60);
  if (minutes === 1) return 'About a minute';
  if (minutes < 60) return `${minutes} minutes`;
  const hours = Math.trunc(seconds / 3600 + 0.5);
  if (hours === 1) return 'About an hour';
  if (hours < 48) return `${hours} hours`;
  if (hours < 24 * 7 * 2) return `${Math.trunc(hours / 24)} days`;
  if (hours < 24 * 30 * 2) return `${Math.trunc(hours / 24 / 7)} weeks`;
  if (hours < 24 * 365 * 2) return `${Math.trunc(hours / 24 / 30)} months`;
  return `${Math.trunc(Math.trunc(seconds / 3600) / 24 / 365)} years`;
}
