/**
 * `--format` for lists: tables, templates and JSON (docker/cli: cli/command/formatter/formatter.go). A list
 * is described once, by its columns. In a template, a row is an object with a method per column.
 */
import {
  type GoObject,
  NO_FIELD,
  type Template,
  TemplateError,
  tabulate,
} from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import type { ByRelease } from '../../../api/versions/index.ts';
import { CliError } from '../errors.ts';
import { out } from '../invocation.ts';
import { inRelease } from '../release.ts';
import { clientTemplate } from './template.ts';

export interface Columns<T> {
  /** The Go name of the row's type, for error messages. */
  readonly type: string;
  /** Header and value of each column, by its name in templates. */
  readonly columns: Readonly<
    Record<string, readonly [header: string | undefined, value: (row: T) => unknown]>
  >;
  /** Columns that each release's client doesn't have. */
  readonly missing?: ByRelease<readonly string[]>;
  /** Columns whose JSON value differs from the table's. */
  readonly inJson?: Readonly<Record<string, (row: T) => unknown>>;
}

/** Drops the columns that the running client's release does not have. */
export function columnsHere<T>({ columns, missing, ...rest }: Columns<T>): Columns<T> {
  const unknown = missing ? inRelease(missing) : [];
  if (unknown.length === 0) return { ...rest, columns };
  const kept = Object.entries(columns).filter(([name]) => !unknown.includes(name));
  return { ...rest, columns: Object.fromEntries(kept) };
}

class Row<T> implements GoObject {
  private readonly spec: Columns<T>;
  private readonly row: T;
  readonly isGoObject = true;
  readonly escapesHtml = true;
  constructor(spec: Columns<T>, row: T) {
    this.spec = spec;
    this.row = row;
  }
  get goType(): string {
    return this.spec.type;
  }
  get(name: string): unknown {
    const column = this.spec.columns[name];
    return column && Object.hasOwn(this.spec.columns, name) ? column[1](this.row) : NO_FIELD;
  }
  toJson(): unknown {
    const json: Record<string, unknown> = {};
    for (const name of Object.keys(this.spec.columns).sort()) {
      const value = (this.spec.inJson?.[name] ?? this.spec.columns[name]![1])(this.row);
      if (typeof value !== 'function') json[name] = value;
    }
    return json;
  }
  values(): readonly unknown[] {
    return [];
  }
}

/** Converts the rows to Go template objects, for a template that receives the whole list at once. */
export function goRows<T>(spec: Columns<T>, rows: readonly T[]): readonly GoObject[] {
  const known = columnsHere(spec);
  return rows.map((row) => new Row(known, row));
}

/**
 * Renders one object with a format template, without a trailing newline. Template errors are reported in Go's
 * words, without an added prefix.
 */
export function renderOne(object: GoObject, format: string): string {
  const template = parse(sourceOf(format));
  try {
    return template.run(object);
  } catch (error) {
    throw error instanceof TemplateError ? new CliError(error.message) : error;
  }
}

const isTable = (format: string) => format.startsWith('table');

/** The template without its table prefix. */
function sourceOf(format: string): string {
  return (isTable(format) ? format.slice('table'.length) : format)
    .replace(/^ +| +$/g, '')
    .replaceAll('\\t', '\t')
    .replaceAll('\\n', '\n');
}

/**
 * A table's header row, as a template sees it. The title of a label column comes from the label's last part, so
 * `.Label "com.example.my-label"` gives "my label" (docker/cli's `HeaderContext.Label`).
 */
class Header<T> implements GoObject {
  private readonly spec: Columns<T>;
  readonly isGoObject = true;
  readonly goType = 'formatter.SubHeaderContext';
  /**
   * The header row's string form. It is empty, so a template that formats the whole row gets no header
   * text.
   */
  readonly text = '';
  constructor(spec: Columns<T>) {
    this.spec = spec;
  }
  get(name: string): unknown {
    const column = Object.hasOwn(this.spec.columns, name) ? this.spec.columns[name] : undefined;
    if (!column) return '<no value>';
    return column[0] ?? ((key: string) => key.split('.').at(-1)!.replace(/[-_]/g, ' '));
  }
  toJson(): unknown {
    return Object.fromEntries(
      Object.entries(this.spec.columns).flatMap(([name, [title]]) =>
        title === undefined ? [] : [[name, title]],
      ),
    );
  }
  values(): readonly unknown[] {
    return [];
  }
}

function parse(text: string): Template {
  try {
    return clientTemplate(text);
  } catch (error) {
    throw templateFailure(error);
  }
}

function templateFailure(error: unknown): unknown {
  if (!(error instanceof TemplateError)) return error;
  return new CliError(`template parsing error: ${error.message}`);
}

/** Renders the list. `format` is a table (`table {{...}}`) or a per-row template. */
export function renderRows<T>(all: Columns<T>, rows: readonly T[], format: string): string {
  const spec = columnsHere(all);
  const clean = format.replace(/^ +| +$/g, '');
  const table = isTable(clean);
  const template = parse(sourceOf(clean));
  let text = '';
  try {
    for (const row of rows) text += `${template.run(new Row(spec, row))}\n`;
    if (!table) return text;
    return tabulate(`${template.runHeader(new Header(spec))}\n${text}`);
  } catch (error) {
    throw templateFailure(error);
  }
}

export function* printRows<T>(spec: Columns<T>, rows: readonly T[], format: string): Sys<void> {
  yield* out(renderRows(spec, rows, format));
}
