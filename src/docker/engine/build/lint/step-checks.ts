/** Lint checks that run as each instruction is processed, with the variables in scope at that point. */
import type { IgnoreRules } from '../../../../api/index.ts';
import { cleanPath, trimSpace } from '../../../../lib/go-compat/index.ts';
import { splitWords } from '../dockerfile/split-words.ts';
import { expandWord, namesIn } from '../dockerfile/expansion.ts';
import type { LineRange } from '../dockerfile/failure.ts';
import type { Instruction } from '../dockerfile/instructions.ts';
import { nearestName } from '../dockerfile/suggest.ts';
import type { Linter } from './linter.ts';
import type { Dialect } from '../dockerfile/dialect.ts';

/** The state of the current build stage that the lint checks need. */
interface StageNow {
  readonly env: readonly string[];
  /** Names of the stage's ARGs so far. */
  readonly args: readonly string[];
  /** True if the stage has its own SHELL instruction. */
  readonly hasShell: boolean;
  /** The stage or one of its base stages has had a WORKDIR. */
  readonly hasWorkdir: boolean;
}

const SECRET =
  /(?:_|^)(?:apikey|auth|credential|credentials|key|password|pword|passwd|secret|token)(?:_|$)/i;
const PUBLIC = /(?:_|^)(?:public|file|version)(?:_|$)/i;

/** The checks for one stage. Tracks the instructions that may appear only once. */
export class StepChecks {
  private readonly linter: Linter;
  private readonly dialect: Dialect;
  private readonly ignored: IgnoreRules | undefined;
  private readonly last = new Map<string, LineRange | undefined>();

  constructor(linter: Linter, dialect: Dialect, ignored: IgnoreRules | undefined) {
    this.linter = linter;
    this.dialect = dialect;
    this.ignored = ignored;
  }

  check(instruction: Instruction, stage: StageNow): void {
    const { linter } = this;
    const { kind, lines, original } = instruction;
    const command = /^\S*/.exec(original)![0];
    this.checkVariables(instruction, stage);
    switch (kind) {
      case 'env':
      case 'label':
        if (this.isLegacy(original))
          for (const _pair of instruction.pairs)
            linter.warn('LegacyKeyValueFormat', lines, command);
        if (kind === 'env')
          for (const { key } of instruction.pairs) this.checkSecret('ENV', key, lines);
        return;
      case 'arg':
        for (const { key } of instruction.args) this.checkSecret('ARG', key, lines);
        return;
      case 'cmd':
      case 'entrypoint':
        this.checkOnce(kind, command, lines);
        if (instruction.command.shell && !stage.hasShell)
          linter.warn('JSONArgsRecommended', lines, command);
        return;
      case 'healthcheck':
        return this.checkOnce(kind, command, lines);
      case 'workdir': {
        const path = expandWord(instruction.text, stage.env, this.dialect);
        if (!stage.hasWorkdir && !path.startsWith('/'))
          linter.warn('WorkdirRelativePath', lines, path);
        return;
      }
      case 'expose':
        for (const word of instruction.words) this.checkPort(word, lines);
        return;
      case 'add':
      case 'copy':
        return this.checkSources(instruction, stage.env);
    }
  }

  private isLegacy(original: string): boolean {
    const rest = trimSpace(original.replace(/^\S+/, ''));
    return !(splitWords(rest, this.dialect.escape)[0] ?? '=').includes('=');
  }

  private checkSecret(command: string, name: string, lines: LineRange | undefined): void {
    if (SECRET.test(name) && !PUBLIC.test(name))
      this.linter.warn('SecretsUsedInArgOrEnv', lines, command, name);
  }

  /** Warns about the earlier occurrence of a repeated instruction, since that one has no effect. */
  private checkOnce(kind: string, command: string, lines: LineRange | undefined): void {
    if (this.last.has(kind))
      this.linter.warn('MultipleInstructionsDisallowed', this.last.get(kind), command);
    this.last.set(kind, lines);
  }

  private checkPort(word: string, lines: LineRange | undefined): void {
    const protocol = word.split('/')[1] ?? '';
    if (protocol !== protocol.toLowerCase()) this.linter.warn('ExposeProtoCasing', lines, word);
    if (word.includes(':')) this.linter.warn('ExposeInvalidFormat', lines, word);
  }

  private checkSources(
    instruction: Extract<Instruction, { kind: 'add' | 'copy' }>,
    env: readonly string[],
  ): void {
    const { ignored, linter } = this;
    if (!ignored || instruction.from !== '') return;
    const command = instruction.kind === 'add' ? 'Add' : 'Copy';
    for (const path of instruction.paths.slice(0, -1)) {
      const source = expandWord(path, env, this.dialect);
      if (ignored.matches(cleanPath(source).replace(/^\/+/, '')) === true)
        linter.warn('CopyIgnoredFile', instruction.lines, command, source);
    }
  }

  private checkVariables(instruction: Instruction, { env, args }: StageNow): void {
    const names = env.map((entry) => entry.slice(0, entry.indexOf('=')));
    for (const word of expandedWords(instruction))
      for (const name of namesIn(word, env, this.dialect).unknown)
        if (!args.includes(name)) {
          const near = nearestName(name, names, true) ?? '';
          this.linter.warn('UndefinedVar', instruction.lines, name, near);
        }
  }
}

/** The instruction's words in which variables are expanded. */
function expandedWords(instruction: Instruction): readonly string[] {
  switch (instruction.kind) {
    case 'env':
    case 'label':
      return instruction.pairs.flatMap(({ key, value }) => [key, value]);
    case 'add':
    case 'copy':
      return [instruction.chown, instruction.chmod, instruction.checksum, ...instruction.paths];
    case 'workdir':
    case 'user':
    case 'stopsignal':
      return [instruction.text];
    case 'volume':
      return instruction.words;
    case 'arg':
      return instruction.args.flatMap(({ value }) => value ?? []);
    default:
      return [];
  }
}
