/** A yes/no prompt (docker/compose: cmd/prompt). */
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import { out, readLine } from '../../invocation.ts';
import { isTrue } from './is-true.ts';

/** Asks a yes/no question. The default answer is "No". */
export function* ask(question: string): Sys<boolean> {
  if (!(yield* sys.isatty(0))) {
    yield* out(question);
    const [word] = (yield* readLine(0)).trim().split(/\s/);
    return isTrue(word);
  }
  // Prompt in the style of `Confirm` from the Go library AlecAivazis/survey.
  yield* out(`? ${question} (y/N) `);
  return /^y(es)?$/i.test((yield* readLine(0)).trim());
}
