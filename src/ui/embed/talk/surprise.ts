/**
 * The check of a script's command against its exit status. The page and `drydock labs` share it.
 * Untranslated: its messages are for authors.
 */
import { failureOf, type CommandFacts } from '../../../model/index.ts';

export interface Surprise {
  readonly text: string;
  /** Whether a `docker` command failed, or a command was mistyped. */
  readonly isMistake: boolean;
}

/** A line that tests a command's status, as `docker rm web || true` does, has only its own. */
const TESTS_STATUS = /\|\||^\s*(!|if|until|while)\s/;

/** Undefined if the command ended as its line says, or is still running and wasn't meant to fail. */
export function surpriseIn(facts: CommandFacts, isMeantToFail: boolean): Surprise | undefined {
  const isHandled = facts.status === 0 && facts.lines.some(({ text }) => TESTS_STATUS.test(text));
  const failure = isHandled ? undefined : failureOf(facts);
  if (isMeantToFail === (failure !== undefined)) return undefined;
  if (!failure) {
    const outcome = facts.status === undefined ? 'is still running' : 'succeeds';
    return { text: `this command is meant to fail, but ${outcome}`, isMistake: true };
  }
  const [error] = failure.error.trim().split('\n');
  return {
    text: `this command exits with ${failure.status}${error ? `: ${error}` : ''}`,
    isMistake: facts.notFound.length > 0 || facts.docker.some(({ status }) => status),
  };
}
