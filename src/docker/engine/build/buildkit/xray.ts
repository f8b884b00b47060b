/** BuildKit build reports for the Layers view: the graph, its steps, and the reasons for cache misses. */
import type { BuildEdge, BuildStage, BuildStepPlan } from '../../../../api/index.ts';
import { CacheStory } from '../dockerfile/cache-story.ts';
import type { Instruction } from '../dockerfile/instructions.ts';
import type { Definition, RunningBuild } from './running-build.ts';
import type { StagePlan } from './stages.ts';
import type { Vertex } from './vertex.ts';
import { nodesOf } from './llb.ts';

export class BuildXray {
  private readonly job: RunningBuild;
  private story: CacheStory | undefined;
  /** The steps of the first platform, which the report shows if there are several platforms. */
  private shown: ReadonlySet<string> | undefined;

  constructor(job: RunningBuild) {
    this.job = job;
  }

  begin(definitions: readonly Definition[]): void {
    const { plan, target } = definitions[0]!;
    if (definitions.length > 1 && target)
      this.shown = new Set(nodesOf(target).map(({ digest }) => digest));
    const { core, options } = this.job;
    const used = new Set(plan.reachable);
    const stages = plan.states
      .filter((state) => state.index !== undefined)
      .map((state) => stageOf(state, used.has(state)));
    this.story = new CacheStory(core.runtime, core.disk.buildMemory, {
      builder: 'buildkit',
      tags: options.tags,
      dockerfile: options.dockerfile,
      stages,
    });
  }

  changed(vertex: Vertex): void {
    const { step, op } = vertex.node;
    const { story } = this;
    if (!story || step === '') return;
    if (vertex.phase !== 'failed' && this.shown?.has(vertex.node.digest) === false) return;
    if (vertex.phase === 'running') return story.started(step);
    if (vertex.phase === 'failed') return story.failed(step, vertex.error);
    if (vertex.phase !== 'done') return;
    const layer = vertex.result?.layers.at(-1);
    if (op.kind === 'image') return story.done(step);
    // A linked layer is reused even if the layers below it have changed.
    const writer = op.kind === 'merge' ? vertex.inputs[1]! : vertex;
    const facts = factsOf(writer);
    const bytes = layer ? this.job.core.disk.images.layerSize(layer) : 0;
    if (vertex.cached || writer.cached) story.hit(step, facts, bytes);
    else story.missed(step, bytes, facts, vertex.node.ignoreCache);
  }

  canceled(vertex: Vertex): void {
    this.story?.canceled(vertex.node.step);
  }

  end(ok: boolean, image: string): void {
    this.story?.end(ok, image);
    this.story = undefined;
  }
}

/** The values that determine a step's cache key, by name, so that two builds can be compared. */
function factsOf(vertex: Vertex) {
  const { op } = vertex.node;
  const parent = vertex.inputs[0]?.key ?? '';
  const variables = new Map<string, string>();
  if (op.kind === 'exec')
    for (const entry of op.env) {
      const mark = entry.indexOf('=');
      variables.set(entry.slice(0, mark), entry.slice(mark + 1));
    }
  return { parent, variables, files: vertex.looked };
}

function stageOf(state: StagePlan, used: boolean): BuildStage {
  const { stage, base, index } = state;
  const from: BuildStepPlan = {
    id: `${index}/from`,
    text: stage.original,
    lines: stage.lines,
    instruction: 'FROM',
    makesLayer: false,
    from: [],
  };
  const steps = stage.instructions.map((instruction, at): BuildStepPlan => {
    const makesLayer = ['run', 'copy', 'add', 'workdir'].includes(instruction.kind);
    return {
      id: `${index}/${at}`,
      text: instruction.original,
      lines: instruction.lines,
      instruction: instruction.kind.toUpperCase(),
      makesLayer,
      from: edgesOf(state, instruction),
    };
  });
  return {
    id: String(index),
    name: stage.name === '' ? `stage-${index}` : stage.name,
    baseImage: base ? '' : state.baseName,
    baseStage: base ? String(base.index) : '',
    used,
    steps: [from, ...steps],
  };
}

function edgesOf(state: StagePlan, instruction: Instruction): BuildEdge[] {
  const sources = state.sources.get(instruction);
  if (instruction.kind === 'copy' || instruction.kind === 'add')
    return [edgeOf(sources?.[0], instruction.paths.slice(0, -1))];
  if (instruction.kind !== 'run') return [];
  return instruction.mounts.flatMap((mount, i) =>
    mount.type === 'bind' ? [edgeOf(sources?.[i], [mount.source || '/'])] : [],
  );
}

function edgeOf(source: StagePlan | undefined, paths: readonly string[]): BuildEdge {
  if (!source) {
    const url = paths.find((path) => /^https?:\/\//.test(path));
    return url ? { kind: 'url', name: url, paths } : { kind: 'context', name: '', paths };
  }
  if (source.index === undefined) return { kind: 'image', name: source.baseName, paths };
  return { kind: 'stage', name: String(source.index), paths };
}
