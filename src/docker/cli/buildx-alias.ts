/**
 * Aliases for buildx. Since 23.0, `docker build`, `docker bake` and `docker builder` run buildx unless
 * BuildKit is disabled (docker/cli `cmd/docker/builder.go`).
 */
import { BUILDX_BUILDS } from '../../api/versions/index.ts';
import { parseBoolean } from '../../lib/go-compat/index.ts';
import type { Command, Flag, Group } from './command.ts';
import { CliError } from './errors.ts';
import { inRelease } from './release.ts';

type Environment = Readonly<Record<string, string>>;

const ALIASES: readonly (readonly [typed: readonly string[], meant: readonly string[]])[] = [
  [['bake'], ['buildx', 'bake']],
  [['builder'], ['buildx']],
  [['build'], ['buildx', 'build']],
  [
    ['image', 'build'],
    ['buildx', 'build'],
  ],
];

const DEPRECATED = `DEPRECATED: The legacy builder is deprecated and will be removed in a future release.
            BuildKit is currently disabled; enable it by removing the DOCKER_BUILDKIT=0
            environment-variable.

`;

/** Expands a buildx alias. Returns the resulting arguments and environment, and any warning to print. */
export function leadToBuildx(
  args: readonly string[],
  env: Environment,
  context: string,
): { readonly args: readonly string[]; readonly env: Environment; readonly warning: string } {
  const same = { args, env, warning: '' };
  if (!inRelease(BUILDX_BUILDS)) return same;
  const alias = ALIASES.find(([typed]) => typed.every((word, i) => args[i] === word));
  const wanted = parseWanted(env['DOCKER_BUILDKIT'] ?? '');
  if (!alias) return same;
  const [typed, meant] = alias;
  if (!wanted && typed[0] !== 'bake') return { ...same, warning: DEPRECATED };
  const words = [...meant, ...args.slice(typed.length)];
  const isNamed =
    (env['BUILDX_BUILDER'] ?? '') !== '' || args.some((w) => /^--builder(=|$)/.test(w));
  // Unless a builder is named explicitly, use the Docker context's built-in builder and ignore
  // `docker buildx use`, so that the image ends up in that context's engine.
  return { args: words, env: isNamed ? env : { ...env, BUILDX_BUILDER: context }, warning: '' };
}

function parseWanted(text: string): boolean {
  if (text === '') return true;
  const wanted = parseBoolean(text);
  if (typeof wanted === 'boolean') return wanted;
  const what = 'DOCKER_BUILDKIT environment variable expects boolean value';
  throw new CliError(`${what}: ${wanted.message}`);
}

/** Adds `builder`, the builder selected by the environment, to the help of `--builder` as the default value. */
export function withBuilder<T extends Command | Group>(path: string, item: T, builder: string): T {
  if (builder === '' || !/^docker buildx( |$)/.test(path)) return item;
  const told = (flag: Flag): Flag =>
    flag.name === 'builder' ? { ...flag, help: `${flag.help} (default "${builder}")` } : flag;
  return { ...item, flags: (item.flags ?? []).map(told) };
}
