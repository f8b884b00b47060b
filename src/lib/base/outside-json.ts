/** JSON that comes from outside: a value, or undefined for what is none. */
import { refuseDeepTree } from './nesting';

/** Much deeper than anything that has a meaning; whatever reads the value calls itself. */
const DEPTH_MAX = 400;

export function decodeGoJson(text: string): unknown {
  try {
    const value = JSON.parse(text) as unknown;
    if (typeof value === 'object' && value !== null)
      refuseDeepTree(value, DEPTH_MAX, () => new Error('too deep'));
    return value;
  } catch {
    return undefined;
  }
}

export function recordOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
    ? (value as Readonly<Record<string, unknown>>)
    : {};
}
