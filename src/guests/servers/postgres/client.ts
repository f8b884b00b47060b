/** The start of PostgreSQL's clients: their options, `--version` and `--help`. */
import { wordTable } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { clientOptions, type CLIENT_OPTIONS, type ClientOption } from './client-options.ts';
import { splitOptions, type Given } from './psql-options.ts';

export interface Called {
  readonly name: keyof typeof CLIENT_OPTIONS;
  readonly given: Given;
  readonly has: (key: string) => boolean;
  readonly all: (key: string) => readonly string[];
  readonly version: string;
  /** Undefined for a client from a system package, whose version isn't simulated. */
  readonly major: number | undefined;
}

/** Returns an exit code if the program has nothing more to do. */
export function* called(name: Called['name'], { argv, env }: ProcessStart): Sys<Called | number> {
  const version = (env['PG_VERSION'] ?? '16.1').split('-')[0]!;
  const major = env['PG_VERSION'] === undefined ? undefined : Number.parseInt(version, 10);
  const options = clientOptions(name, major ?? Infinity);
  const keys = (isValued: boolean) =>
    wordTable(
      Object.fromEntries(
        options.filter((own) => own.isValued === isValued).map((own) => [own.name, own.key]),
      ),
    );
  const given = splitOptions(argv.slice(1), { valued: keys(true), plain: keys(false) });
  if (typeof given === 'string') {
    yield* sys.write(2, `${name}: ${given}\n${hint(name)}\n`);
    return name === 'pg_isready' ? 3 : 1;
  }
  const all = (key: string) =>
    given.letters.flatMap(([own, value]) => (own === key ? [value] : []));
  const has = (key: string) => all(key).length > 0;
  if (has('V') || has('?')) {
    yield* sys.write(1, has('V') ? `${name} (PostgreSQL) ${version}\n` : help(name, options));
    return 0;
  }
  const named = (support: ClientOption['support']) =>
    options.filter((own) => own.support === support && has(own.key)).map((own) => `--${own.name}`);
  const [refused] = named('refused');
  if (refused) return yield* refuseOption(`${name} ${refused}`);
  yield* reportIgnored(name, named('ignored'));
  return { name, given, has, all, version, major };
}

export const hint = (name: string) => `${name}: hint: Try "${name} --help" for more information.`;

function help(name: string, options: readonly ClientOption[]): string {
  const lines = options
    .filter(({ support }) => support !== 'refused')
    .map(
      (own) =>
        `  ${own.key === own.name ? '' : `-${own.key}, `}--${own.name}${own.isValued ? '=VALUE' : ''}\n`,
    );
  return `Usage:\n  ${name} [OPTION]...\n\nOptions:\n${lines.join('')}`;
}

export function* refuseOption(option: string): Sys<number> {
  yield* sys.sayNotSimulated(`not simulated: the option ${option}\n`);
  return 125;
}

export function* fail({ name }: Called, why: string): Sys<number> {
  yield* sys.write(2, `${name}: error: ${why}\n`);
  return 1;
}
