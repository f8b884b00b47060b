/**
 * Byte encoding of floating-point numbers. The sign and payload of a NaN depend on the JavaScript engine and
 * the CPU, so every NaN is written as the same quiet NaN.
 */
/* oxlint-disable no-restricted-properties -- these are the replacements */

export function writeFloat32(view: DataView, at: number, x: number, littleEndian = false): void {
  if (Number.isNaN(x)) view.setUint32(at, 0x7fc00000, littleEndian);
  else view.setFloat32(at, x, littleEndian);
}

export function writeFloat64(view: DataView, at: number, x: number, littleEndian = false): void {
  if (Number.isNaN(x)) view.setBigUint64(at, 0x7ff8n << 48n, littleEndian);
  else view.setFloat64(at, x, littleEndian);
}
