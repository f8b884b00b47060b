/**
 * The calls with which opening a lab or a step reaches lab-checks.ts. That file loads with the lab's text, to keep
 * the guide's rules out of the first download. Until then, there is nothing to judge or to forget.
 */
export interface Judging {
  lookSoon(): void;
  forgetOutput(): void;
  beginAttempt(step: number): void;
}

let connected: Judging | undefined;

export function connectJudging(calls: Judging): void {
  connected = calls;
}

export const judging = (): Judging | undefined => connected;
