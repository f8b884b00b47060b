/** What the verbs of `go` share. */
import type { ProcessStart, Sys } from '../../../linux/kernel/index.ts';
import { err } from '../../builders/stand-in.ts';
import type { Module } from './project.ts';

export const releaseOf = (env: ProcessStart['env']): string => env['GOLANG_VERSION'] ?? '1.21.4';

/** Until 1.15 code could also lie outside of a module. */
export function needsModule(env: ProcessStart['env']): boolean {
  const minor = Number(releaseOf(env).split('.')[1]);
  return minor >= 16 && env['GO111MODULE'] !== 'off' && env['GO111MODULE'] !== 'auto';
}

/** Where packages lie that are of no module. */
export const sourcesOf = (env: ProcessStart['env']): string =>
  `${env['GOPATH'] ?? `${env['HOME'] ?? '/root'}/go`}/src`;

export function* noModule(): Sys<number> {
  yield* err(
    "go: go.mod file not found in current directory or any parent directory; see 'go help modules'",
  );
  return 1;
}

const numbersOf = (version: string) => version.split('.').map(Number);

/** Since 1.21 a module is refused that asks for a newer Go than the image has; complains. */
export function* isTooNew({ version }: Module, env: ProcessStart['env']): Sys<boolean> {
  const own = releaseOf(env);
  const [, minor = 0, patch = 0] = numbersOf(own);
  const [, wanted = 0, least = 0] = numbersOf(version ?? '1.0');
  if (minor < 21 || wanted < minor || (wanted === minor && least <= patch)) return false;
  yield* err(`go: go.mod requires go >= ${version} (running go ${own}; GOTOOLCHAIN=local)`);
  return true;
}
