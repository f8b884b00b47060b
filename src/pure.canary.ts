/**
 * Lines that must not compile in the pure layers (the deterministic code that can't use DOM or Node APIs). If
 * one does compile, a ban has stopped working or a library has pulled in DOM or Node types, and this file
 * breaks the build.
 */

declare global {
  /**
   * Bans most `Date` constructors. JavaScript engines parse date strings differently, and treat year, month
   * and day arguments as local time. Use parseDate or Date.UTC instead.
   */
  interface DateConstructor {
    new (unixMs: number): Date;
    new (...banned: unknown[]): void;
  }
}

// @ts-expect-error no dates from text
export const parsed: Date = new Date('1 May');
// @ts-expect-error no local time
export const local: Date = new Date(2026, 0);
// @ts-expect-error no timers
export const timer = setTimeout;
// @ts-expect-error no DOM
export const page = document;
// @ts-expect-error no Node
export const env = process;
// @ts-expect-error no network
export const net = fetch;

/** The pure layers run in browsers too. browser.canary.ts has a longer list. */
export const tooNew = [
  // @ts-expect-error ES2024
  Object.groupBy([], String),
  // @ts-expect-error ES2025
  new Set().union(new Set()),
  // @ts-expect-error ES2025
  [].values().toArray(),
  // @ts-expect-error ES2025
  RegExp.escape(''),
  // @ts-expect-error needed by `using`
  Symbol.dispose,
];
