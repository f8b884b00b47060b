/** The gate's test files, and the unit tests that it leaves to `--all`. */
import { readdirSync, readFileSync } from 'node:fs';
import { pathOf } from '../committed/generator';
import { unitTests } from '../suite/unit-tests';

/** For each file, the names of the tests that are left out, or `all`. */
export type LeftOut = Readonly<Record<string, readonly string[] | 'all'>>;

export const LEFT_OUT = 'src/scripts/gate/left-out.json';
export const JOURNEYS = 'e2e/journeys/';
export const COMMAND_TESTS = 'e2e/commands/';

export const readLeftOut = (): LeftOut =>
  JSON.parse(readFileSync(pathOf(LEFT_OUT), 'utf8')) as LeftOut;

const testsIn = (folder: string) =>
  readdirSync(pathOf(folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /[.](spec|test)[.]ts$/.test(name))
    .map((name) => folder + name.replaceAll('\\', '/'));

export function gateFiles(): string[] {
  const leftOut = readLeftOut();
  return [
    ...unitTests().filter((file) => leftOut[file] !== 'all'),
    ...testsIn(COMMAND_TESTS),
    ...testsIn(JOURNEYS),
  ];
}
