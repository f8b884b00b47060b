/** Compiles the built-in failure demos from Markdown into the data that the simulator reads. */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import type * as DemoReader from '../../src/labs/demos/read-demo.ts';

const SOURCE = join(import.meta.dirname, '../../src');
const CONTENT = join(SOURCE, 'sim/loop/demos/content');
const COMPILED = join(SOURCE, 'sim/loop/demos/compiled.json');
const COMPILER = join(SOURCE, 'labs/demos/read-demo.ts');
/** The number in front of a demo's name sets its place in lists. */
const FILE = /^\d+-(.+)\.md$/;

/**
 * Compiles the demos to JSON, and throws on the first invalid one. Does nothing if the JSON is up to date,
 * because loading the parser takes a second.
 */
export function writeDemos(): void {
  const files = readdirSync(CONTENT).filter((file) => FILE.test(file));
  const inputs = [COMPILER, CONTENT, ...files.map((file) => join(CONTENT, file))];
  const changedAt = Math.max(...inputs.map((path) => statSync(path).mtimeMs));
  if (existsSync(COMPILED) && statSync(COMPILED).mtimeMs > changedAt) return;
  const { readDemo } = createRequire(import.meta.url)(COMPILER) as typeof DemoReader;
  const demos = files.sort().map((file) => {
    const reading = readDemo(FILE.exec(file)![1]!, readFileSync(join(CONTENT, file), 'utf8'));
    if (reading?.demo) return reading.demo;
    const { line = 1, text = 'add "type: demo"' } = reading?.problems.find((p) => p.isError) ?? {};
    throw new Error(`${join(CONTENT, file)}:${line}: ${text}`);
  });
  replaceFileSync(COMPILED, `${JSON.stringify(demos, null, 2)}\n`);
}
