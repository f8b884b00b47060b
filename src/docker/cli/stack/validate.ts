/**
 * Validation of a Compose file against its version's rules. Like docker/cli's `schema.Validate`, it reports
 * the most specific error on one line.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { inRelease } from '../release.ts';
import { COMPOSE_VERSIONS } from '../../../api/versions/index.ts';
import { parseDuration } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import { isDict, type Dict } from './document.ts';
import { COMPOSE, type Rule } from './rules.ts';

interface Problem {
  readonly path: readonly string[];
  readonly isType: boolean;
  readonly text: string;
}

const HUMAN: Readonly<Record<string, string>> = wordTable({ object: 'mapping', array: 'list' });

/** The file's declared version. A file without one is a version 1 file. */
export function versionOf(config: Dict): string {
  const { version } = config;
  if (version === undefined) return inRelease(COMPOSE_VERSIONS).unnamed;
  const text = typeof version === 'string' ? version : JSON.stringify(version);
  return text === '3' ? inRelease(COMPOSE_VERSIONS).three : text;
}

function typeOf(value: unknown): string {
  if (value === null || value === undefined) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number';
  return typeof value;
}

function hasType(rule: Rule, value: unknown): boolean {
  const type = typeOf(value);
  if (rule.types.length === 0) return true;
  return rule.types.includes(type) || (type === 'integer' && rule.types.includes('number'));
}

function typeText(types: readonly string[]): string {
  const names = types.map((type) => HUMAN[type] ?? type);
  if (names.length < 2) return `must be a ${names[0] ?? ''}`;
  return `must be a ${names.slice(0, -1).join(', ')} or ${names.at(-1)!}`;
}

/**
 * gojsonschema's scores for a match and for an error. If a value matches none of a rule's alternatives, the
 * errors of the highest-scoring alternative are reported.
 */
const FITS = 3;
const PROBLEM = -2;
const NAME = /^[a-zA-Z0-9._-]+$/;

class Check {
  private readonly version: number;
  readonly complaints: Problem[] = [];
  private score = 0;

  constructor(version: number) {
    this.version = version;
  }

  value(rule: Rule, value: unknown, path: readonly string[]): void {
    if (rule.oneOf) return this.oneOf(rule.oneOf, value, path);
    if (!hasType(rule, value)) return this.add(path, typeText(rule.types), true);
    this.score += FITS;
    if (rule.minimum !== undefined && Number(value) < rule.minimum)
      this.add(path, `Must be greater than or equal to ${rule.minimum}`, false);
    if (rule.format) this.format(rule.format, value, path);
    if (rule.values && !rule.values.includes(String(value))) {
      const allowed = rule.values.map((each) => JSON.stringify(each)).join(', ');
      this.add(path, `${path.join('.')} must be one of the following: ${allowed}`, false);
    }
    if (Array.isArray(value)) this.list(rule, value, path);
    else if (isDict(value)) this.mapping(rule, value, path);
  }

  private list(rule: Rule, value: readonly unknown[], path: readonly string[]): void {
    if (rule.items)
      for (const [i, item] of value.entries()) this.value(rule.items, item, [...path, String(i)]);
    if (!rule.unique) return;
    const seen = new Map<string, number>();
    for (const [i, item] of value.entries()) {
      const text = JSON.stringify(item);
      const before = seen.get(text);
      if (before !== undefined) this.add(path, `array items[${before},${i}] must be unique`, false);
      seen.set(text, i);
    }
  }

  private mapping(rule: Rule, value: Dict, path: readonly string[]): void {
    for (const name of rule.required ?? [])
      if (value[name] === undefined) this.add(path, `${name} is required`, false);
    for (const [name, item] of Object.entries(value)) {
      const next = [...path, name];
      if (name.startsWith('x-') && this.version >= (rule.extensionsSince ?? Infinity)) continue;
      const field = rule.fields
        ? Object.hasOwn(rule.fields, name) && rule.fields[name]
        : rule.items;
      if (!field && (rule.open || this.version >= (rule.openSince ?? Infinity))) continue;
      const isKnown =
        field && (!rule.named || NAME.test(name)) && (field.since ?? 0) <= this.version;
      if (!isKnown) this.add(path, `Additional property ${name} is not allowed`, false);
      else this.value(field, item, next);
    }
  }

  /** If no alternative matches, reports the errors of the closest one. */
  private oneOf(rules: readonly Rule[], value: unknown, path: readonly string[]): void {
    let closest: Check | undefined;
    for (const rule of rules.filter(({ since = 0 }) => since <= this.version)) {
      const check = new Check(this.version);
      check.value(rule, value, path);
      if (check.complaints.length === 0) {
        this.score += FITS;
        return;
      }
      if (!closest || check.score > closest.score) closest = check;
    }
    this.complaints.push(...closest!.complaints);
    this.score += closest!.score + PROBLEM;
  }

  /**
   * Checks a JSON schema `format` constraint. Only `duration` is implemented, because docker/cli accepts any
   * value for its other formats.
   */
  private format(format: string, value: unknown, path: readonly string[]): void {
    if (typeof parseDuration(String(value)) === 'number') return;
    this.add(path, `Does not match format '${format}'`, false);
  }

  private add(path: readonly string[], text: string, isType: boolean): void {
    this.complaints.push({ path, text, isType });
    this.score += PROBLEM;
  }
}

export function validate(config: Dict, version: string): void {
  const match = /^3\.(\d\d?)$/.exec(version);
  const number = match ? 30 + Number(match[1]) : 0;
  if (number === 0 || number > 30 + inRelease(COMPOSE_VERSIONS).newest)
    throw new CliError(`unsupported Compose file version: ${version}`);
  const check = new Check(number);
  check.value(COMPOSE, config, []);
  let worst: Problem | undefined;
  for (const problem of check.complaints) {
    const deeper = problem.path.length - (worst?.path.length ?? -1);
    if (deeper > 0 || (deeper === 0 && problem.isType && !worst!.isType)) worst = problem;
  }
  if (!worst) return;
  const field = worst.path.length === 0 ? '(root)' : worst.path.join('.');
  throw new CliError(`${field} ${worst.text}`);
}
