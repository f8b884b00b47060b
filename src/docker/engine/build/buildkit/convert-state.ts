/** State shared by a stage's instructions while they are converted to operations. */
import type { CommandLine, Instruction } from '../dockerfile/instructions.ts';
import { expandWord, expandWords } from '../dockerfile/expansion.ts';
import type { IgnoreRules } from '../../../../api/index.ts';
import type { ByRelease } from '../../../../api/versions/index.ts';
import type { Linter } from '../lint/linter.ts';
import type { LlbNode, StepResources } from './llb.ts';
import type { NamedContext, StagePlan, StagesPlan } from './stages.ts';
import type { Dialect } from '../dockerfile/dialect.ts';

const DEFAULT_SHELL: readonly string[] = Object.freeze(['/bin/sh', '-c']);
const HISTORY_COMMENT = 'buildkit.dockerfile.v0';

export interface ConvertOptions {
  readonly buildArgs: ReadonlyMap<string, string>;
  readonly labels: ReadonlyMap<string, string>;
  /** The target platform; '' for the host's platform. */
  readonly platform: string;
  readonly dialect: Dialect;
  readonly forcePull: boolean;
  /** Docker enables merges, which `--link` needs, only with the containerd image store. */
  readonly canMerge: boolean;
  readonly network: string;
  /** Extra /etc/hosts entries, each as "name:address". */
  readonly extraHosts: readonly string[];
  readonly resources?: StepResources | undefined;
  readonly plan: StagesPlan;
  /**
   * The build graph node for the build context. The final node is created once all paths needed from the
   * context are known.
   */
  readonly context: LlbNode;
  /** Returns the build graph node for a named context other than the main one. */
  readonly folder: (context: NamedContext) => LlbNode;
  /** Receives style warnings. */
  readonly linter: Linter | undefined;
  readonly ignored: IgnoreRules | undefined;
  readonly inRelease: <T>(difference: ByRelease<T>) => T;
}

/** Sets an environment variable. An existing variable moves to the end of the list (`EnvList.AddOrReplace`). */
export function addEnvironment(state: StagePlan, name: string, value: string): void {
  state.env = state.env.filter((entry) => entry.split('=')[0] !== name);
  state.env.push(`${name}=${value}`);
}

export function commit(state: StagePlan, text: string, withLayer: boolean): void {
  state.image.history.push({
    created: '',
    createdBy: text,
    comment: HISTORY_COMMENT,
    emptyLayer: !withLayer,
  });
}

/** Returns a command's arguments, with the shell prepended for the shell form, like BuildKit's `withShell`. */
export function commandWords({ image }: StagePlan, command: CommandLine): string[] {
  if (!command.shell) return [...command.words];
  const { Shell: shell } = image.config;
  return [...(shell && shell.length > 0 ? shell : DEFAULT_SHELL), command.words.join(' ')];
}

export class Words {
  readonly env: readonly string[];
  readonly dialect: Dialect;

  constructor(env: readonly string[], dialect: Dialect) {
    this.env = env;
    this.dialect = dialect;
  }
  one(text: string): string {
    return expandWord(text, this.env, this.dialect);
  }
  many(text: string): string[] {
    return expandWords(text, this.env, this.dialect);
  }
}

/**
 * Returns the key that identifies a step in the UI's build reports: its stage index and its position in the
 * stage. ONBUILD triggers get ''.
 */
export function stepOf(state: StagePlan, instruction: Instruction): string {
  const at = state.stage.instructions.indexOf(instruction);
  return at < 0 ? '' : `${state.index}/${at}`;
}
