/** Limits on a stack, and the exception that ends the reading of one. */
import { problemText, type StackProblem } from './words.ts';

export const STACK_LIMITS = {
  /** For each file. */
  bytes: 256 * 1024,
  files: 200,
  services: 30,
  tasks: 150,
  nodes: 9,
};

export type KeyPath = readonly (string | number)[];

export class StackRefusal extends Error {
  readonly at: KeyPath | number | undefined;
  readonly file: string | undefined;

  /** `problem` is a string if Docker worded it. `at` is the setting at fault, or its line. */
  constructor(problem: StackProblem | string, at?: KeyPath | number, file?: string) {
    super(typeof problem === 'string' ? problem : problemText(problem));
    this.at = at;
    this.file = file;
  }
}
