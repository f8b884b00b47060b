/**
 * Known differences from the recordings (`e2e/recordings/known-differences.json`). Each excuses particular lines
 * or fields of a case, and says what the simulator prints in their place. Everything else is still compared.
 */

export type Difference = {
  readonly reason: string;
  /**
   * The simulator's output depends on randomness or timing, so the excuse isn't stale if it equals the recording.
   */
  readonly varies?: boolean;
  /** The excused places, such as `stderr 5-12, stdout after 3, exit, $.Size`, by recording path and case name. */
  readonly lines: Readonly<Record<string, Readonly<Record<string, string>> | undefined>>;
} & (
  | {
      /** A regular expression for the whole lines that the simulator prints in place of the recorded ones. */
      readonly instead: string;
    }
  | {
      /** Regular expressions for parts of the recorded lines, each with one for the simulator's text. */
      readonly replace: Readonly<Record<string, string>>;
    }
  | { readonly anyOrder: true }
);

/** Line indexes, counted from 0, without the end. */
type Span = readonly [start: number, end: number];

interface Excuse {
  readonly difference: Difference;
  readonly name: string;
  readonly place: string;
  /** The excused lines of the recording; undefined if the place is a field. */
  readonly range: { readonly stream: string; readonly span: Span } | undefined;
}

interface Excused {
  /** The simulated stream with the excused lines as recorded, ready for the usual comparison. */
  readonly text: string;
  readonly spans: readonly { readonly recorded: Span; readonly simulated: Span }[];
}

const FIELD = /^(exit|status|body|\$[.[].+|std(out|err) placeholder \d+)$/;

const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

function parseRange(name: string, place: string): Excuse['range'] {
  if (FIELD.test(place)) return undefined;
  const [, stream, after, first, last = first] =
    /^(\S+) (?:after (\d+)|([1-9]\d*)(?:-(\d+))?)$/.exec(place) ?? [];
  if (stream === undefined || Number(last) < Number(first))
    throw new Error(`known-differences.json: ${name}: invalid lines "${place}"`);
  return {
    stream,
    span: after ? [Number(after), Number(after)] : [Number(first) - 1, Number(last)],
  };
}

/** A regular expression for the recorded text after the replacements. Earlier replacements take precedence. */
function replaced(text: string, [first, ...others]: readonly [string, string][]): string {
  if (!first) return RegExp.escape(text);
  return text
    .split(new RegExp(first[0]))
    .map((part) => replaced(part, others))
    .join(`(?:${first[1]})`);
}

/** The lines at the start of `simulated` that may take the place of `recorded`, if there are any. */
function allowed(difference: Difference, recorded: string, simulated: string): string | undefined {
  if ('anyOrder' in difference) {
    const expected = linesOf(recorded).sort();
    const printed = linesOf(simulated).slice(0, expected.length);
    return printed.toSorted().join('') === expected.join('') ? printed.join('') : undefined;
  }
  const pattern =
    'instead' in difference
      ? difference.instead
      : replaced(recorded, Object.entries(difference.replace));
  const printed = new RegExp(`^(?:${pattern})(?:(?<=^|\\n)|$)`).exec(simulated)?.[0];
  return printed === recorded && !difference.varies ? undefined : printed;
}

/** The excuses for one recording file, and which of them its replay has used. */
export class Excuses {
  private readonly all: readonly Excuse[];
  private readonly used = new Set<Excuse>();

  constructor(differences: readonly Difference[], recording: string) {
    this.all = differences
      .flatMap((difference) =>
        Object.entries(difference.lines[recording] ?? {}).flatMap(([name, places]) =>
          places
            .split(', ')
            .map((place) => ({ difference, name, place, range: parseRange(name, place) })),
        ),
      )
      .sort((a, b) => (a.range?.span[1] ?? 0) - (b.range?.span[1] ?? 0));
  }

  /** Applies the excuses for the lines of one stream. */
  apply(name: string, stream: string, recorded: string, simulated: string): Excused {
    const spans: Excused['spans'][number][] = [];
    let text = simulated;
    let extraLines = 0;
    for (const excuse of this.all) {
      if (excuse.name !== name || excuse.range?.stream !== stream) continue;
      const [start, end] = excuse.range.span;
      const lines = linesOf(recorded);
      if (end > lines.length) continue;
      const before = linesOf(text).slice(0, start).join('');
      const real = lines.slice(start, end).join('');
      const printed = allowed(excuse.difference, real, text.slice(before.length));
      if (printed === undefined) continue;
      this.used.add(excuse);
      text = before + real + text.slice(before.length + printed.length);
      const simulatedStart = start + extraLines;
      extraLines += linesOf(printed).length - (end - start);
      spans.push({ recorded: [start, end], simulated: [simulatedStart, end + extraLines] });
    }
    return { text, spans };
  }

  /**
   * Whether a field's difference is excused. Patterns see the field as the line `FIELD: JSON` or `FIELD: absent`.
   */
  allows(name: string, field: string, recorded: unknown, simulated: unknown): boolean {
    const line = (value: unknown) =>
      `${field}: ${value === undefined ? 'absent' : JSON.stringify(value)}`;
    const excuse = this.all.find(
      (each) =>
        each.name === name &&
        each.place === field &&
        allowed(each.difference, line(recorded), line(simulated)) === line(simulated),
    );
    if (excuse) this.used.add(excuse);
    return excuse !== undefined;
  }

  /** The names of the cases that have used an excuse so far. */
  cases(): readonly string[] {
    return [...new Set([...this.used].map(({ name }) => name))];
  }

  /** The excuses that matched no difference so far. */
  unused(): readonly { readonly name: string; readonly place: string }[] {
    return this.all.filter((excuse) => !this.used.has(excuse));
  }
}
