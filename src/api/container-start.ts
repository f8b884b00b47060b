/** The `container-start` setting: how long an engine takes to start one container. */
import { english } from '../lib/base/index.ts';

const MIN_US = 10_000;
const MAX_US = 60_000_000;

/** The valid values, for error messages. */
export const CONTAINER_START_RANGE = english`a duration from 10ms to 60s, such as 1.5s`;

export function isContainerStart(us: unknown): boolean {
  return typeof us === 'number' && Number.isInteger(us) && us >= MIN_US && us <= MAX_US;
}

/** Converts "1.5s" or "800ms" to microseconds. Returns undefined for an invalid value. */
export function parseContainerStart(text: string | null | undefined): number | undefined {
  const [, count, unit] = /^(\d+(?:\.\d+)?)(ms|s)$/.exec(text ?? '') ?? [];
  const us = Math.round(Number(count) * (unit === 's' ? 1e6 : 1e3));
  return isContainerStart(us) ? us : undefined;
}
