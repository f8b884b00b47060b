/** Sizes of the most used Alpine packages and their dependencies. */

/**
 * Rows of table.ts, from Alpine 3.18.5's APKINDEX files for x86_64 (copies are in NeeasTooID/UbuntuPROOT on
 * GitHub). Python packages include their `-pyc` packages, and Python 2's names point to Python 3.
 */
export { default as ALPINE_ROWS } from './apk.json' with { type: 'json' };

export const ALPINE_BASE = (
  'alpine-baselayout-data musl busybox busybox-binsh alpine-baselayout alpine-keys ' +
  'ca-certificates-bundle libcrypto3 libssl3 ssl_client zlib apk-tools scanelf musl-utils libc-utils'
).split(' ');

/** Alpine 3.21's indexes, as measured in renovatebot/renovate#45698. */
export const ALPINE_INDEX_BYTES = { main: 482_000, community: 1_992_000 };
