/**
 * Values such as `/dev/sda:1mb` for the block device flags (docker/cli: opts/throttledevice.go,
 * weightdevice.go).
 */
import { parseRamSize } from '../../../lib/go-compat/index.ts';
import { ValueError } from '../value-error.ts';

function parts(text: string): readonly [path: string, value: string] {
  const mark = text.indexOf(':');
  if (mark < 0) throw new ValueError(`bad format: ${text}`);
  const path = text.slice(0, mark);
  if (!path.startsWith('/dev/')) throw new ValueError(`bad format for device path: ${text}`);
  return [path, text.slice(mark + 1)];
}

/** Parses `DEVICE:RATE`, where the rate is in bytes per second with an optional unit. */
export function parseDeviceBytes(text: string) {
  const [Path, value] = parts(text);
  const Rate = parseRamSize(value);
  if (Rate !== undefined && Rate >= 0) return { Path, Rate };
  const unit = 'Unit is optional and can be kb, mb, or gb';
  throw new ValueError(
    `invalid rate for device: ${text}. The correct format is <device-path>:<number>[<unit>]. ` +
      `Number must be a positive integer. ${unit}`,
  );
}

/** Parses a device's I/O limit in operations per second: `<device-path>:<number>`. */
export function parseDeviceOperations(text: string) {
  const [Path, value] = parts(text);
  if (/^\d+$/.test(value)) return { Path, Rate: Number(value) };
  throw new ValueError(
    `invalid rate for device: ${text}. The correct format is <device-path>:<number>. ` +
      'Number must be a positive integer',
  );
}

export function parseDeviceWeight(text: string) {
  const [Path, value] = parts(text);
  const Weight = /^\d+$/.test(value) ? Number(value) : NaN;
  if (Weight === 0 || (Weight >= 10 && Weight <= 1000)) return { Path, Weight };
  throw new ValueError(`invalid weight for device: ${text}`);
}
