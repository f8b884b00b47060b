/** Native halves of struct, zlib and gzip: floats as bytes, and compression. */
import { deflateSync, gunzipSync, gzipSync, inflateSync, unzlibSync, zlibSync } from 'fflate';
import { bunzip2, bzip2, unxz, writeFloat32, writeFloat64, xz } from '../../../lib/base';
import { natives } from '../builtins';
import { bytesOf, raised } from '../classes';
import { NATIVE_MODULES } from '../importing';
import { float, type Native, type PyFloat, type Value } from '../values';

/** A float of 16 bits: there is no view for them. */
function halfFrom(bits: number): number {
  const sign = bits & 0x8000 ? -1 : 1;
  const exponent = (bits >> 10) & 31;
  const part = bits & 1023;
  if (exponent === 31) return part === 0 ? sign * Infinity : NaN;
  return exponent === 0 ? sign * part * 2 ** -24 : sign * (1 + part / 1024) * 2 ** (exponent - 15);
}
function halfOf(x: number): number {
  const sign = x < 0 || Object.is(x, -0) ? 0x8000 : 0;
  const size = Math.abs(x);
  if (Number.isNaN(x)) return 0x7e00;
  if (size === 0 || !Number.isFinite(size)) return sign | (size === 0 ? 0 : 0x7c00);
  let exponent = 0;
  while (size / 2 ** exponent >= 2) exponent++;
  while (size / 2 ** exponent < 1 && exponent > -14) exponent--;
  const scaled = (size / 2 ** exponent) * 1024;
  const whole = Math.floor(scaled);
  const rest = scaled - whole;
  const near = rest > 0.5 || (rest === 0.5 && whole % 2 === 1) ? whole + 1 : whole;
  if (exponent > 15) throw raised('OverflowError', 'float too large to pack with e format');
  return sign | (near >= 1024 ? ((exponent + 14) << 10) + near : near);
}

NATIVE_MODULES.set(
  '_floats',
  () =>
    new Map<string, Value>(
      natives({
        pack: (_vm, [value, size]) => {
          const x = (value as PyFloat).value;
          const bytes = new Uint8Array(size as number);
          const view = new DataView(bytes.buffer);
          if (size === 8) writeFloat64(view, 0, x);
          else if (size === 4) {
            writeFloat32(view, 0, x);
            if (Number.isFinite(x) && !Number.isFinite(view.getFloat32(0)))
              throw raised('OverflowError', 'float too large to pack with f format');
          } else view.setUint16(0, halfOf(x));
          return bytes;
        },
        unpack: (_vm, [data]) => {
          const bytes = Uint8Array.from(bytesOf(data!)!);
          const view = new DataView(bytes.buffer);
          if (bytes.length === 8) return float(view.getFloat64(0));
          return float(bytes.length === 4 ? view.getFloat32(0) : halfFrom(view.getUint16(0)));
        },
      }),
    ),
);

/** None where the data is damaged. */
const tried =
  (make: (data: Uint8Array) => Uint8Array): Native =>
  (_vm, [data]) => {
    try {
      return make(bytesOf(data!)!);
    } catch {
      return null;
    }
  };
const LEVELS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] as const;
const levelOf = (v: Value | undefined) => LEVELS[typeof v === 'number' && v >= 0 ? v : 6]!;

NATIVE_MODULES.set(
  '_deflate',
  () =>
    new Map<string, Value>(
      natives({
        zlib: (_vm, [data, level]) => zlibSync(bytesOf(data!)!, { level: levelOf(level) }),
        raw: (_vm, [data, level]) => deflateSync(bytesOf(data!)!, { level: levelOf(level) }),
        gzip: (_vm, [data, level, time]) =>
          gzipSync(bytesOf(data!)!, { level: levelOf(level), mtime: (time as number) * 1000 }),
        unzlib: tried((data) => unzlibSync(data)),
        unraw: tried((data) => inflateSync(data)),
        ungzip: tried((data) => gunzipSync(data)),
        bzip2: (_vm, [data, level]) => bzip2(bytesOf(data!)!, level as number),
        unbzip2: tried((data) => bunzip2(data)),
        xz: (_vm, [data]) => xz(bytesOf(data!)!),
        unxz: tried((data) => unxz(data)),
      }),
    ),
);
