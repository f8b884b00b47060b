/** One step of a build under way, shared by all builds that have it (moby/buildkit `solver/edge.go`). */
import type { Image, LayerNode } from '../../../content';
import type { BuildFailure } from '../dockerfile/failure';
import type { LlbNode } from './llb';
import type { BuildSession } from './client-sessions';
import type { Snapshot } from './snapshot';

/** What a step led to: a stack of layers, or a tree of its own (contexts, downloads). */
export interface StepResult {
  /** Id of the cache's record; '' where there is none. */
  readonly record: string;
  /** Lowest first. */
  readonly layers: readonly Snapshot[];
  readonly tree: LayerNode | undefined;
  /** Modes of directories that count for the cache in place of the true ones. */
  readonly hashedModes: ReadonlyMap<string, number>;
}

export const EMPTY_RESULT: StepResult = Object.freeze({
  record: '',
  layers: [],
  tree: undefined,
  hashedModes: new Map<string, number>(),
});

/** Something under way for a step. */
export interface StepWork {
  /** Nobody wants it any more. */
  cancel(): void;
}

/** A build that waits for steps: it is told of all that happens to them. */
export interface BuildWatcher {
  readonly session: BuildSession | undefined;
  /** Body of the request, for a context that came with it. */
  readonly uploaded: Uint8Array | undefined;
  joined(vertex: Vertex): void;
  changed(vertex: Vertex): void;
  stepFailed(vertex: Vertex, failure: BuildFailure): void;
  log(vertex: Vertex, stream: 1 | 2, data: Uint8Array): void;
  bar(
    vertex: Vertex,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void;
}

export type VertexPhase =
  /** Its key is not known yet. */
  | 'new'
  /** The cache has nothing: the inputs' results are needed. */
  | 'missed'
  | 'running'
  | 'done'
  | 'failed';

export class Vertex {
  phase: VertexPhase = 'new';
  /** What keys of later steps are made of; '' while it is not known. */
  key = '';
  /** Key of the operation and its inputs without those that are looked into. */
  baseKey = '';
  /** All keys that mean this result, the canonical one first. */
  keys: readonly string[] = [];
  result: StepResult | undefined;
  /** Somebody needs more than the key. */
  wanted = false;
  work: StepWork | undefined;
  /** The image that a FROM names, where it is here. */
  base: Image | undefined;
  /** Digest of what is taken of each input that is looked into, by input. */
  readonly contents = new Map<number, string>();
  /** Files that were looked into on the way, with their digests. */
  readonly looked = new Map<string, string>();
  // As shown. Unix microseconds.
  startedAt: number | undefined;
  completedAt: number | undefined;
  cached = false;
  error = '';
  readonly jobs = new Set<BuildWatcher>();

  constructor(
    readonly node: LlbNode,
    readonly inputs: readonly (Vertex | undefined)[],
  ) {}

  get isOver(): boolean {
    return this.phase === 'done' || this.phase === 'failed';
  }
}

/** Trees of a result, topmost first, for a union filesystem. */
export function treesOf({ layers, tree }: StepResult): LayerNode[] {
  const below = layers.map((layer) => layer.tree).reverse();
  return tree ? [tree, ...below] : below;
}
