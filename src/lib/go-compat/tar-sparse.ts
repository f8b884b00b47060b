/**
 * Sparse files in tar archives, whose holes are not stored: GNU's old format (flag `S`) and its three PAX
 * formats (0.0, 0.1 and 1.0). Models the sparse file handling in Go's `archive/tar/reader.go`.
 */
import { ArchiveError, BLOCK, INVALID, SHORT, decimal, numberOf } from './tar-fields.ts';

export interface SparseFile {
  /** Alternating offset and length of each stored fragment. */
  readonly map: readonly number[];
  readonly stored: Uint8Array;
  readonly size: number;
  readonly name: string | undefined;
}

/** Size limit, because the whole file is held in memory, including its holes. */
const SIZE_MAX = 1 << 28;

/**
 * Size of one entry in an old GNU sparse map: a data fragment's offset and length, as twelve octal bytes each. A
 * byte after the last entry says whether the map continues in an extension block.
 */
const PART_BYTES = 24;

/**
 * Reads the sparse map of a file in the old GNU format. `nextBlock` returns the next extension block; these
 * lie between the header and the file's stored data.
 */
export function oldSparse(
  header: Uint8Array,
  nextBlock: () => Uint8Array,
): Omit<SparseFile, 'stored'> {
  if (String.fromCharCode(...header.subarray(257, 265)) !== 'ustar  \0')
    throw new ArchiveError(INVALID);
  const map: number[] = [];
  let block = header;
  let at = 386;
  let parts = 4;
  for (;;) {
    for (let i = 0; i < parts && block[at + i * PART_BYTES] !== 0; i++) {
      const part = at + i * PART_BYTES;
      map.push(numberOf(block, part, 12), numberOf(block, part + 12, 12));
    }
    if (block[at + parts * PART_BYTES] === 0) break;
    block = nextBlock();
    at = 0;
    parts = 21;
  }
  return { map, size: numberOf(header, 483, 12), name: undefined };
}

/** Parses the sparse file records; returns undefined for a non-sparse file. */
export function paxSparse(
  records: ReadonlyMap<string, string>,
  data: Uint8Array,
): SparseFile | undefined {
  const record = (key: string) => records.get(`GNU.sparse.${key}`) ?? '';
  const version = `${record('major')}.${record('minor')}`;
  const isNewest = version === '1.0';
  if (!isNewest && !['0.0', '0.1'].includes(version) && (version !== '.' || record('map') === ''))
    return undefined;
  const size = decimal(record('size') || record('realsize') || String(data.length));
  const name = record('name') || undefined;
  if (isNewest) return { ...mapInData(data), size, name };
  const map = record('map') === '' ? [] : record('map').split(',').map(decimal);
  if (map.length !== 2 * decimal(record('numblocks') || String(map.length / 2)))
    throw new ArchiveError(INVALID);
  return { map, stored: data, size, name };
}

/** In format 1.0, the data starts with the map: one number per line, padded to a whole block. */
function mapInData(data: Uint8Array): Pick<SparseFile, 'map' | 'stored'> {
  let at = 0;
  const next = () => {
    const end = data.indexOf(10, at);
    if (end < 0) throw new ArchiveError(SHORT);
    const value = decimal(String.fromCharCode(...data.subarray(at, Math.min(end, at + 20))));
    at = end + 1;
    return value;
  };
  const count = next() * 2;
  const map: number[] = [];
  while (map.length < count) map.push(next());
  return { map, stored: data.subarray(Math.ceil(at / BLOCK) * BLOCK) };
}

/** Expands the file, including its holes. */
export function spread({ map, stored, size }: SparseFile): Uint8Array {
  if (size > SIZE_MAX) throw new ArchiveError(`not simulated: a sparse file of ${size} bytes`);
  const whole = new Uint8Array(size);
  let from = 0;
  let end = 0;
  for (let i = 0; i < map.length; i += 2) {
    const offset = map[i]!;
    const length = map[i + 1]!;
    if (offset < end || length < 0 || offset + length > size) throw new ArchiveError(INVALID);
    end = offset + length;
    if (from + length > stored.length)
      throw new ArchiveError('archive/tar: sparse file references non-existent data');
    whole.set(stored.subarray(from, from + length), offset);
    from += length;
  }
  if (from < stored.length)
    throw new ArchiveError('archive/tar: sparse file contains unreferenced data');
  return whole;
}
