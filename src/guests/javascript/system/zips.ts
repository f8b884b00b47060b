/** Compression for Node's `zlib`. Its bytes differ from those of the real one, which packs a little tighter. */
import { Gunzip, Inflate, Unzlib, deflateSync, gzipSync, zlibSync } from 'fflate';
import { concatBytes } from '../../../lib/base';
import { newBytes, toBytes } from '../builtins/bytes';
import { Fault, NotSimulated } from '../fault';
import { natives } from '../realm';

/** Bytes of work that one byte is, as the machine counts them. */
const COST = 1 / 20;
/** More than this is no data of a learner's program. */
const BYTES_MAX = 64 << 20;
const PIECE = 1 << 16;

const PACK = {
  gzip: (bytes: Uint8Array) => gzipSync(bytes, { mtime: 0 }),
  deflate: (bytes: Uint8Array) => zlibSync(bytes),
  raw: (bytes: Uint8Array) => deflateSync(bytes),
};
const OPEN = { gzip: Gunzip, deflate: Unzlib, raw: Inflate };
type Kind = keyof typeof PACK;

/** In pieces, so that a bomb is noticed before it has gone off. */
function unpacked(kind: Kind, bytes: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  let size = 0;
  let isWhole = false;
  const stream = new OPEN[kind]((part, isLast) => {
    size += part.length;
    if (size > BYTES_MAX) throw new NotSimulated('zlib with more than 64 MiB');
    parts.push(part);
    isWhole ||= isLast;
  });
  for (let at = 0; at < bytes.length; at += PIECE)
    stream.push(bytes.subarray(at, at + PIECE), at + PIECE >= bytes.length);
  if (!isWhole) throw new Error('unexpected EOF');
  return concatBytes(parts);
}

function open(kind: Kind, bytes: Uint8Array): Uint8Array {
  const isHead =
    kind === 'gzip'
      ? bytes[0] === 0x1f && bytes[1] === 0x8b
      : kind === 'raw' || (bytes[0]! & 15) === 8;
  const refuse = (message: string, code: string) => {
    throw new Fault('Error', message, undefined, { errno: code === 'Z_BUF_ERROR' ? -5 : -3, code });
  };
  if (!isHead) refuse('incorrect header check', 'Z_DATA_ERROR');
  if (bytes.length < (kind === 'gzip' ? 18 : 2)) refuse('unexpected end of file', 'Z_BUF_ERROR');
  try {
    return unpacked(kind, bytes);
  } catch (error) {
    if (error instanceof NotSimulated) throw error;
    const isShort = error instanceof Error && /EOF/i.test(error.message);
    return refuse(
      isShort ? 'unexpected end of file' : 'invalid stored block lengths',
      isShort ? 'Z_BUF_ERROR' : 'Z_DATA_ERROR',
    );
  }
}

export const ZIPS = natives({
  pack: (vm, _self, [kind, bytes]) => {
    const from = toBytes(bytes);
    vm.pace.count(from.length * COST);
    return newBytes(vm, PACK[kind as Kind](from));
  },
  unpack: (vm, _self, [kind, bytes]) => {
    const made = open(kind as Kind, toBytes(bytes));
    vm.pace.count(made.length * COST);
    return newBytes(vm, made);
  },
});
