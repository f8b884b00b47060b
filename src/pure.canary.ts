/**
 * Lines that must not compile in the pure layers. If one does, a ban has stopped working or a library has
 * pulled in DOM or Node types, and this file breaks the build.
 */

declare global {
  /** Engines parse dates differently, and read a list of fields as local time: use parseDate or Date.UTC. */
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
// @ts-expect-error no page
export const page = document;
// @ts-expect-error no Node
export const env = process;
// @ts-expect-error no network
export const net = fetch;
