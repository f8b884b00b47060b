/**
 * Function coverage for each unit test. The plugin makes every function set its own byte in a global array, which
 * `record-tests.ts` reads. V8's coverage would turn off optimization, and so distort the tests' costs.
 */
import { appendFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parseSync, Visitor, type ArrowFunctionExpression, type Function } from 'oxc-parser';
import { normalizePath, type Plugin } from 'vite';
import { root } from '../install.mjs';

/** The file of a recording that names the functions, one per line, in the order of their bytes. */
export const FUNCTION_NAMES = 'functions.txt';
const NAME_LENGTH = 60;

/** Marks each function in the source. `indexOf` gets a name that edits elsewhere in the file leave alone. */
export function marked(file: string, source: string, indexOf: (name: string) => number): string {
  const insertions: [at: number, text: string][] = [];
  const counts = new Map<string, number>();
  function mark({ start, end, body }: Function | ArrowFunctionExpression): void {
    if (!body) return;
    const opening = source.slice(start, Math.min(end, start + NAME_LENGTH)).replace(/\s+/g, ' ');
    counts.set(opening, (counts.get(opening) ?? 0) + 1);
    // The guard is for functions whose text is run in another thread.
    const set = `globalThis.$ran && ($ran[${indexOf(`${file} ${counts.get(opening)} ${opening}`)}] = 1)`;
    if (body.type === 'BlockStatement') insertions.push([body.start + 1, `${set};`]);
    else insertions.push([body.start, `(${set}, `], [body.end, ')']);
  }
  new Visitor({
    FunctionDeclaration: mark,
    FunctionExpression: mark,
    ArrowFunctionExpression: mark,
  }).visit(parseSync(file, source).program);
  insertions.sort(([a], [b]) => a - b);
  const pieces = insertions.map(([at, text], i) => text + source.slice(at, insertions[i + 1]?.[0]));
  return source.slice(0, insertions[0]?.[0]) + pieces.join('');
}

export function markFunctions(recording: string): Plugin {
  const indexes = new Map<string, number>();
  return {
    name: 'drydock-mark-functions',
    enforce: 'pre',
    transform: {
      filter: {
        id: {
          include: /\/(src|workers)\/.*\.(tsx?|mjs)$/,
          exclude: /\.test\.tsx?$|\/(testdata|node_modules)\/|\?/,
        },
      },
      handler(source, id) {
        let added = '';
        const code = marked(normalizePath(relative(root, id)), source, (name) => {
          if (!indexes.has(name)) {
            indexes.set(name, indexes.size);
            added += `${name}\n`;
          }
          return indexes.get(name)!;
        });
        appendFileSync(join(recording, FUNCTION_NAMES), added);
        return { code, map: null };
      },
    },
  };
}
