/**
 * The calls that a lesson's script would make, for when it hasn't run and so has left no trace.
 * Untranslated: the strings are commands.
 */
import type { DockerLine } from '../../api/index.ts';
import { readDockerLine } from '../../docker/cli/index.ts';
import { scriptsIn } from '../../linux/shell/syntax/script-commands.ts';
import { flagValues } from '../../model/commands/facts.ts';
import { lessonCommands, withoutBlanks } from './lesson-words.ts';

export interface PlannedCall {
  readonly words: readonly string[];
  readonly docker?: DockerLine | undefined;
}

const STARTS = ['container run', 'container create', 'service create'];
const EXECUTES = [...STARTS, 'container exec', 'compose exec', 'compose run'];

/** Includes the programs that it runs in containers and in other shells. */
export function plannedCalls(script: string): PlannedCall[] {
  const commands = scriptsIn(withoutBlanks(script)).flatMap(lessonCommands);
  return commands.flatMap((words) => {
    const docker = words[0] === 'docker' ? dockerLineOf(words.slice(1)) : undefined;
    const inner = docker && EXECUTES.includes(docker.command) ? docker.args.slice(1) : [];
    return [{ words, docker }, ...(inner.length > 0 ? [{ words: inner }] : [])];
  });
}

const hasBadFlag = (words: readonly string[]) => readDockerLine(words)?.usage?.kind === 'bad-flag';
/** Finding a bad flag takes one parse for each flag, so the words to read and to skip are limited. */
const MAX_WORDS = 60;
const MAX_SKIPPED = 8;

/** Skips the flags that the client rejects: one that it no longer has, or `--replicas $N` before expansion. */
function dockerLineOf(words: readonly string[]): DockerLine | undefined {
  const line = readDockerLine(words);
  if (line?.usage?.kind !== 'bad-flag' || words.length > MAX_WORDS) return line;
  const kept = [] as string[];
  const rest = [...words];
  while (rest.length > 0 && words.length - kept.length - rest.length <= MAX_SKIPPED) {
    const word = rest.shift()!;
    const [next = ''] = rest;
    const isBad =
      word[0] === '-' && hasBadFlag([...kept, word]) && hasBadFlag([...kept, word, next]);
    if (!isBad) kept.push(word);
    else if (!word.includes('=') && next[0] !== '-' && rest.length > 1) rest.shift();
  }
  return readDockerLine(kept);
}

/** The image that a call starts, followed by the container's command. */
export const startedBy = ({ docker }: PlannedCall): readonly string[] =>
  docker && STARTS.includes(docker.command) ? docker.args : [];

export function imagesMadeBy({ docker }: PlannedCall): string[] {
  if (!docker) return [];
  const isRenamed = ['image tag', 'container commit'].includes(docker.command);
  return isRenamed ? docker.args.slice(1) : flagValues(docker, 'tag');
}

/** `valued` lists the flags that take the next word. */
export const operandsOf = (words: readonly string[], valued: readonly string[] = []): string[] =>
  words.filter((word, i) => !word.startsWith('-') && !valued.includes(words[i - 1] ?? ''));

const GIT_FLAGS = '-b --branch -C -c --config --depth --filter -j --jobs -o --origin'.split(' ');

/** The repository of a `git clone`, followed by the folder if it names one. */
export function clonedBy({ words }: PlannedCall): string[] {
  const [program, verb, ...rest] = operandsOf(words, GIT_FLAGS);
  return program === 'git' && verb === 'clone' ? rest : [];
}

const INSTALL_FLAGS = '-r --requirement -c -t --target --prefix --virtual --omit'.split(' ');

/** The packages that a call installs, if it uses one of these package managers. */
export function installedBy({ words }: PlannedCall, managers: readonly string[]): string[] {
  const operands = operandsOf(words, INSTALL_FLAGS);
  // As in `python -m pip`, the manager needn't come first.
  const at = operands.findIndex((word) => managers.includes(word));
  const [verb = '', ...names] = at < 0 ? [] : operands.slice(at + 1);
  return ['install', 'add', 'i'].includes(verb) ? names : [];
}

export const SYSTEM_MANAGERS = ['apk', 'apt', 'apt-get', 'dnf', 'yum'];
