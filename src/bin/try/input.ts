/** The files of `drydock try`: finding and reading the stack, and writing a Compose file's converted copy. */
import { createReadStream, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { isSamePath, withSlashes } from '../../backend/user-paths.ts';
import { replaceFileSync } from '../../host/node/write-file.ts';
import {
  composeIntro,
  composeText,
  conversionOf,
  errorText,
  gatherFiles,
  questionText,
  readStack,
  STACK_LIMITS,
} from '../../model/stack/index.ts';
import type { Conversion, StackPlan } from '../../model/stack/index.ts';
import { printError } from '../labs/print.ts';
import type { Options } from './options.ts';

const USUAL_NAMES = ['docker-stack', 'stack', 'compose', 'docker-compose'].flatMap((name) => [
  `${name}.yml`,
  `${name}.yaml`,
]);

/** A file that gets no report. `details` are further fields for `--json`. */
export class NoReport extends Error {
  readonly details: object;

  constructor(message: string, details: object) {
    super(message);
    this.details = details;
  }
}

const statOf = (path: string) => statSync(path, { throwIfNoEntry: false });

/** Reads just enough of an oversized file, even in UTF-16, to refuse it. */
const readStart = (path: string) =>
  buffer(
    createReadStream(path, { end: 2 * STACK_LIMITS.bytes + 4, ...(path === '-' && { fd: 0 }) }),
  );

function stackFileAt(path: string): string {
  if (path !== '-' && !statOf(path)) throw new Error(`${path}: no such file or directory`);
  if (!statOf(path)?.isDirectory()) return path;
  const name = USUAL_NAMES.find((each) => statOf(join(path, each)));
  if (!name) throw new Error(`${path} has none of these files: ${USUAL_NAMES.join(', ')}`);
  return join(path, name);
}

function filesOf(file: string) {
  const main = file === '-' ? 'stdin' : basename(file);
  const beside = (name: string) => join(dirname(file), name);
  return gatherFiles(
    main,
    async (name) => {
      if (name === main) return readStart(file);
      return statOf(beside(name))?.isFile() ? readStart(beside(name)) : undefined;
    },
    (folder) =>
      statOf(beside(folder))?.isDirectory()
        ? readdirSync(beside(folder), { recursive: true, encoding: 'utf8' }).map((name) =>
            withSlashes(name),
          )
        : [],
  );
}

const explanationOf = ({ changes }: Conversion) =>
  [composeIntro(), ...changes.map((change) => `  - ${composeText(change)}`)].join('\n');

/** Docker's error and, for a Compose file, what Swarm needs instead. */
export function refusal(error: string, conversion: Conversion | undefined, path: string): Error {
  if (!conversion) return new Error(error);
  const file = stackFileAt(path);
  const copy = join(dirname(file), basename(file) === 'stack.yml' ? 'swarm.yml' : 'stack.yml');
  const command = `To write a converted copy and test it, run:\n  drydock try --convert ${copy} ${file}`;
  const parts = [error, explanationOf(conversion), ...(conversion.text ? [command] : [])];
  return new NoReport(parts.join('\n\n'), {
    error,
    conversion: { changes: conversion.changes.map(composeText), file: conversion.text ?? null },
  });
}

/** Never overwrites a file with other contents. */
async function writeCopy(file: string, copy: string): Promise<void> {
  if (!isSamePath(dirname(copy), dirname(file)))
    throw new Error(
      `${copy} must be in the same folder as ${file}, so that relative paths stay valid`,
    );
  const input = await filesOf(file);
  const conversion = conversionOf(input);
  if (!conversion) {
    const reading = readStack(input);
    throw new Error(
      reading.kind === 'error' ? errorText(reading.error) : `${file} needs no conversion`,
    );
  }
  const { text } = conversion;
  if (text === undefined) throw new Error(explanationOf(conversion));
  if (!statOf(copy)) replaceFileSync(copy, text);
  else if (readFileSync(copy, 'utf8') !== text) throw new Error(`${copy} already exists`);
  printError(`${explanationOf(conversion)}\nThe converted copy is in ${copy}.\n`);
}

export async function planOf({ path, settings, convert }: Options): Promise<StackPlan> {
  const file = stackFileAt(path);
  if (convert !== undefined) await writeCopy(file, convert);
  const reading = readStack({ ...(await filesOf(convert ?? file)), ...settings });
  if (reading.kind === 'plan') return reading.plan;
  if (reading.kind === 'questions') {
    const questions = reading.questions.map(questionText);
    throw new NoReport(questions.join('\n'), { questions });
  }
  throw refusal(errorText(reading.error), reading.conversion, path);
}
