/**
 * Compose extensions (compose-go: loader). Keys that begin with `x-` are moved under one reserved key, so that
 * the remaining keys match the project's typed fields.
 */
import { newDict } from '../../../../lib/go-compat/index.ts';
import { isDict, placesOf, type TreePath, type Tree, type TreeDict } from './tree.ts';

/** The key under which extensions are stored. */
export const EXTENSIONS = '#extensions';

/** Paths whose keys are user-defined names, and so are not extensions even if they begin with `x-`. */
const NAMES = placesOf<true>({
  services: true,
  'services.*.depends_on': true,
  volumes: true,
  networks: true,
  secrets: true,
  configs: true,
});

function walk(value: Tree, path: TreePath<true>): void {
  if (Array.isArray(value))
    for (const [at, item] of value.entries()) {
      if (isDict(item)) walk(item, path.at(String(at)));
    }
  if (!isDict(value)) return;
  const found = newDict();
  for (const [key, item] of Object.entries(value)) {
    if (key.startsWith('x-') && !path.item) {
      found[key] = item;
      delete value[key];
    } else walk(item, path.at(key));
  }
  if (Object.keys(found).length > 0) value[EXTENSIONS] = found;
}

export function separateExtensions(dict: TreeDict): void {
  walk(dict, NAMES);
}
