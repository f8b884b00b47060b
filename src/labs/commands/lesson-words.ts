/**
 * The words of a lesson's commands, as the shell parses them.
 * Untranslated: the strings are commands.
 */
import { fullCommandName } from '../../api/index.ts';
import {
  commandsOfScript,
  hereDocumentsOfScript,
} from '../../linux/shell/syntax/script-commands.ts';

/** The shell would read a blank such as `<container id>` as two redirections. */
export const withoutBlanks = (text: string): string =>
  text.replace(/(?<!<)<\p{L}[^<>\n|;&]{0,60}(?<! | \d)>/gu, () => '${blank}');

/** A command without `sudo`, with `docker compose` for `docker-compose`, and with `docker` for `podman`. */
export function plainWords(words: readonly string[]): string[] {
  const start = words[0] === 'sudo' ? words.findIndex((word, i) => i > 0 && word[0] !== '-') : 0;
  const own = words.slice(Math.max(0, start));
  if (own[0] === 'podman') return own.with(0, 'docker');
  return own[0] === 'docker-compose' ? ['docker', 'compose', ...own.slice(1)] : own;
}

/** A word that the shell expands stays as it is written. */
const wordLists = (text: string) =>
  commandsOfScript(withoutBlanks(text)).map(({ words, sources }) =>
    words.map((word, i) => word ?? sources[i]!),
  );

export const lessonCommands = (text: string): string[][] => wordLists(text).map(plainWords);

/** The words whose quotes change nothing, each with its spelling. */
const literalsIn = (text: string) =>
  commandsOfScript(text).flatMap(({ words, sources }) =>
    words.flatMap((word, i) =>
      word === undefined || /^[^'"]*[*?~{[]/.test(sources[i]!)
        ? []
        : [[word, sources[i]!] as const],
    ),
  );

/** A line with the quotes that `model` has on the same words. */
export function quotedLike(text: string, model: string): string {
  const spellings = new Map(literalsIn(model));
  let line = `${text} `;
  for (const [word, source] of literalsIn(text))
    line = line.replace(` ${source} `, () => ` ${spellings.get(word) ?? source} `);
  return line.trimEnd();
}

export const isDockerLine = (text: string): boolean => lessonCommands(text)[0]?.[0] === 'docker';

export const changesDirectory = (text: string): boolean =>
  lessonCommands(text).some(([program]) => program === 'cd');

/** Everything that a script hands to its programs: their words and their here-documents. */
export const lessonWords = (text: string): string[] => [
  ...lessonCommands(text).flat(),
  ...hereDocumentsOfScript(withoutBlanks(text)),
];

/** The arguments of each `chaos` command. */
export const chaosCallsIn = (text: string): string[][] =>
  lessonCommands(text).flatMap(([program, ...args]) => (program === 'chaos' ? [args] : []));

/** Programs that run their arguments as a command. */
const WRAPPERS = new Set(['ssh', 'sudo', 'time', 'timeout', 'watch', 'xargs']);

/** The `docker` calls, by full name. It does without the client's own parser, which is a large download. */
export function dockerCallsIn(text: string) {
  return wordLists(text)
    .flatMap((words) => (WRAPPERS.has(words[0]!) ? wordLists(words.join(' ')) : [words]))
    .flatMap((words) => {
      const at = words.findIndex((word) => /^(docker(-compose)?|podman)$/.test(word));
      if (at < 0 || (at > 0 && !WRAPPERS.has(words[0]!))) return [];
      const [, first = '', ...rest] = plainWords(words.slice(at));
      const [noun = '', verb = first === 'inspect' ? '' : rest.shift()] = fullCommandName(
        `docker ${first}`,
      ).split(' ');
      return { noun, verb, name: `${noun} ${verb}`, args: rest };
    });
}
