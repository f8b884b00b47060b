/** Flags that name a PEM file, such as `--ca-cert FILE`. */
import { goQuote } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { WRONG_FLAG } from '../../../api/versions/index.ts';
import { CliError, messageOf } from '../errors.ts';
import { readUserFile } from '../files.ts';
import { inRelease } from '../release.ts';

/**
 * Reads the PEM file that a flag names. A bad file is reported as an invalid argument, because the real client
 * reads the file during flag parsing (`swarm/opts.go` PEMFile).
 */
export function* readPemFile(path: string, name: string, file: string): Sys<string> {
  const bad = (why: string) => {
    const problem = `invalid argument ${goQuote(file)} for "--${name}" flag: ${why}`;
    return new CliError(inRelease(WRONG_FLAG)(problem, path, `${path} [OPTIONS]`, ''), 125);
  };
  let text: string;
  try {
    text = yield* readUserFile(file);
  } catch (error) {
    throw bad(messageOf(error));
  }
  if (!/-----BEGIN [A-Z0-9 ]+-----/.test(text)) throw bad('file contents must be in PEM format');
  return text;
}
