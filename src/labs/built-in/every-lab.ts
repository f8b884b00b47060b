/** All built-in labs, loaded eagerly for tests. The page loads them one at a time. */
import { LAB_FILE } from '../format/problems.ts';
import { parseLab } from '../format/read-lab.ts';
import type { Lab } from '../lab/lab.ts';
import { entriesOfLab, labAt } from './lab-id.ts';

const FILES = import.meta.glob<string>(
  ['../content/*/**', '!**/*.po', '!../content/*/*/listing.yml'],
  {
    query: '?raw',
    import: 'default',
    eager: true,
  },
);

/** Returns all labs, in teaching order. Throws `LabError` if a lab is malformed. */
export function allLabs(): readonly Lab[] {
  const ids = new Set(
    Object.keys(FILES)
      .sort()
      .flatMap((path) => labAt(path)?.id ?? []),
  );
  return [...ids].map((id) => {
    const files = entriesOfLab(id, FILES);
    return parseLab(id, files.get(LAB_FILE) ?? '', files);
  });
}
