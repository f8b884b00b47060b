/** The notices that every language has for what it accepts but doesn't implement. */
import { english } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';

/** The caller makes sure that a process reports each option only once. */
export function* reportIgnored(subject: string, what: string): Sys<void> {
  yield* sys.notice(subject, english`${what} has no effect`);
  yield* sys.attempt(sys.sayNotSimulated(`${subject}: not simulated: ${what} has no effect\n`));
}

/** For a library that collects a large or slow input, which the real one streams. */
export const reportHeld = (subject: string): Sys<boolean> =>
  sys.notice(
    subject,
    english`Drydock holds all of the data in memory, while the real program handles it in parts.`,
  );
