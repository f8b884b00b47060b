/** The gradebook file of `drydock grade` and `drydock grades`. */
import { appendFileSync, existsSync, readFileSync, statSync } from 'node:fs';
import { PRIVATE, replaceFileSync, writeError } from '../../host/node/write-file.ts';
import { decodeTextFile } from '../../labs/files/index.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { printError } from '../labs/print.ts';
import { causeOf } from './command.ts';
import { lockFile, type Lock } from './lock.ts';

/** Needs no lock, because a writer only replaces the file whole, or appends to it. */
export function readBook(path: string): gradebook.Gradebook {
  try {
    if (statSync(path).size > gradebook.BOOK_MAX_BYTES) throw new Error(gradebook.BOOK_TOO_LARGE);
    return new gradebook.Gradebook(gradebook.readGradebook(decodeTextFile(readFileSync(path))));
  } catch (error) {
    throw new Error(`${path}: ${causeOf(error)}`);
  }
}

/** Waits to be the only writer, until `release`. It creates a missing file, and appends every change at once. */
export async function openBook(path: string) {
  const lock = await lockFile(path, (holder) =>
    printError(`Waiting for another command (${holder}) to finish with ${path} ...`),
  );
  try {
    return { book: writableBook(path, lock), release: lock.release };
  } catch (error) {
    lock.release();
    throw error;
  }
}

function writableBook(path: string, lock: Lock): gradebook.Gradebook {
  const book = existsSync(path) ? readBook(path) : new gradebook.Gradebook();
  lock.check();
  // Rewriting drops replaced records, and half a line that an interruption may have left.
  replaceFileSync(path, gradebook.writeGradebook(book.records), PRIVATE);
  let failure: Error | undefined;
  book.onChange = (record) => {
    // A record after half a line would damage the file.
    if (failure) throw failure;
    lock.check();
    try {
      appendFileSync(path, gradebook.recordLine(record));
    } catch (error) {
      throw (failure = writeError(path, error));
    }
  };
  return book;
}

/** The students without a total, and the way to answer the questions that only the page asks. */
export function lackLines(lacks: readonly gradebook.Lack[]): string[] {
  const lines = lacks.map(gradebook.lackText);
  if (lacks.some(({ kind }) => ['namesakes', 'changed', 'renamed'].includes(kind)))
    lines.push("To decide what counts, add the gradebook or the files on the teacher's Grade tab.");
  return lines;
}

/** Replaces line breaks with spaces, so that a student's name or a file name can't fake a line of output. */
export const oneLine = (text: string): string => text.replace(/[\r\n]+/g, ' ');
