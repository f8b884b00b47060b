/**
 * Merge rules for Compose files (compose-go: override): most values are merged, some replaced and some
 * concatenated.
 */
import { compareText, newDict } from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import {
  type TreePath,
  dictOf,
  goText,
  goType,
  isDict,
  placesOf,
  type Tree,
  type TreeDict,
} from './tree.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { areEqual } from './validate.ts';

type Merge = (base: Tree, over: Tree, path: TreePath<Merge>) => Tree;

const replace: Merge = (_base, over) => over;

/** Converts to a list of `KEY=VALUE`. A mapping's entries are sorted by name. */
function asList(value: Tree): Tree[] {
  if (typeof value === 'string') return [value];
  if (Array.isArray(value)) return value;
  if (!isDict(value)) return [];
  return Object.entries(value)
    .flatMap(([key, item]) => {
      if (item === null) return [key];
      return Array.isArray(item)
        ? item.map((each) => `${key}=${goText(each)}`)
        : [`${key}=${goText(item)}`];
    })
    .toSorted(compareText);
}

const join: Merge = (base, over) => joinLists(asList(base), asList(over));

const joinHosts: Merge = (base, over) => {
  const own = asList(base);
  return [...own, ...asList(over).filter((host) => !own.includes(host))];
};

function asDict(value: Tree, fresh: () => Tree): TreeDict {
  if (isDict(value)) return value;
  const dict = newDict();
  if (Array.isArray(value)) for (const name of value) dict[goText(name)] = fresh();
  return dict;
}

const mergeNames =
  (fresh: () => Tree): Merge =>
  (base, over, path) =>
    mergeDicts(asDict(base, fresh), asDict(over, fresh), path);

const mergeBuild: Merge = (base, over, path) => {
  const toBuild = (value: Tree) =>
    typeof value === 'string' ? dictOf({ context: value }) : asDict(value, () => null);
  return mergeDicts(toBuild(base), toBuild(over), path);
};

/** Logging options belong to their driver, so changing the driver drops them all. */
const mergeLogging: Merge = (base, over, path) => {
  const own = asDict(base, () => null);
  const other = asDict(over, () => null);
  const isSame = own['driver'] === other['driver'];
  return isSame || !('driver' in own) || !('driver' in other)
    ? mergeDicts(own, other, path)
    : other;
};

const mergePools: Merge = (base, over, path) => {
  for (const value of [base, over])
    if (!Array.isArray(value)) throw new CliError(`${path.text}: unexpected type ${goType(base)}`);
  const pools: TreeDict[] = [];
  const subnetOf = (pool: TreeDict) => pool['subnet'] ?? null;
  for (const own of (base as Tree[]).filter(isDict)) {
    for (const other of (over as Tree[]).filter(isDict)) {
      const isKnown = pools.some((pool) => subnetOf(pool) === subnetOf(other));
      if (subnetOf(own) !== subnetOf(other) && !isKnown) {
        pools.push(other);
        continue;
      }
      const merged = mergeDicts(own, other, path);
      const at = pools.findIndex((pool) => subnetOf(pool) === subnetOf(merged));
      if (at < 0) pools.push(merged);
      else pools[at] = merged;
    }
  }
  return pools;
};

const SPECIAL = placesOf<Merge>({
  'networks.*.ipam.config': mergePools,
  'networks.*.labels': join,
  'volumes.*.labels': join,
  'services.*.annotations': join,
  'services.*.build': mergeBuild,
  'services.*.build.args': join,
  'services.*.build.additional_contexts': join,
  'services.*.build.extra_hosts': joinHosts,
  'services.*.build.labels': join,
  'services.*.command': replace,
  'services.*.depends_on': mergeNames(() =>
    dictOf({ condition: 'service_started', required: true }),
  ),
  'services.*.deploy.labels': join,
  'services.*.dns': join,
  'services.*.dns_opt': join,
  'services.*.dns_search': join,
  'services.*.entrypoint': replace,
  'services.*.env_file': join,
  'services.*.label_file': join,
  'services.*.environment': join,
  'services.*.extra_hosts': joinHosts,
  'services.*.healthcheck.test': replace,
  'services.*.labels': join,
  'services.*.volumes.*.volume.labels': join,
  'services.*.logging': mergeLogging,
  'services.*.models': mergeNames(() => null),
  'services.*.networks': mergeNames(() => null),
  'services.*.sysctls': join,
  'services.*.tmpfs': join,
  'services.*.ulimits.*': replace,
});

function mergeTrees(base: Tree, over: Tree, path: TreePath<Merge>): Tree {
  const special = path.item;
  if (special) return special(base, over, path);
  if (over === null) return base;
  if (isDict(base)) {
    if (!isDict(over)) throw new CliError(`cannot override ${path.text}`);
    return mergeDicts(base, over, path);
  }
  if (!Array.isArray(base)) return over;
  if (!Array.isArray(over)) throw new CliError(`cannot override ${path.text}`);
  return joinLists(base, over);
}

function joinLists(base: Tree[], over: Tree[]): Tree[] {
  if (!inRelease(COMPOSE_LOADER).mergesDuplicates) return [...base, ...over];
  return [...base, ...over.filter((item) => !base.some((own) => areEqual(own, item)))];
}

/** Merges into `base` in place. */
export function mergeDicts(
  base: TreeDict,
  over: TreeDict,
  path: TreePath<Merge> = SPECIAL,
): TreeDict {
  for (const [key, value] of Object.entries(over))
    base[key] = key in base ? mergeTrees(base[key]!, value, path.at(key)) : value;
  return base;
}

export function extendService(base: TreeDict, over: TreeDict): TreeDict {
  return mergeDicts(base, over, SPECIAL.at('services').at('x'));
}
