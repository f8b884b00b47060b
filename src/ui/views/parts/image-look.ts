/** The label and the color of an image version, which are the same in every view, rewind and reload. */
import { familiarImage, withoutDigest } from '../../../api/index.ts';

/** Each `--service-N` color's family. Colors of one family are easy to confuse. */
const FAMILIES = ['blue', 'pink', 'green', 'tan', 'blue', 'pink', 'green', 'blue'];

const STORED = 'drydock.colors';

type Assigned = [key: string, { readonly repository: string; readonly hue: number }][];

/** Colors depend on the order in which images were first drawn, which a resumed run doesn't repeat. */
function beforeReload(): Assigned {
  try {
    const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    if (visit?.type === 'navigate') sessionStorage.removeItem(STORED);
    return JSON.parse(sessionStorage.getItem(STORED) ?? '[]') as Assigned;
  } catch {
    return [];
  }
}

const assigned = new Map(beforeReload());

function keepForReload(): void {
  try {
    sessionStorage.setItem(STORED, JSON.stringify([...assigned]));
  } catch {
    // Without storage, the colors last until the page is closed.
  }
}

function parse(reference: string): [repository: string, tag: string] {
  const id = /^(?:sha256:)?([0-9a-f]{12})[0-9a-f]{52}$/.exec(reference)?.[1];
  const name = id ?? withoutDigest(familiarImage(reference));
  const [, repository = name, tag = 'latest'] = /^(.*):([^:/]+)$/.exec(name) ?? [];
  return [repository, tag];
}

/** "shop:2" for "localhost:5000/team/shop:2@sha256:…", and "redis" for "redis:latest". */
export function imageLabel(reference: string, maxLength = 24): string {
  const [repository, tag] = parse(reference);
  const name = repository.slice(repository.lastIndexOf('/') + 1);
  const cut = (text: string, most: number) =>
    text.length > most ? `${text.slice(0, most - 1)}…` : text;
  if (tag === 'latest') return cut(name, maxLength);
  const version = cut(tag, Math.max(maxLength - name.length - 1, Math.floor(maxLength / 2)));
  return `${cut(name, maxLength - version.length - 1)}:${version}`;
}

/** A CSS color. A new version gets the color that differs most from the image's other versions. */
export function imageColor(reference: string): string {
  const [repository, tag] = parse(reference);
  const key = `${repository}:${tag}`;
  if (!assigned.has(key)) {
    const all = [...assigned.values()];
    const versions = all.filter((other) => other.repository === repository);
    const recent = versions.slice(-3).map(({ hue }) => FAMILIES[hue]);
    const costs = FAMILIES.map((family, hue) => {
      const uses = (list: typeof all) => list.filter((other) => other.hue === hue).length;
      return recent.includes(family) ? Infinity : uses(versions) * all.length + uses(all);
    });
    assigned.set(key, { repository, hue: costs.indexOf(Math.min(...costs)) });
    keepForReload();
  }
  return `var(--service-${assigned.get(key)!.hue})`;
}
