/** The notice that every language prints for an option that it accepts but doesn't implement. */
import { english } from '../../lib/base';
import { sys, type Sys } from '../../linux/kernel';

/** The caller makes sure that a process reports each option only once. */
export function* reportIgnored(subject: string, what: string): Sys<void> {
  yield* sys.notice(subject, english`${what} has no effect`);
  yield* sys.attempt(sys.write(2, `${subject}: not simulated: ${what} has no effect\n`));
}
