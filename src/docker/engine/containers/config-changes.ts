/**
 * `--change` for commit and import (moby builder/dockerfile `BuildFromConfig`), which supports a subset of
 * Dockerfile instructions.
 */
import type { ApiError, ReferenceReader } from '../../../api/index.ts';
import { CHANGE_WORD } from '../../../api/versions/index.ts';
import { BuildArgs } from '../build/dockerfile/build-args.ts';
import { applyConfigStep, Expander, normalizeWorkdir } from '../build/dockerfile/config-steps.ts';
import { parseDockerfile, type Line } from '../build/dockerfile/dockerfile.ts';
import { BuildFailure } from '../build/dockerfile/failure.ts';
import { parseInstruction, writtenWord } from '../build/dockerfile/instructions.ts';
import { StageState, copyConfig } from '../build/dockerfile/state.ts';
import type { ContainerConfig } from '../../content/index.ts';

const SILENT = { stdout: () => undefined };

/** The instructions that `--change` accepts (moby's `validCommitCommands`). */
const CHANGES: ReadonlySet<string> = new Set(
  'cmd entrypoint healthcheck env expose label onbuild user volume workdir'.split(' '),
);

/** Returns the config with the changes applied. */
export function changedConfig(
  config: ContainerConfig,
  changes: readonly string[],
  reader: ReferenceReader,
): ContainerConfig | ApiError {
  const state = new StageState('', new BuildArgs(new Map()));
  state.config = copyConfig(config);
  if (changes.length === 0) return state.config;
  const refuse = (line: Line) => {
    const word = reader.inRelease(CHANGE_WORD)(writtenWord(line));
    return new BuildFailure(`${word} is not a valid change command`);
  };
  try {
    const parsed = parseDockerfile(changes.join('\n'));
    for (const line of parsed.lines) {
      if (!CHANGES.has(line.command)) throw refuse(line);
      const instruction = parseInstruction(line);
      const expander = new Expander(state.environment, parsed.dialect);
      switch (instruction.kind) {
        case 'cmd':
        case 'entrypoint':
        case 'env':
        case 'expose':
        case 'label':
        case 'onbuild':
        case 'user':
        case 'volume':
        case 'healthcheck':
          applyConfigStep(state, instruction, expander, SILENT);
          break;
        case 'workdir': {
          const { text } = instruction;
          state.config.WorkingDir = normalizeWorkdir(state.config.WorkingDir, expander.word(text));
          break;
        }
        default:
          throw refuse(line);
      }
    }
    return state.config;
  } catch (error) {
    if (error instanceof BuildFailure) return { status: 400, message: error.message };
    throw error;
  }
}
