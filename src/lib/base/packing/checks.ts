/** CRC-32, CRC-64 and Adler-32 as gzip, xz and zlib compute them. */

export function adler32(bytes: Uint8Array, previous = 1): number {
  let low = previous & 0xffff;
  let high = previous >>> 16;
  for (let i = 0; i < bytes.length; i++) {
    low = (low + bytes[i]!) % 65521;
    high = (high + low) % 65521;
  }
  return high * 65536 + low;
}

const TABLE_32 = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0xedb88320 : value >>> 1;
  return value;
});

export function crc32(bytes: Uint8Array, previous = 0): number {
  let crc = ~previous;
  for (let i = 0; i < bytes.length; i++) crc = (crc >>> 8) ^ TABLE_32[(crc ^ bytes[i]!) & 0xff]!;
  return ~crc >>> 0;
}

/** The CRC-64 lookup table, with each entry split into its low and high 32 bits. */
const TABLE_64 = Array.from({ length: 256 }, (_, byte) => {
  let low = byte;
  let high = 0;
  for (let bit = 0; bit < 8; bit++) {
    const odd = low & 1;
    low = (low >>> 1) | (high << 31);
    high >>>= 1;
    if (odd) [low, high] = [low ^ 0xd7870f42, high ^ 0xc96c5795];
  }
  return [low, high] as const;
});
const LOW = Int32Array.from(TABLE_64, ([low]) => low);
const HIGH = Int32Array.from(TABLE_64, ([, high]) => high);

/** Returns the CRC as eight little-endian bytes. */
export function crc64(bytes: Uint8Array, previous: Uint8Array = new Uint8Array(8)): Uint8Array {
  const before = new DataView(previous.buffer, previous.byteOffset);
  let low = ~before.getInt32(0, true);
  let high = ~before.getInt32(4, true);
  for (const byte of bytes) {
    const entry = (low ^ byte) & 0xff;
    low = ((low >>> 8) | (high << 24)) ^ LOW[entry]!;
    high = (high >>> 8) ^ HIGH[entry]!;
  }
  const out = new DataView(new ArrayBuffer(8));
  out.setInt32(0, ~low, true);
  out.setInt32(4, ~high, true);
  return new Uint8Array(out.buffer);
}
