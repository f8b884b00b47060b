/**
 * Pre-build analysis of a Dockerfile: the stages its target needs, and the programs and files of their base
 * images.
 */
import { isReferenceError, parseReference, type Verdict } from '../../../api/index.ts';
import type { EngineCore } from '../core.ts';
import { findImage } from './buildkit/image-source.ts';
import { planStages, type StagePlan } from './buildkit/stages.ts';
import { parseDockerfile } from './dockerfile/dockerfile.ts';
import { BuildFailure } from './dockerfile/failure.ts';
import { parseStages, type Instruction } from './dockerfile/instructions.ts';
import { ImagePrograms } from './image-programs.ts';
import { mayLack } from '../../hub/index.ts';

export interface StageAhead {
  readonly lines: readonly [number, number];
  /** The image or stage name after FROM, with variables expanded. */
  readonly baseName: string;
  /** Index of this stage's base stage in the list of stages; undefined if it is not based on another stage. */
  readonly base: number | undefined;
  /**
   * The programs and files of the stage's base image; undefined for `scratch` and for an image that does not
   * exist.
   */
  readonly image: ImagePrograms | undefined;
  readonly isScratch: boolean;
  /** The result that the project report shows if Drydock lacks the base image. */
  readonly ifMissing: Verdict;
  readonly instructions: readonly Instruction[];
  /** Images that a COPY takes files from. */
  readonly sources: ReadonlyMap<Instruction, ImagePrograms>;
}

/** Returns the stages that the target needs, or the error of an invalid Dockerfile. */
export function stagesAhead(
  core: EngineCore,
  text: string,
  buildArgs: ReadonlyMap<string, string>,
  target: string,
): readonly StageAhead[] | BuildFailure {
  try {
    const parsed = parseDockerfile(text);
    const stages = parseStages(parsed.lines);
    const { dialect } = parsed;
    const plan = planStages(stages, { buildArgs, target, noCache: false, dialect });
    const own = plan.reachable.filter(({ index }) => index !== undefined);
    return own.map((state) => ahead(core, state, own));
  } catch (error) {
    if (error instanceof BuildFailure) return error;
    throw error;
  }
}

function ahead(core: EngineCore, state: StagePlan, all: readonly StagePlan[]): StageAhead {
  const { stage, baseName, isScratch } = state;
  const base = state.base ? all.indexOf(state.base) : -1;
  const sources = new Map<Instruction, ImagePrograms>();
  for (const [instruction, [source]] of state.sources) {
    const image = source && source.index === undefined ? imageOf(core, source) : undefined;
    if (image) sources.set(instruction, image);
  }
  return {
    lines: stage.lines ?? [1, 1],
    baseName,
    base: base < 0 ? undefined : base,
    image: imageOf(core, state),
    isScratch,
    ifMissing: verdictIfMissing(core, baseName),
    instructions: stage.instructions,
    sources,
  };
}

function verdictIfMissing({ puller, hub }: EngineCore, name: string): Verdict {
  const reference = parseReference(name);
  if (isReferenceError(reference)) return 'mistake';
  if (mayLack(hub, reference) || puller.isOffline(reference)) return 'offer';
  return puller.isData(reference) ? 'mistake' : 'unsupported';
}

function imageOf(core: EngineCore, state: StagePlan): ImagePrograms | undefined {
  const found = state.isOnImage ? findImage(core, state.imageName, false) : undefined;
  return found && !(found instanceof BuildFailure)
    ? new ImagePrograms(found.image, core.kernel)
    : undefined;
}
