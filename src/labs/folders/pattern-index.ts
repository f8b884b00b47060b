/**
 * An index of `.gitignore` patterns by the text that a path must contain to match them. It finds the few that are
 * worth trying, since a generated file can have thousands. Letter case doesn't count.
 */

/**
 * Brackets, escapes, wildcards and spaces. A bracket such as `[Dd]` stands for one letter. The end of an unusual
 * bracket is hard to find, so it takes the rest of the pattern.
 */
const SPECIAL = /\[(\w)\1?\]|\[[!^]?(?:(?:\[:\w+:\])+|[^\][\\!^][^\][\\]*)\]|\[.*|\\.?|[\s*?!]/gis;

/** The literal parts of a pattern, none of which spans two names. */
function textsIn(pattern: string): string[] {
  const plain = pattern.replace(SPECIAL, (_all, letter?: string) => letter ?? '/');
  return plain.toUpperCase().split('/').filter(Boolean);
}

interface Entry {
  readonly position: number;
  readonly texts: readonly string[];
}

export class PatternIndex {
  /** The patterns by their rarest text, which is '' if they have none. */
  private readonly entries = new Map<string, Entry[]>();
  private readonly lengths = new Set<number>();

  constructor(patterns: readonly string[]) {
    const all = patterns.map(textsIn);
    const counts = new Map<string, number>();
    for (const texts of all)
      for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
    const rarer = (a: string, b: string) => (counts.get(b)! < (counts.get(a) ?? Infinity) ? b : a);
    for (const [position, texts] of all.entries()) {
      const key = texts.reduce(rarer, '');
      if (!this.entries.has(key)) this.entries.set(key, []);
      this.entries.get(key)!.push({ position, texts });
      this.lengths.add(key.length);
    }
  }

  /** The positions, in order, of the patterns that may match the path or a folder above it. */
  candidates(path: string): number[] {
    const upper = path.toUpperCase();
    const keys = new Set<string>();
    for (const name of upper.split('/'))
      for (const length of this.lengths)
        for (let at = 0; at + length <= name.length; at++) keys.add(name.slice(at, at + length));
    const found: number[] = [];
    for (const key of keys)
      for (const { position, texts } of this.entries.get(key) ?? [])
        if (texts.every((text) => upper.includes(text))) found.push(position);
    return found.sort((a, b) => a - b);
  }
}
