/** Reporting of the classic builder's steps and cache results to the page's Layers view. */
import type { BuildEdge, BuildStage } from '../../../../api/index.ts';
import type { EngineCore } from '../../core.ts';
import type { HashedFile } from '../dockerfile/cache-cause.ts';
import { CacheStory } from '../dockerfile/cache-story.ts';
import type { Instruction, Stage } from '../dockerfile/instructions.ts';
import type { BuildOptions } from '../dockerfile/options.ts';
import type { StageState } from '../dockerfile/state.ts';

const LAYERS = ['run', 'copy', 'add', 'workdir'];

export class ClassicStory {
  private readonly core: EngineCore;
  private readonly story: CacheStory;
  private step = '';
  private parent = '';
  private variables: ReadonlyMap<string, string> = new Map();

  constructor(core: EngineCore, options: BuildOptions, stages: readonly Stage[]) {
    this.core = core;
    this.story = new CacheStory(core.runtime, core.disk.buildMemory, {
      builder: 'classic',
      tags: options.tags,
      dockerfile: options.dockerfile,
      stages: stages.map((stage, index) => stageOf(stage, index, stages)),
    });
  }

  based(stage: number): void {
    this.story.done(`${stage}/from`);
  }

  began(stage: number, at: number, state: StageState): void {
    this.step = `${stage}/${at}`;
    this.parent = state.imageId;
    this.variables = new Map(
      state.environment.map((entry) => {
        const mark = entry.indexOf('=');
        return [entry.slice(0, mark), entry.slice(mark + 1)] as const;
      }),
    );
    this.story.started(this.step);
  }

  /**
   * Records the end of the current build step. Does nothing for a base image's ONBUILD triggers, which have
   * no step of their own.
   */
  ended(
    image: string,
    cached: boolean,
    files: ReadonlyMap<string, HashedFile>,
    disabled: boolean,
  ): void {
    const { step, parent, variables } = this;
    this.step = '';
    if (step === '') return;
    const facts = { parent, variables, files };
    if (cached) return this.story.hit(step, facts);
    const store = this.core.disk.images;
    const layer = store.images.get(image)?.layers.at(-1);
    const bytes = layer ? store.layerSize(layer) : 0;
    this.story.missed(step, bytes, facts, disabled);
  }

  failed(message: string): void {
    if (this.step !== '') this.story.failed(this.step, message);
    this.finished(false, '');
  }

  finished(ok: boolean, image: string): void {
    this.story.end(ok, image);
  }
}

function stageOf(stage: Stage, index: number, stages: readonly Stage[]): BuildStage {
  const base = indexOf(stage.base, stages.slice(0, index));
  const from = {
    id: `${index}/from`,
    text: stage.original,
    lines: stage.lines,
    instruction: 'FROM',
    makesLayer: false,
    from: [],
  };
  const steps = stage.instructions.map((instruction, at) => ({
    id: `${index}/${at}`,
    text: instruction.original,
    lines: instruction.lines,
    instruction: instruction.kind.toUpperCase(),
    makesLayer: LAYERS.includes(instruction.kind),
    from: edgesOf(instruction, stages),
  }));
  return {
    id: String(index),
    name: stage.name === '' ? `stage-${index}` : stage.name,
    baseImage: base < 0 ? stage.base : '',
    baseStage: base < 0 ? '' : String(base),
    used: true,
    steps: [from, ...steps],
  };
}

function indexOf(name: string, stages: readonly Stage[]): number {
  return stages.findLastIndex((stage) => stage.name !== '' && stage.name === name.toLowerCase());
}

function edgesOf(instruction: Instruction, stages: readonly Stage[]): BuildEdge[] {
  if (instruction.kind !== 'copy' && instruction.kind !== 'add') return [];
  const paths = instruction.paths.slice(0, -1);
  const { from } = instruction;
  if (from === '') {
    const url = paths.find((path) => /^https?:\/\//.test(path));
    return [url ? { kind: 'url', name: url, paths } : { kind: 'context', name: '', paths }];
  }
  const at = /^\d+$/.test(from) ? Number(from) : indexOf(from, stages);
  if (at >= 0) return [{ kind: 'stage', name: String(at), paths }];
  return [{ kind: 'image', name: from, paths }];
}
