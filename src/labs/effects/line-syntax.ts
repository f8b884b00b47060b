/** The parts of a played line that its trace lacks, as the simulator's shell parses them. */
import {
  commandsOfScript,
  outputsOfScript,
  scriptsIn,
  substitutionsOfScript,
} from '../../linux/shell/syntax/script-commands.ts';
import { pathFrom } from './files.ts';

export function syntaxOf(text: string) {
  const scripts = scriptsIn(text);
  const commands = scripts.flatMap(commandsOfScript);
  return {
    commands,
    words: commands.flatMap(({ words }) => words.flatMap((word) => word ?? [])),
    /** The files that it redirects output to. */
    outputs: scripts.flatMap(outputsOfScript).filter((path) => path !== '/dev/null'),
    /** Whether it expands a command's output, other than the working directory. */
    mayVary: scripts
      .flatMap(substitutionsOfScript)
      .flatMap(commandsOfScript)
      .some(({ words }) => words[0] !== 'pwd'),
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
