/** English month and day names, as used by the C library, browsers and mail headers. */
export const MONTHS: readonly string[] =
  'January February March April May June July August September October November December'.split(
    ' ',
  );
export const DAYS: readonly string[] =
  'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

/** Three-letter month names: Jan, Feb, ... */
export const MONTH_NAMES: readonly string[] = MONTHS.map((name) => name.slice(0, 3));
/** Abbreviated weekday names: Sun, Mon, ... */
export const DAY_NAMES: readonly string[] = DAYS.map((name) => name.slice(0, 3));
