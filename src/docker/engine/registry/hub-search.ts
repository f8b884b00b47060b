/**
 * `docker search` (moby registry/search.go). Searches the simulated Hub's repositories, with descriptions and
 * stars from late 2023, and those that users have pushed.
 *
 * Known difference: only repositories that can also be pulled are found.
 */
import { familiarImage, filterValues, type ApiError, type Filters } from '../../../api/index.ts';
import { parseAtoi } from '../../../lib/go-compat/index.ts';
import { describedRepositories } from '../../hub/index.ts'; // deferred
import type { EngineCore } from '../core.ts';

interface SearchResult {
  readonly star_count: number;
  readonly is_official: boolean;
  readonly name: string;
  readonly is_automated: boolean;
  readonly description: string;
}

function everything(core: EngineCore): SearchResult[] {
  const pushed = core.disk.hub.paths().map((name) => ({ name, stars: 0, description: '' }));
  return [...describedRepositories(), ...pushed].map(({ name, stars, description }) => ({
    star_count: stars,
    is_official: !name.includes('/'),
    name,
    is_automated: false,
    description,
  }));
}

/** The values that the `docker search` filters require. An undefined field matches any value. */
interface Wanted {
  readonly automated: boolean | undefined;
  readonly official: boolean | undefined;
  readonly stars: number;
}

function wantedOf(filters: Filters): Wanted | ApiError {
  const flags: (boolean | undefined)[] = [];
  for (const name of ['is-automated', 'is-official']) {
    const values = filterValues(filters, name);
    const [value] = values;
    if (values.length > 0 && (values.length > 1 || (value !== 'true' && value !== 'false')))
      return invalid(`${name}=[${values.join(' ')}]`);
    flags.push(value === undefined ? undefined : value === 'true');
  }
  let stars = 0;
  for (const value of filterValues(filters, 'stars')) {
    const count = parseAtoi(value);
    if (typeof count !== 'number') return invalid(`stars=${value}`);
    stars = Math.max(stars, count);
  }
  return { automated: flags[0], official: flags[1], stars };
}

function invalid(text: string): ApiError {
  return { status: 400, message: `Invalid filter '${text}'` };
}

export function searchHub(
  core: EngineCore,
  term: string,
  filters: Filters,
  limit: number,
): readonly SearchResult[] | ApiError {
  const wanted = wantedOf(filters);
  if ('status' in wanted) return wanted;
  // The engine passes on the Hub's error message.
  const { searchRefusal } = core.hub;
  if (searchRefusal !== undefined) return { status: 500, message: searchRefusal };
  if (core.registry.down) {
    const url = `https://index.docker.io/v1/search?q=${encodeURIComponent(term)}&n=${limit}`;
    const reason = 'net/http: request canceled while waiting for connection';
    return {
      status: 500,
      message: `Get "${url}": ${reason} (Client.Timeout exceeded while awaiting headers)`,
    };
  }
  const word = familiarImage(term.toLowerCase());
  const found = everything(core).filter((result) => rank(result, word) < 3);
  found.sort((a, b) => rank(a, word) - rank(b, word) || b.star_count - a.star_count);
  return found
    .slice(0, limit)
    .filter((result) => wanted.automated === undefined || wanted.automated === result.is_automated)
    .filter((result) => wanted.official === undefined || wanted.official === result.is_official)
    .filter((result) => result.star_count >= wanted.stars);
}

/**
 * Match rank: 0 for the exact name, 1 for part of the name, 2 for a word in the description, 3 for no match.
 */
function rank({ name, description }: SearchResult, word: string): number {
  if (name === word) return 0;
  if (name.includes(word)) return 1;
  return description.toLowerCase().includes(word) ? 2 : 3;
}
