/** Parser for untrusted JSON: returns the value, or undefined for invalid input. */
import { refuseDeepTree } from './nesting.ts';

/**
 * Nesting limit, much deeper than any meaningful input. It is needed because code that reads the value
 * recurses.
 */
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
