/** `--call`: queries run against a Dockerfile instead of a build, and the display of their results. */
import { showLocation, type SourceLocation } from '../../../api/index.ts';
import { decodeUtf8, fromBase64 } from '../../../lib/base/index.ts';
import { parseBoolean, splitCsv } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { CliError } from '../errors.ts';
import type { FlagSet } from '../flags.ts';
import { line, out } from '../invocation.ts';
import { readJson } from '../json.ts';

export interface Call {
  /** The query to run, such as `check` or `outline`; '' for a regular build. */
  readonly name: string;
  readonly isJson: boolean;
  readonly ignoresStatus: boolean;
}

/**
 * Parses the value of `--call`, such as `check` or `outline,format=json`. `--check` is shorthand for `--call
 * check`.
 */
export function parseCall(flags: FlagSet): Call {
  const given = flags.bool('check') ? 'check' : flags.text('print') || flags.text('call');
  const fields = splitCsv(given);
  if (typeof fields === 'string') throw new CliError(fields);
  let name = '';
  let isJson = false;
  let ignoresStatus = false;
  for (const field of fields) {
    const mark = field.indexOf('=');
    const key = mark < 0 ? field : field.slice(0, mark);
    const value = mark < 0 ? undefined : field.slice(mark + 1);
    if (value === undefined) {
      if (name !== '') throw new CliError(`invalid print value: ${given}`);
      name = key;
    } else if (key === 'format') isJson = value === 'json';
    else if (key === 'ignorestatus') {
      const parsed = parseBoolean(value);
      if (typeof parsed !== 'boolean')
        throw new CliError(`invalid ignorestatus print value: ${value}`);
      ignoresStatus = parsed;
    } else throw new CliError(`invalid print field: ${field}`);
  }
  if (name === 'lint') name = 'check';
  return { name: name === 'build' ? '' : name, isJson, ignoresStatus };
}

interface Lint {
  readonly warnings: readonly LintWarning[] | null;
  readonly sources: readonly { readonly filename: string; readonly data: string }[];
  readonly buildError?: { readonly message: string; readonly location: Location };
}
interface LintWarning {
  readonly ruleName: string;
  readonly url?: string;
  readonly detail: string;
  readonly location: Location;
}
interface Location {
  readonly ranges?: readonly {
    readonly start: { readonly line: number };
    readonly end: { readonly line: number };
  }[];
}

/** Prints the result of a `--call` query and returns the exit code. */
export function* showAnswer(
  { name, isJson, ignoresStatus }: Call,
  answer: ReadonlyMap<string, string>,
  file: string,
): Sys<number> {
  const json = answer.get('result.json') ?? '';
  if (isJson) yield* line(json);
  else if (name === 'check') yield* showLint(readJson<Lint>(json), file);
  else yield* out(answer.get('result.txt') ?? '');
  return ignoresStatus ? 0 : Number(answer.get('result.statuscode') ?? '0');
}

function* showLint({ warnings, sources, buildError }: Lint, file: string): Sys<void> {
  const text = decodeUtf8(fromBase64(sources[0]?.data ?? '') ?? new Uint8Array(0));
  const placeOf = ({ ranges = [] }: Location): SourceLocation | undefined => {
    const [range] = ranges;
    return range && { filename: file, text, lines: [range.start.line, range.end.line] };
  };
  const found = (warnings ?? [])
    .map((warning) => ({ ...warning, place: placeOf(warning.location) }))
    .toSorted((a, b) => (a.place?.lines[0] ?? 0) - (b.place?.lines[0] ?? 0));
  if (found.length > 0) {
    const count = found.length === 1 ? '1 warning has' : `${found.length} warnings have`;
    yield* line(`Check complete, ${count} been found!`);
  }
  for (const { ruleName, url = '', detail, place } of found) {
    yield* line(`\nWARNING: ${ruleName}${url === '' ? '' : ` - ${url}`}\n${detail}`);
    if (place) yield* out(showLocation(place));
  }
  if (buildError) {
    if (found.length > 0) yield* line('');
    const place = placeOf(buildError.location);
    throw new CliError(`${buildError.message}\n${place ? showLocation(place) : ''}`);
  }
  if (found.length === 0) yield* line('Check complete, no warnings found.');
}
