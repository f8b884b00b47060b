/**
 * The words of a lesson's commands, as the shell parses them.
 * Untranslated: the strings are commands.
 */
import { commandsOfScript } from '../../linux/shell/syntax/script-commands';

/** The shell would read a blank such as `<container id>` as two redirections. */
export const withoutBlanks = (text: string): string =>
  text.replace(/(?<!<)<\p{L}[^<>\n|;&]{0,60}(?<! | \d)>/gu, () => '${blank}');

/** A command without `sudo`, and with `docker compose` for `docker-compose`. */
export function plainWords(words: readonly string[]): string[] {
  const start = words[0] === 'sudo' ? words.findIndex((word, i) => i > 0 && word[0] !== '-') : 0;
  const own = words.slice(Math.max(0, start));
  return own[0] === 'docker-compose' ? ['docker', 'compose', ...own.slice(1)] : own;
}

/** A word that the shell expands stays as it is written. */
export const lessonCommands = (text: string): string[][] =>
  commandsOfScript(withoutBlanks(text)).map(({ words, sources }) =>
    plainWords(words.map((word, i) => word ?? sources[i]!)),
  );

export const isDockerLine = (text: string): boolean => lessonCommands(text)[0]?.[0] === 'docker';
