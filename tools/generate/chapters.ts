/**
 * Assembles the labs of the course "Ship it" from `src/labs/ship`. A lab must be whole, so that it can be assigned
 * alone, but the chapters share their app, their drills and their solutions. A source has three additions:
 *
 * - `@include PATH` inserts a file. Whatever precedes it on its line precedes each of the file's lines.
 * - `@set NAME VALUE` defines a value for the rest of the chapter.
 * - `@NAME@` inserts that value.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFileSync } from '../../src/host/node/write-file.ts';

const LABS = join(import.meta.dirname, '../../src/labs');

function expand(folder: string, path: string, values: Map<string, string>): string[] {
  const written = readFileSync(join(folder, path), 'utf8').trimEnd().split(/\r?\n/);
  return written.flatMap((text) => {
    const line = text.replace(/@([a-z]+)@/g, (_, name: string) => {
      if (!values.has(name)) throw new Error(`${path}: "${name}" has no value`);
      return values.get(name)!;
    });
    const [, name, value = ''] = /^@set (\w+) ?(.*)/.exec(line) ?? [];
    if (name) values.set(name, value);
    const [, prefix, included] = /^(.*)@include (\S+)$/.exec(line) ?? [];
    if (included) return expand(folder, included, values).map((own) => (prefix + own).trimEnd());
    return name ? [] : line;
  });
}

export function writeChapters(labs = LABS): void {
  const folder = join(labs, 'ship');
  // Earlier releases have no course.
  for (const file of existsSync(folder) ? readdirSync(join(folder, 'chapters')) : []) {
    if (!file.endsWith('.md')) continue;
    const text = `${expand(folder, `chapters/${file}`, new Map()).join('\n')}\n`;
    const lab = join(labs, 'content/7-ship', file.slice(0, -'.md'.length), 'lab.md');
    if (!existsSync(lab) || readFileSync(lab, 'utf8') !== text) replaceFileSync(lab, text);
  }
}
