/** The log options `max-size`, `max-file` and `compress` (moby `daemon/logger/jsonfilelog`, `local`). */
import { isApiError, type ApiError, type Labels } from '../../../api/index.ts';
import { power } from '../../../lib/base/index.ts';
import type { HostConfig } from './host-config.ts';

export interface Rotation {
  /** The size at which the log file is rotated. If undefined, there is a single file with no size limit. */
  readonly maxBytes: number | undefined;
  readonly maxFiles: number;
}

const UNITS = ['', 'k', 'm', 'g', 't', 'p'];

/** Parses a size in decimal units (powers of 1000), like `units.FromHumanSize` in docker/go-units. */
function bytesOf(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)\s?([kmgtp]?)i?b?$/i.exec(text);
  if (!match) return undefined;
  return Math.floor(Number(match[1]) * power(1000, UNITS.indexOf(match[2]!.toLowerCase())));
}

function refuse(reason: string): ApiError {
  return { status: 500, message: `failed to initialize logging driver: ${reason}` };
}

/** Parses the rotation options. The `local` driver's errors name the invalid option. */
export function rotationOf(options: Labels, driver = 'json-file'): Rotation | ApiError {
  const about = (words: string) => (driver === 'local' ? `${words}: ` : '');
  const size = options['max-size'];
  const unlimited = size === undefined || (size === '-1' && driver !== 'local');
  const maxBytes = unlimited ? undefined : bytesOf(size);
  if (!unlimited && maxBytes === undefined)
    return refuse(`${about(`invalid value for max-size: ${size}`)}invalid size: '${size}'`);
  const files = options['max-file'] ?? (driver === 'local' ? '5' : '1');
  if (!/^[+-]?\d+$/.test(files)) {
    const reason = `strconv.Atoi: parsing ${JSON.stringify(files)}: invalid syntax`;
    return refuse(`${about(`invalid value for max-file: ${files}`)}${reason}`);
  }
  if (Number(files) < 1) return refuse('max-file cannot be less than 1');
  const compress = options['compress'] ?? 'false';
  if (!/^(1|t|T|true|TRUE|True|0|f|F|false|FALSE|False)$/.test(compress)) {
    const reason = `strconv.ParseBool: parsing ${JSON.stringify(compress)}: invalid syntax`;
    return refuse(`${about('error reading compress log option')}${reason}`);
  }
  if (/^[1tT]/.test(compress) && driver !== 'local' && (Number(files) < 2 || unlimited))
    return refuse('compress cannot be true when max-file is less than 2 or max-size is not set');
  return { maxBytes, maxFiles: Number(files) };
}

/** The error for invalid log options, which is detected at container start. */
export function logFlaw({ Type, Config }: HostConfig['LogConfig']): ApiError | undefined {
  const rotation = Type === 'json-file' || Type === 'local' ? rotationOf(Config, Type) : undefined;
  return isApiError(rotation) ? rotation : undefined;
}
