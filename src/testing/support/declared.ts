/** The flags and keys that need an option test, read from the CLI's commands and the file schemas. */
import { RELEASES } from '../../api/versions/index.ts';
import type { Command, Flag, Group } from '../../docker/cli/command.ts';
import { COMPOSE_SPEC, type Rule as ComposeRule } from '../../docker/cli/compose/model/schema.ts';
import { globalFlags } from '../../docker/cli/global-flags.ts';
import { COMPOSE, type Rule as StackRule } from '../../docker/cli/stack/rules.ts';
import { commandsOf } from '../../docker/cli/tree.ts';

function* flagsIn(item: Command | Group, path: string): Generator<readonly [string, Flag]> {
  for (const flag of item.flags ?? []) yield [path, flag];
  if (item.kind === 'group')
    for (const inner of item.commands) yield* flagsIn(inner, `${path} ${inner.name}`);
}

const FLAGS = RELEASES.flatMap((release) => [
  ...flagsIn({ ...commandsOf(release), flags: globalFlags('') }, 'docker'),
]);

const flagsOf = (...commands: string[]) =>
  new Set(FLAGS.flatMap(([path, { name }]) => (commands.includes(path) ? `--${name}` : [])));

/** Yields the paths of a schema's keys, with `*` for a name that the user chooses. */
function* keysOf(rule: ComposeRule | StackRule, prefix = ''): Generator<string> {
  for (const [key, inner] of Object.entries<ComposeRule | StackRule>(rule.fields ?? {})) {
    yield prefix + key;
    yield* keysOf(inner, `${prefix}${key}.`);
  }
  for (const inner of rule.oneOf ?? []) yield* keysOf(inner, prefix);
  if (rule.items) yield* keysOf(rule.items, rule.types?.includes('array') ? prefix : `${prefix}*.`);
  if ('patterns' in rule)
    for (const [, inner] of rule.patterns) yield* keysOf(inner, `${prefix}*.`);
}

const COMMANDS = [
  'image build',
  'buildx build',
  'network create',
  'volume create',
  'service create',
  'service update',
  'swarm init',
  'swarm update',
].map((words) => `docker ${words}`);

const MOUNT_KEYS =
  'type from source src target dst destination readonly ro readwrite rw required size id sharing mode uid gid env';
const BUILD_ARGS =
  'BUILDKIT_BUILD_NAME BUILDKIT_CACHE_MOUNT_NS BUILDKIT_CONTEXT_KEEP_GIT_DIR BUILDKIT_INLINE_CACHE ' +
  'BUILDKIT_MULTI_PLATFORM BUILDKIT_SANDBOX_HOSTNAME BUILDKIT_SYNTAX SOURCE_DATE_EPOCH';
const named = (prefix: string, names: string) => names.split(' ').map((name) => prefix + name);

/** The flags in `frontend/dockerfile/instructions` of BuildKit 0.32.2, and its reference's built-in arguments. */
const DOCKERFILE: Readonly<Record<string, readonly string[]>> = {
  FROM: ['--platform'],
  RUN: [...named('--', 'mount network security device'), ...named('--mount ', MOUNT_KEYS)],
  COPY: named('--', 'from chown chmod link exclude parents'),
  ADD: named('--', 'chown chmod link exclude keep-git-dir checksum unpack'),
  HEALTHCHECK: named('--', 'interval timeout start-period start-interval retries'),
  'build arguments': ['--build-arg', ...named('--build-arg ', BUILD_ARGS)],
};

/** The options of each command and file format. */
export const DECLARED = new Map([
  ['docker run', flagsOf('docker run', 'docker create')],
  ...COMMANDS.map((command) => [command, flagsOf(command)] as const),
  ...Object.entries(DOCKERFILE).map(
    ([name, flags]) => [`Dockerfile ${name}`, new Set(flags)] as const,
  ),
  ['Compose file', new Set(keysOf(COMPOSE_SPEC))],
  ['Stack file', new Set(keysOf(COMPOSE))],
]);

/** The declared spelling of an option that a case uses; undefined if there is no such option. */
export function declaredName(scope: string, name: string): string | undefined {
  const names = DECLARED.get(scope) ?? flagsOf(scope);
  if (name.startsWith('--')) return names.has(name.split(' ')[0]!) ? name : undefined;
  const parts = name.split('.');
  return [...names].find((key) => {
    const own = key.split('.');
    return own.length === parts.length && own.every((part, i) => part === '*' || part === parts[i]);
  });
}
