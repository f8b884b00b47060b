import type { Excuses } from '../known-differences';

export interface Count {
  passed: number;
  failed: number;
  failures: string[];
}
export function compare(
  real: object,
  simulated: object,
  log?: (line: string) => void,
  excuses?: Excuses,
): Count;
