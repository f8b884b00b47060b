/**
 * A stack file parsed into plain values (docker/cli: cli/compose/loader ParseYAML). The real client uses
 * go-yaml, whose version depends on the Docker release.
 */
import { inRelease } from '../release.ts';
import { COMPOSE_IS_NO_MAPPING, STACK_YAML } from '../../../api/versions/index.ts';
import {
  GoDate,
  GoFloat,
  NodeDecoder,
  YamlDocuments,
  YamlError,
  type YamlData,
} from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import { OldYamlDecoder, isNumber, type YamlValue } from './yaml-values.ts';

export type Dict = Record<string, unknown>;

export function isDict(value: unknown): value is Dict {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Keys whose mappings hold strings. Numbers in them are formatted as Go prints them. */
const TEXTS: readonly string[] = [
  'environment',
  'labels',
  'sysctls',
  'extra_hosts',
  'driver_opts',
  'options',
  'args',
];

export function parseCompose(text: string): Dict {
  const version = inRelease(STACK_YAML);
  try {
    return version === 2 ? parseOld(text) : parseNew(text);
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new CliError(version === 2 ? error.oldText : error.text);
  }
}

const noMapping = () => new CliError(inRelease(COMPOSE_IS_NO_MAPPING));

function parseOld(text: string): Dict {
  const node = new YamlDocuments(text, 2).next();
  const value = node && new OldYamlDecoder().value(node);
  if (!(value instanceof Map)) throw noMapping();
  return oldPlain(value, '', '') as Dict;
}

/**
 * Converts a go-yaml v2 value to plain objects. Rejects a key that parses as a boolean, such as `no`, like
 * docker/cli's `convertToStringKeysRecursive`.
 */
function oldPlain(value: YamlValue, path: string, parent: string): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (isNumber(value)) return numberOf(value.value, value.text, parent);
  if (!(value instanceof Map))
    return (value as readonly YamlValue[]).map((item, at) => oldPlain(item, `${path}[${at}]`, ''));
  const dict: Dict = {};
  const own = path.slice(path.lastIndexOf('.') + 1);
  for (const [key, item] of value) {
    if (typeof key !== 'string') {
      const place = path === '' ? 'at top level' : `in ${path}`;
      throw new CliError(`Non-string key ${place}: ${key === null ? '<nil>' : String(key)}`);
    }
    setField(dict, key, oldPlain(item, path === '' ? key : `${path}.${key}`, own));
  }
  return dict;
}

function numberOf(value: number, text: string, parent: string): number | string {
  if (!Number.isFinite(value)) throw new CliError(`json: unsupported value: ${text}`);
  return TEXTS.includes(parent) ? text : value;
}

function parseNew(text: string): Dict {
  const node = new YamlDocuments(text).next();
  const decoder = new NodeDecoder();
  const value = node ? decoder.value(node) : null;
  decoder.finish();
  const plain = newPlain(value);
  if (!isDict(plain) || value instanceof Map) throw noMapping();
  return plain;
}

/**
 * Converts YAML data from the newer go-yaml to plain objects. `own` is the value's key, and `parent` is the
 * key of the enclosing mapping.
 */
function newPlain(value: YamlData, own = '', parent = ''): unknown {
  if (typeof value === 'number' || typeof value === 'bigint' || value instanceof GoFloat)
    return numberOf(Number(value), String(value), parent);
  if (value instanceof GoDate) return TEXTS.includes(parent) ? String(value) : value.text;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => newPlain(item));
  if (value instanceof Map)
    throw new CliError('json: unsupported type: map[interface {}]interface {}');
  const dict: Dict = {};
  for (const [key, item] of Object.entries(value)) setField(dict, key, newPlain(item, key, own));
  return dict;
}

/** Sets a field safely, even for a key like `__proto__`, which plain assignment treats specially. */
export function setField(dict: Dict, key: string, value: unknown): void {
  Object.defineProperty(dict, key, {
    value,
    enumerable: true,
    writable: true,
    configurable: true,
  });
}
