/** The lists of names that real programs have, in the format that src/guests/names/name-list.ts reads. */
import type { Files } from '../generator.ts';
import {
  goNames,
  nodeNames,
  phpNames,
  postgresNames,
  postgresPrograms,
  pythonNames,
  type Owners,
} from './probes.ts';

/** By owner and name: the versions that have the name, such as `@3.9-`, or nothing if all do. */
type Ranges = Map<string, Map<string, string>>;

interface Runtime {
  readonly title: string;
  readonly versions: string;
  readonly probe: (version: string) => Owners;
  /** Whether a build that lacks an owner altogether says nothing about its version. */
  readonly hasOptionalOwners?: boolean;
  /** The owners whose newer names programs on older images must not use unnoticed. */
  readonly isVersioned?: (owner: string, isModule: boolean) => boolean;
}

const POSTGRES_VERSIONS = '12 13 14 15 16 17 18';
const RUNTIMES: Readonly<Record<string, Runtime>> = {
  node: {
    title: 'Node.js',
    versions: '10 12 14 16 18 20 22 24 26',
    probe: nodeNames,
    isVersioned: (owner) =>
      /^(?!options$|.*\.prototype$)|^(Array|String|Set|Map)\.prototype$/.test(owner),
  },
  python: {
    title: 'Python',
    versions: '3.6 3.7 3.8 3.9 3.10 3.11 3.12 3.13 3.14',
    probe: pythonNames,
    isVersioned: (owner, isModule) => isModule || /^(modules|builtins\.[a-z]+)$/.test(owner),
  },
  php: {
    title: 'PHP',
    versions: '7.4 8.0 8.1 8.2 8.4 8.5',
    probe: phpNames,
    hasOptionalOwners: true,
    isVersioned: (owner) => owner === 'core' || owner === 'standard',
  },
  go: {
    title: 'Go',
    versions: Array.from({ length: 17 }, (_, i) => `1.${10 + i}`).join(' '),
    probe: goNames,
    isVersioned: () => true,
  },
  postgres: { title: 'PostgreSQL', versions: POSTGRES_VERSIONS, probe: postgresNames },
};

function rangesOf({ versions, probe, hasOptionalOwners }: Runtime): Ranges {
  const builds = versions.split(' ').map((version) => ({ version, owners: probe(version) }));
  const ranges: Ranges = new Map();
  for (const owner of new Set(builds.flatMap(({ owners }) => Object.keys(owners)).sort())) {
    const known = builds
      .filter(({ owners }) => !hasOptionalOwners || Object.hasOwn(owners, owner))
      .map(({ version, owners }) => ({ version, names: new Set(owners[owner]) }));
    const rangeOf = (name: string) => {
      const having = known.filter(({ names }) => names.has(name));
      const first = having[0] === known[0] ? '' : having[0]!.version;
      const last = having.at(-1) === known.at(-1) ? '' : having.at(-1)!.version;
      return first || last ? `@${first}-${last}` : '';
    };
    const names = new Set(known.flatMap((each) => [...each.names]).sort());
    if (names.size > 0) ranges.set(owner, new Map([...names].map((name) => [name, rangeOf(name)])));
  }
  return ranges;
}

/** The names that were added to an owner of the oldest version, except constants, which depend on the build. */
function addedIn(ranges: Ranges, isVersioned: NonNullable<Runtime['isVersioned']>): Ranges {
  const added: Ranges = new Map();
  for (const [owner, names] of ranges) {
    const newer = [...names].filter(([, range]) => /^@\d/.test(range));
    const kept = newer
      .filter(([name]) => !/^[A-Z\d]+_\w+$/.test(name))
      .map(([name, range]) => [name, range.replace(/-.*/, '-')] as const);
    const isModule = ranges.get('modules')?.has(owner) ?? false;
    const isNew =
      owner !== 'globalThis' &&
      ['modules', 'packages', 'globalThis'].some((all) =>
        [owner, owner.split('.')[0]!].some((name) => /^@\d/.test(ranges.get(all)?.get(name) ?? '')),
      );
    if (kept.length > 0 && !isNew && isVersioned(owner, isModule)) added.set(owner, new Map(kept));
  }
  return added;
}

/** Each owner's line, which refers to the largest other owner whose names it all has. */
function linesOf(ranges: Ranges): Record<string, string> {
  const bySize = [...ranges].sort(([, a], [, b]) => a.size - b.size);
  const lines = bySize.map(([owner, names], at) => {
    const [base, shared] =
      bySize
        .slice(0, at)
        .findLast(
          ([, each]) =>
            each.size > 2 && each.entries().every(([name, range]) => names.get(name) === range),
        ) ?? [];
    const own = [...names.keys()].filter((name) => !shared?.has(name));
    const groups = [...Map.groupBy(own, (name) => names.get(name)!)].sort(([a], [b]) =>
      a < b ? -1 : 1,
    );
    return [owner, [base && `<${base}`, ...groups.flat(2)].filter(Boolean).join(' ')] as const;
  });
  return Object.fromEntries(lines.sort(([a], [b]) => (a < b ? -1 : 1)));
}

const json = (value: unknown) => `${JSON.stringify(value, null, 2)}\n`;

function filesOf(name: string, runtime: Runtime): Files {
  const { title, versions, isVersioned } = runtime;
  const ranges = rangesOf(runtime);
  const list = (each: Ranges) => json({ title, versions, owners: linesOf(each) });
  return {
    // Go's compiler has its own list of missing names.
    ...(name !== 'go' && { [`src/guests/names/${name}.json`]: list(ranges) }),
    ...(isVersioned && {
      [`src/guests/names/${name}-added.json`]: list(addedIn(ranges, isVersioned)),
    }),
  };
}

/** The first and last major version of each program in the postgres images. */
function programsFile(): Files {
  const runtime = { ...RUNTIMES['postgres']!, probe: postgresPrograms };
  const programs = [...rangesOf(runtime).get('programs')!].map(([name, range]) => [
    name,
    range.slice(1),
  ]);
  return { 'src/docker/hub/images/postgres-programs.json': json(Object.fromEntries(programs)) };
}

export function namesFiles(wanted: readonly string[]): Files {
  const names = wanted.length > 0 ? wanted : Object.keys(RUNTIMES);
  const unknown = names.find((name) => !Object.hasOwn(RUNTIMES, name));
  if (unknown)
    throw new Error(`Unknown runtime ${unknown}. Use ${Object.keys(RUNTIMES).join(', ')}.`);
  const files = names.map((name) => filesOf(name, RUNTIMES[name]!));
  return Object.assign({}, ...files, names.includes('postgres') && programsFile()) as Files;
}
