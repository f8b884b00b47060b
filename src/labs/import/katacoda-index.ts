/**
 * The `index.json` of a Katacoda or Killercoda scenario. People edit it by hand, so it is read as JSON5.
 * Untranslated: its messages are for lab authors.
 */
// The package's browser bundle would add polyfills and a serializer.
import parseJson5 from 'json5/lib/parse.js';
import { fileNamed } from '../format/paths.ts';
import { LAB_FILE } from '../format/problems.ts';
import { INDEX_FILE } from './scenario-file.ts';

const PAGE_FIELDS = [
  'title',
  'text',
  'verify',
  'answer',
  'solution',
  'code',
  'courseData',
  'background',
  'foreground',
] as const;
export type Page = { readonly [Field in (typeof PAGE_FIELDS)[number]]?: string };

export interface Asset {
  readonly file: string;
  readonly target?: string;
  readonly chmod?: string;
}

interface Scenario {
  readonly title?: string;
  readonly time?: string;
  readonly details: {
    readonly intro: Page;
    readonly finish: Page;
    readonly steps: readonly Page[];
    readonly assets: Readonly<Record<string, readonly Asset[]>>;
  };
  readonly environment: { readonly uilayout?: string; readonly uieditorpath?: string };
  readonly backend: { readonly imageid?: string };
}

/**
 * Reads a scenario's index; returns undefined if the files are not a scenario. Throws an error with a
 * readable message if the index is malformed.
 */
export function readIndex(files: ReadonlyMap<string, string>): Scenario | undefined {
  const text = fileNamed(files, INDEX_FILE);
  if (text === undefined) return undefined;
  try {
    return scenarioOf(parse(text));
  } catch (error) {
    // If the folder also has a lab, the invalid `index.json` may just be a file that the lab uses.
    if ([...files.keys()].some((name) => name.toLowerCase() === LAB_FILE)) return undefined;
    throw error;
  }
}

function parse(text: string): unknown {
  if (text.includes('\0')) throw new Error(`${INDEX_FILE}, line 1: save this file as UTF-8`);
  try {
    return parseJson5(text.replace(/\r\n?/g, '\n'));
  } catch (error) {
    const { message, lineNumber, columnNumber } = error as SyntaxError & Record<string, number>;
    // The JSON5 library reports an error at a line break as column 0 of the next line.
    const line = columnNumber === 0 ? Math.max(1, lineNumber! - 1) : lineNumber;
    const fault = message.replace(/^JSON5: | at \d+:\d+$/g, '');
    throw new Error(`${INDEX_FILE}, line ${line}: not valid JSON: ${fault}`, { cause: error });
  }
}

function scenarioOf(value: unknown): Scenario {
  const root = objectAt(value, 'the top level');
  const details = objectAt(root['details'], 'details');
  if (!(details['steps'] ?? details['intro'])) throw fault('details', 'have "steps" or an "intro"');
  const page = (own: unknown, path: string) => stringsAt(own, path, PAGE_FIELDS);
  const assets = Object.entries(objectAt(details['assets'], 'details.assets')).map(
    ([host, list]) => [host, listAt(list, `details.assets.${host}`, assetAt)] as const,
  );
  return {
    ...stringsAt(root, '', ['title', 'time']),
    details: {
      intro: page(details['intro'], 'details.intro'),
      finish: page(details['finish'], 'details.finish'),
      steps: listAt(details['steps'], 'details.steps', page),
      assets: Object.fromEntries(assets),
    },
    environment: stringsAt(root['environment'], 'environment', ['uilayout', 'uieditorpath']),
    backend: stringsAt(root['backend'], 'backend', ['imageid']),
  };
}

const fault = (path: string, must: string) => new Error(`${INDEX_FILE}: ${path} must ${must}`);

function assetAt(value: unknown, path: string): Asset {
  const { file, ...rest } = stringsAt(value, path, ['file', 'target', 'chmod']);
  if (file === undefined) throw fault(path, 'have a "file"');
  return { file, ...rest };
}

/** Whether a value is unset. Katacoda's scenario templates leave `""` and `[]` for unset values. */
const isEmpty = (value: unknown): boolean => !value || (Array.isArray(value) && value.length === 0);

function objectAt(value: unknown, path: string): Readonly<Record<string, unknown>> {
  if (isEmpty(value)) return {};
  if (typeof value !== 'object' || Array.isArray(value)) throw fault(path, 'be an object');
  return value as Record<string, unknown>;
}

function listAt<T>(value: unknown, path: string, read: (own: unknown, path: string) => T): T[] {
  if (isEmpty(value)) return [];
  if (!Array.isArray(value)) throw fault(path, 'be an array');
  return value.map((own, i) => read(own, `${path}[${i}]`));
}

function stringsAt<Field extends string>(value: unknown, path: string, fields: readonly Field[]) {
  const object = objectAt(value, path);
  const strings: { [Name in Field]?: string } = {};
  for (const field of fields) {
    const own = object[field];
    if (typeof own === 'string' || typeof own === 'number') strings[field] = String(own);
    else if (!isEmpty(own)) throw fault(path === '' ? field : `${path}.${field}`, 'be a string');
  }
  return strings;
}
