/** Native halves of struct, zlib, gzip, bz2 and lzma: floats as bytes, and compression. */
import {
  adler32,
  crc32,
  Inflater,
  PackingError,
  writeFloat32,
  writeFloat64,
} from '../../../lib/base/index.ts';
import { Compression, Decompression, type Format } from '../../interpreter/packing-streams.ts';
import { natives } from '../builtins.ts';
import { builtInType, bytesOf, raised, typeError, typeOf } from '../classes.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { float, PyObject, PyTuple, type PyFloat, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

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

const STREAM = builtInType('_PackingStream');

class Handle<Stream> extends PyObject {
  readonly stream: Stream;

  constructor(stream: Stream) {
    super(STREAM);
    this.stream = stream;
  }
}
const compression = (v: Value | undefined) => (v as Handle<Compression>).stream;
const decompression = (v: Value | undefined) => (v as Handle<Decompression>).stream;

function dataOf(v: Value | undefined): Uint8Array {
  const bytes = bytesOf(v!);
  if (bytes) return bytes;
  throw typeError(`a bytes-like object is required, not '${typeOf(v!).name}'`);
}

function counted(vm: Vm, bytes: Uint8Array | null): Value {
  vm.pace.allocate(bytes?.length ?? 0);
  return bytes;
}

NATIVE_MODULES.set(
  '_deflate',
  () =>
    new Map<string, Value>(
      natives({
        crc32: (_vm, [data, previous]) => crc32(dataOf(data), Number(previous)),
        adler32: (_vm, [data, previous]) => adler32(dataOf(data), Number(previous)),
        packer: (_vm, args) =>
          new Handle(new Compression(...(args as ConstructorParameters<typeof Compression>))),
        pack: (vm, [self, data, flush]) =>
          counted(vm, compression(self).write(vm.pace, dataOf(data), flush as number)),
        unpacker: (_vm, [format]) => new Handle(new Decompression(format as Format)),
        add: (_vm, [self, data]) => (decompression(self).unpacker.add(dataOf(data)), null),
        rest: (_vm, [self]) => decompression(self).unpacker.input,
        /** For damaged data, returns the kind of damage, a message, the input there, and the checksum so far. */
        next: (vm, [self]) => {
          try {
            return counted(vm, decompression(self).next(vm.pace));
          } catch (error) {
            if (!(error instanceof PackingError)) throw error;
            const { unpacker } = decompression(self);
            const checksum = unpacker instanceof Inflater ? unpacker.trailer?.checksum : 0;
            return new PyTuple([error.kind, error.message, unpacker.input, checksum ?? 0]);
          }
        },
      }),
    ),
);
