/** The names, ports and nodes that one student's variant of a lab replaces. */
import * as z from 'zod/mini';
import { TERMS_FILE } from './terms.ts';

export type FileList = readonly (readonly [path: string, text: string])[];

export const MAX_VARIED = 20;
const upTo = <T extends z.ZodMiniType>(item: T, max: number) =>
  z.array(item).check(z.maxLength(max));

/** The parts of a lab that differ between students. */
export const VARIATION = z.object({
  names: upTo(z.string().check(z.regex(/^[a-z][a-z\d-]{1,30}$/)), MAX_VARIED),
  ports: upTo(z.int().check(z.gte(1024), z.lte(65_535)), MAX_VARIED),
  /**
   * The numbers of two nodes that are swapped in the lab's text for half of the students; empty if none are
   * swapped.
   */
  nodes: upTo(z.int().check(z.gte(2), z.lte(200)), 2),
});
export type Variation = z.infer<typeof VARIATION>;

/** Varied ports stay below 30000, where Swarm starts assigning its own. */
const FIRST_PORT = 10_000;
const PORT_BLOCKS = 199;

export function substitutionsOf({ names, ports, nodes }: Variation, variant: string) {
  const seed = Number.parseInt(variant.slice(0, 8), 16);
  const suffix = ((seed >>> 1) % 36 ** 3).toString(36).padStart(3, '0');
  const base = FIRST_PORT + 100 * ((seed >>> 9) % PORT_BLOCKS);
  const numbers = new Map(ports.map((port, i) => [String(port), String(base + 80 + i)]));
  if (seed % 2 === 1 && nodes.length === 2) {
    for (const [from, to] of [nodes, nodes.toReversed()] as [number, number][]) {
      numbers.set(`node${from}`, `node${to}`);
      numbers.set(`192.168.0.${10 + from}`, `192.168.0.${10 + to}`);
    }
  }
  const renumber = (text: string) =>
    text.replace(
      /(?<![\w.])(192\.168\.0\.\d+|node\d+|\d{4,5}(?!\.\d))(?!\w)/g,
      (word) => numbers.get(word) ?? word,
    );
  const rename = (code: string) =>
    code.replace(/[\w-]+/g, (word) => (names.includes(word) ? `${word}-${suffix}` : word));
  return { rename, renumber };
}

const VARIED_TERMS = z.object({ varies: VARIATION, variant: z.string().check(z.minLength(1)) });

/** What was substituted in a student's files: in labels, where every word may be a name, and in prose. */
export function substitutionsIn(files: FileList) {
  try {
    const { varies, variant } = VARIED_TERMS.parse(
      JSON.parse(new Map(files).get(TERMS_FILE) ?? ''),
    );
    const { rename, renumber } = substitutionsOf(varies, variant);
    return [
      (label: string) => renumber(rename(label)),
      (prose: string) => renumber(prose.replace(/`[^`]+`/g, rename)),
    ];
  } catch {
    // The lab isn't assigned, or is the same for all students.
    return undefined;
  }
}
