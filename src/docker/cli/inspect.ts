/**
 * `inspect` for any kind of object (docker/cli: cli/command/inspect/inspector.go). Prints a JSON array, or runs
 * the `--format` template on the object's Go struct. If the template fails, it is retried on the daemon's raw
 * JSON, for the kinds of object whose raw response the real client keeps.
 */
import { inRelease } from './release.ts';
import { JSON_IS_A_FORMAT, NO_PRETTY_TEMPLATE } from '../../api/versions/index.ts';
import { toBase64 } from '../../lib/base/index.ts';
import {
  GoDuration,
  GoFileMode,
  type GoObject,
  GoTime,
  type Template,
  TemplateError,
  escapeHtml,
  isGoObject,
} from '../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { CliError } from './errors.ts';
import type { FlagSet } from './flags.ts';
import { out } from './invocation.ts';
import { TypedStruct } from './typed.ts';
import { clientTemplate } from './format/template.ts';

export interface Inspected {
  readonly raw: object;
  readonly typed: GoObject;
  /**
   * True if the client keeps the raw API response, which is then printed as the JSON output and used as the
   * fallback for templates.
   */
  readonly keepsRaw: boolean;
}

/**
 * Whether `--pretty` or `--format pretty` requests human-readable output. If `--pretty` is given, any `--format`
 * template is silently ignored.
 */
export function wantsPretty(noun: string, flags: FlagSet): boolean {
  const format = flags.text('format');
  if (flags.bool('pretty') || format === 'pretty') return true;
  if (format.startsWith('pretty')) throw new CliError(inRelease(NO_PRETTY_TEMPLATE)(noun));
  return false;
}

/** Prints all objects. Failures are joined and thrown with exit code 1. */
export function* inspectAll(
  names: readonly string[],
  format: string,
  find: (name: string) => Sys<Inspected>,
): Sys<void> {
  const compact = format === 'json' && inRelease(JSON_IS_A_FORMAT);
  let template: Template | undefined;
  try {
    template = format === '' || compact ? undefined : clientTemplate(format);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new CliError(`template parsing error: ${error.message}`, 64);
  }
  const failures: string[] = [];
  const found: Inspected[] = [];
  let text = '';
  for (const name of names) {
    try {
      const item = yield* find(name);
      if (item.typed instanceof TypedStruct) item.typed.moveTo(yield* sys.getpid());
      found.push(item);
      if (template) text += `${runOn(template, item)}\n`;
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      failures.push(error.message);
    }
  }
  if (template) yield* out(text === '' ? '\n' : text);
  else yield* out(`${jsonText(found, compact ? 0 : 4)}\n`);
  if (failures.length > 0) throw new CliError(failures.join('\n'));
}

function runOn(template: Template, item: Inspected): string {
  try {
    return template.run(item.typed);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    if (!item.keepsRaw) throw new CliError(`template parsing error: ${error.message}`);
  }
  try {
    return template.run(item.raw, true);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    throw new CliError(`template parsing error: ${error.message}`);
  }
}

function jsonText(items: readonly Inspected[], indent: number): string {
  const text = JSON.stringify(
    items.map((item) => (item.keepsRaw ? item.raw : item.typed.toJson())),
    (_key, value: unknown) => plain(value),
    indent,
  );
  // When the client encodes the JSON itself, it escapes HTML characters as Go does.
  return items.some((item) => !item.keepsRaw) ? escapeHtml(text) : text;
}

/** Converts structs, durations and times to their JSON form. */
function plain(value: unknown): unknown {
  if (isGoObject(value)) return value.toJson();
  if (value instanceof GoDuration) return value.nanoseconds;
  if (value instanceof GoFileMode) return value.bits;
  if (value instanceof Uint8Array) return toBase64(value);
  return value instanceof GoTime ? value.text : value;
}
