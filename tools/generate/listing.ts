/** The format of a built-in lab's `listing.yml`, which docs/develop/extending.md describes. */
import * as lucide from 'lucide-react';
import { parse } from 'yaml';
import * as z from 'zod';

const ICONS = new Set<unknown>(Object.values(lucide.icons));
const isIcon = (name: string) => ICONS.has(Reflect.get(lucide, name));

const TEXT = z.string().trim().min(1);

const LISTING = z
  .strictObject({
    chapter: TEXT,
    icon: TEXT.refine(isIcon, 'Expected the name of a Lucide icon, such as HardDrive'),
    'sequel-of': TEXT,
    'split-after': z.int().positive(),
    errors: z.array(TEXT),
    'real-limit': z.strictObject({
      step: TEXT,
      why: TEXT,
      where: TEXT.optional(),
      variations: z.array(z.int().positive()).min(1).optional(),
    }),
    'no-outline': z.record(z.string(), TEXT),
  })
  .partial()
  .refine((each) => each['sequel-of'] || !each['split-after'], 'split-after needs sequel-of');

export type Listing = z.infer<typeof LISTING>;

/** A lab's ID, and the path and text of its listing. The text is empty if there is no such file. */
export interface ListingFile {
  readonly id: string;
  readonly file: string;
  readonly text: string;
}

function parseListing({ file, text }: ListingFile): Listing {
  try {
    return LISTING.parse(parse(text) ?? {});
  } catch (error) {
    const problem = error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message;
    throw new Error(`${file}: ${problem}`);
  }
}

/** Each lab's listing by its ID. Throws an error that names the first file with a mistake. */
export function parseListings(files: readonly ListingFile[]): Map<string, Listing> {
  const listings = new Map<string, Listing>();
  for (const each of files) {
    const listing = parseListing(each);
    const first = listing['sequel-of'];
    if (first !== undefined) {
      if (first === each.id || !files.some(({ id }) => id === first))
        throw new Error(`${each.file}: sequel-of: no other lab has the ID "${first}"`);
      const rival = files.find(({ id }) => listings.get(id)?.['sequel-of'] === first);
      if (rival) throw new Error(`${each.file}: sequel-of: ${rival.file} names the same lab`);
    }
    listings.set(each.id, listing);
  }
  return listings;
}
