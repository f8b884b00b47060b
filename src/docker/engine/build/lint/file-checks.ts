/**
 * Lint checks that run on a Dockerfile before any instruction is executed (buildkit
 * `dockerfile2llb/convert.go`).
 */
import { isReferenceError, parseReference } from '../../../../api/index.ts';
import type { ParsedDockerfile } from '../dockerfile/dockerfile.ts';
import { expandWord, namesIn } from '../dockerfile/expansion.ts';
import { BuildFailure, type LineRange } from '../dockerfile/failure.ts';
import type { Stage, Stages } from '../dockerfile/instructions.ts';
import { nearestName } from '../dockerfile/suggest.ts';
import type { Linter } from './linter.ts';
import type { Dialect } from '../dockerfile/dialect.ts';

const RESERVED = ['context', 'scratch'];

const commandOf = ({ original }: { readonly original: string }) => /^\S*/.exec(original)![0];
const isLower = (text: string) => text === text.toLowerCase();
const isUpper = (text: string) => text === text.toUpperCase();

export function checkFile(linter: Linter, parsed: ParsedDockerfile, { stages }: Stages): void {
  for (const line of parsed.emptyContinuations) linter.warn('NoEmptyContinuation', [line, line]);
  for (const line of parsed.lines) {
    const lines = [line.startLine, line.endLine] as const;
    if (line.command === 'maintainer') linter.warn('MaintainerDeprecated', lines);
    if (line.command === 'from') checkFrom(linter, commandOf(line), line.args, lines);
  }
  checkNames(linter, stages);
  checkCasing(linter, stages);
}

function checkFrom(
  linter: Linter,
  from: string,
  [, as = '', name = '']: readonly string[],
  lines: LineRange,
): void {
  if (!isLower(name)) linter.warn('StageNameCasing', lines, name);
  if (name === '' || (!isLower(from) && !isUpper(from))) return;
  if (!(isLower(from) ? isLower(as) : isUpper(as))) linter.warn('FromAsCasing', lines, from, as);
}

function checkNames(linter: Linter, stages: readonly Stage[]): void {
  const seen = new Set<string>();
  for (const { name, lines } of stages) {
    if (name === '') continue;
    if (RESERVED.includes(name)) linter.warn('ReservedStageName', lines, name);
    if (seen.has(name)) linter.warn('DuplicateStageName', lines, name);
    seen.add(name);
  }
}

/** Checks that instruction keywords are all uppercase or all lowercase, whichever is more common. */
function checkCasing(linter: Linter, stages: readonly Stage[]): void {
  const all = stages.flatMap((stage) => [stage, ...stage.instructions]);
  const words = all.map(commandOf);
  const lower =
    words.filter(isLower).length > words.filter((w) => !isLower(w) && isUpper(w)).length;
  all.forEach(({ lines }, i) => {
    const word = words[i]!;
    if (lower ? !isLower(word) : !isUpper(word))
      linter.warn('ConsistentInstructionCasing', lines, word, lower ? 'lowercase' : 'uppercase');
  });
}

export interface BaseWords {
  readonly dialect: Dialect;
  /**
   * The ARGs declared before the first FROM: `presets` has their defaults, and `values` has `--build-arg`
   * overrides applied.
   */
  readonly presets: readonly string[];
  readonly values: readonly string[];
  /** All declared argument names. */
  readonly declared: readonly string[];
}

/** Checks the arguments of FROM. */
export function checkBases(linter: Linter, stages: readonly Stage[], words: BaseWords): void {
  const { dialect, presets, values } = words;
  for (const { base, lines } of stages) {
    const name = expandedOrNone(base, presets, dialect);
    if (name === undefined) break;
    if (name === '' || isReferenceError(parseReference(name)))
      linter.warn('InvalidDefaultArgInFrom', lines, base);
  }
  for (const stage of stages) {
    const { base, platform, name, lines } = stage;
    warnUndeclared(linter, base, words, lines);
    if (platform === '') continue;
    warnUndeclared(linter, platform, words, lines);
    const { known, unknown } = namesIn(platform, values, dialect);
    if (known.length === 1 && unknown.length === 0 && known[0] === 'TARGETPLATFORM')
      linter.warn('RedundantTargetPlatform', lines, platform);
    if (known.length > 0 || unknown.length > 0) continue;
    const parts = platform.split('/').slice(0, 2);
    if (!parts.some((part) => name.includes(part)))
      linter.warn('FromPlatformFlagConstDisallowed', lines, platform);
  }
}

function warnUndeclared(
  linter: Linter,
  word: string,
  { values, declared, dialect }: BaseWords,
  lines: LineRange | undefined,
): void {
  for (const name of namesIn(word, values, dialect).unknown)
    if (!declared.includes(name))
      linter.warn('UndefinedArgInFrom', lines, name, nearestName(name, declared, true) ?? '');
}

function expandedOrNone(
  word: string,
  env: readonly string[],
  dialect: Dialect,
): string | undefined {
  try {
    return expandWord(word, env, dialect);
  } catch (error) {
    if (error instanceof BuildFailure) return undefined;
    throw error;
  }
}
