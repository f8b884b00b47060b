/**
 * Environment lookups for variables named without a value, and for secrets and configs sourced from a
 * variable (compose-go: loader).
 */
import { isDict, type TreeDict } from './tree.ts';

type Lookup = (name: string) => string | undefined;

/**
 * The key under which a secret's value is stored in the Compose tree during loading. The value is never printed.
 */
export const SECRET_VALUE = 'x-#value';

export function resolveEnvironment(dict: TreeDict, lookup: Lookup): void {
  const entries = (section: string) =>
    isDict(dict[section]) ? Object.values(dict[section]).filter(isDict) : [];
  for (const service of entries('services')) {
    const { environment } = service;
    if (!Array.isArray(environment)) continue;
    service['environment'] = environment
      .filter((entry) => typeof entry === 'string')
      .map((entry) => {
        const own = lookup(entry);
        return own === undefined ? entry : `${entry}=${own}`;
      });
  }
  for (const [section, field] of [
    ['secrets', SECRET_VALUE],
    ['configs', 'content'],
  ] as const)
    for (const entry of entries(section)) {
      const own = typeof entry['environment'] === 'string' && lookup(entry['environment']);
      if (typeof own === 'string') entry[field] = own;
    }
}
