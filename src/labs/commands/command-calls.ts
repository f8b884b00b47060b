/**
 * The commands in a lab's text, as the simulator's shell and `docker` client parse them. Tools that rewrite a
 * command use this. What a command does is never guessed from its text: a rehearsal shows it.
 * Untranslated: the strings are commands.
 */
import type { DockerLine } from '../../api/index.ts';
import { readDockerLine } from '../../docker/cli/index.ts';
import { singleQuote } from '../../lib/base/index.ts';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands.ts';

export interface Call extends Pick<DockerLine, 'flags' | 'args'> {
  /** The program. For `docker`, the object and the verb: "container run". For `chaos`, "chaos crash". */
  readonly name: string;
  /** The words up to the flags, as they are written: "docker compose -f a.yml up". */
  readonly head: string;
  /** Writes one of its values for the shell. A word that the shell expands stays as it is. */
  readonly quote: (word: string) => string;
  /** The whole text, with something else in place of this call. */
  readonly replacedBy: (other: string) => string;
}

const escaped = (text: string) =>
  text.replace(/\W/g, (sign) => (sign === '\n' ? sign : `\\${sign}`));

export function callsIn(text: string): Call[] {
  return commandsOfScript(text).flatMap(({ words: known, sources }) => {
    if (sources.length === 0) return [];
    const words = known.map((word, i) => word ?? sources[i]!);
    const line = words[0] === 'docker' ? readDockerLine(words.slice(1)) : undefined;
    const isDocker = line !== undefined && !line.usage;
    const isNamed = (_: string, i: number) =>
      readDockerLine(words.slice(1, i + 1))?.command === line!.command;
    const length = isDocker ? words.findIndex(isNamed) + 1 : words[0] === 'chaos' ? 2 : 1;
    const place = new RegExp(sources.map(escaped).join(String.raw`(?:\s|\\\n)+`));
    return {
      name: isDocker ? line.command : words.slice(0, length).join(' '),
      flags: isDocker ? line.flags : [],
      args: isDocker ? line.args : words.slice(length),
      head: sources.slice(0, length).join(' '),
      quote: (word) =>
        sources[words.indexOf(word)] ??
        (/^[\w.,:/=@+-]+$/.test(word) || words.some((each, i) => !known[i] && each.endsWith(word))
          ? word
          : singleQuote(word)),
      replacedBy: (other) => text.replace(place, () => other),
    };
  });
}

export const flagText = ({ quote }: Call, [name, value]: Call['flags'][number]): string =>
  value === 'true' ? `--${name}` : `--${name}=${quote(value)}`;

/** A call on one line, with long flags. */
export const callText = (call: Call): string =>
  [call.head, ...call.flags.map((flag) => flagText(call, flag)), ...call.args.map(call.quote)].join(
    ' ',
  );

/** The text that a call is part of, after a change to that call. */
export const rewritten = (call: Call, change: Partial<Call>): string =>
  call.replacedBy(callText({ ...call, ...change }));

/** The host's port in a flag that publishes one. */
export const hostPortOf = ([name, value]: Call['flags'][number]): string | undefined =>
  /^publish(-add)?$/.test(name)
    ? /(?<=published=)\d+|(?<=^|:)\d+(?=:\d+(\/\w+)?$)/.exec(value)?.[0]
    : undefined;
