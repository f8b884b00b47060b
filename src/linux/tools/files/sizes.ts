/** Human-readable sizes: `1.5K`, `20M`. Models gnulib `human.c` and BusyBox `human_readable.c`. */

/** Formats a size as BusyBox does: with one decimal place for any size of 1 KiB or more. */
export function humanSizeAsh(bytes: number): string {
  if (bytes < 1024) return String(bytes);
  let value = bytes;
  let unit = -1;
  while (value >= 1024 && unit < 5) {
    value /= 1024;
    unit++;
  }
  return `${(Math.round(value * 10) / 10).toFixed(1)}${'KMGTPE'[unit]!}`;
}

/** Formats a size as `ls`, `du` and `df` do: rounded up, with one decimal place for values below ten. */
export function humanSize(bytes: number): string {
  if (bytes < 1024) return String(bytes);
  const units = 'KMGTPE';
  let value = bytes;
  let unit = -1;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit++;
  }
  const tenths = Math.ceil(value * 10) / 10;
  if (tenths < 10) return `${tenths.toFixed(1)}${units[unit]!}`;
  const whole = Math.ceil(value);
  return whole >= 1024 && unit < units.length - 1
    ? `1.0${units[unit + 1]!}`
    : `${whole}${units[unit]!}`;
}

export function busyboxHuman(bytes: number): string {
  if (bytes === 0) return '0';
  let value = bytes / 1024;
  let unit = 0;
  while (value >= 1024 && unit < 4) {
    value /= 1024;
    unit++;
  }
  return `${value.toFixed(1)}${'KMGTP'[unit]!}`;
}
