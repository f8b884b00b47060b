/** The parts of a played line that its trace lacks, as the simulator's shell parses them. */
import { commandsOfScript, outputsOfScript } from '../../linux/shell/syntax/script-commands';
import { pathFrom } from './files';
import { familyOf } from '../commands/synonyms';

/** The line, and the scripts that it hands to other shells. */
function scriptsIn(text: string): string[] {
  const inner = commandsOfScript(text).flatMap(({ words, sources }) => {
    const shell = words.findIndex((word = '') => word === 'ssh' || familyOf(word) === 'sh');
    return sources.flatMap((source, i) =>
      shell >= 0 && i > shell && /^['"]/.test(source) ? (words[i] ?? source.slice(1, -1)) : [],
    );
  });
  return [text, ...inner.flatMap(scriptsIn)];
}

export function syntaxOf(text: string) {
  const scripts = scriptsIn(text);
  const commands = scripts.flatMap(commandsOfScript);
  return {
    commands,
    words: commands.flatMap(({ words }) => words.flatMap((word) => word ?? [])),
    /** The files that it redirects output to. */
    outputs: scripts.flatMap(outputsOfScript).filter((path) => path !== '/dev/null'),
  };
}

/** The working directory after a line, or else when it starts a program. */
export function directoryIn(text: string, start: string | undefined, program?: string): string {
  let directory = pathFrom(start, '.');
  for (const { words, isInSubshell } of commandsOfScript(text)) {
    if (program !== undefined && words[0] === program) break;
    if (words[0] === 'cd' && (program !== undefined || !isInSubshell))
      directory = pathFrom(directory, words[1] ?? '~');
  }
  return directory;
}

export type LineSyntax = ReturnType<typeof syntaxOf>;
