/** Package archives (packs) embedded in the single-file page, where workers can't read them. */
import type { PacksAnswer, PacksJob } from '../../api/index.ts';

export function packsOfPage({ packs }: PacksJob): PacksAnswer {
  const text = document.querySelector('#packs')?.textContent ?? '{}';
  const held = new Map(Object.entries(JSON.parse(text) as Record<string, string>));
  const missing = packs.find((pack) => !held.has(pack));
  if (missing !== undefined)
    return {
      isKept: true,
      missing,
      why: 'the single-file page includes only the most common packages',
    };
  return packs.map((pack) => Uint8Array.from(atob(held.get(pack)!), (one) => one.charCodeAt(0)));
}
