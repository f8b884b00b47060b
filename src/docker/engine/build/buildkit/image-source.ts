/**
 * Base images (moby `builder/builder-next/adapters/containerimage`). A local image is used as is. Others are
 * pulled from the registry and kept in BuildKit's store, not in the image store.
 */
import { MILLISECOND_US, SECOND_US, type Wakeable } from '../../../../lib/base/index.ts';
import {
  isApiError,
  isReferenceError,
  parseReference,
  withDefaultTag,
  notesOf,
  withoutDigest,
} from '../../../../api/index.ts';
import type { EngineCore } from '../../core.ts';
import type { Image, Layer, Manifest } from '../../../content/index.ts';
import { noSpaceError } from '../../images/disk-space.ts';
import { chainsOf } from '../../images/store.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { chainOf } from './build-cache.ts';
import type { Operation } from './llb.ts';
import { snapshotOf } from './snapshot.ts';
import type { StepHost } from './step-host.ts';
import { EMPTY_RESULT, type StepWork, type Vertex } from './vertex.ts';
import { remoteWords } from '../../images/remote-words.ts';

const REMOTE_US = 640 * MILLISECOND_US;
const BYTES_PER_SECOND = 12_500_000;
const UNPACKED_PER_SECOND = 80_000_000;
const TICK_US = 100 * MILLISECOND_US;
const SMALL_US = 60 * MILLISECOND_US;

export interface FoundImage {
  readonly image: Image;
  /** The manifest from the registry; undefined for a local image. */
  readonly manifest: Manifest | undefined;
}

/** Finds an image by reference, locally or in the registry, with BuildKit's error messages. */
export function findImage(
  core: EngineCore,
  text: string,
  forcePull: boolean,
): FoundImage | BuildFailure {
  const reference = parseReference(text, core);
  if (isReferenceError(reference)) return new BuildFailure(reference.referenceError);
  if (!forcePull) {
    const image = core.disk.images.find(text);
    if (!isApiError(image)) return { image, manifest: undefined };
  }
  const found = core.puller.lookUp(withDefaultTag(reference));
  if (isApiError(found))
    return new BuildFailure(remoteWords(reference, found)).because(found.evidence);
  return { image: found.image, manifest: found };
}

/** Whether the image's registry would run on a node. Builds don't connect to those. */
export function isNeverAsked(core: EngineCore, text: string): boolean {
  const reference = parseReference(text, core);
  return (
    !isReferenceError(reference) &&
    !core.puller.isData(reference) &&
    !core.puller.isOffline(reference)
  );
}

interface LayerPull {
  readonly layer: Layer;
  readonly startsAt: number;
  readonly endsAt: number;
  told: boolean;
}

export class ImageWork implements StepWork, Wakeable {
  private readonly solver: StepHost;
  private readonly vertex: Vertex;
  private readonly op: Extract<Operation, { kind: 'image' }>;
  private pulls: LayerPull[] = [];
  private extracting: LayerPull[] = [];
  private found: FoundImage | undefined;

  constructor(solver: StepHost, vertex: Vertex, op: Extract<Operation, { kind: 'image' }>) {
    this.solver = solver;
    this.vertex = vertex;
    this.op = op;
  }

  /** Looks up the base image and computes its step's cache key, without downloading any layers. */
  resolve(): void {
    const { solver, vertex, op } = this;
    const found = findImage(solver.core, op.reference, op.forcePull);
    if (found instanceof BuildFailure) return this.fail(found);
    vertex.key = `image:${chainOf(found.image.layers)}`;
    vertex.keys = [vertex.key];
    if (this.isHere(found)) {
      vertex.base = found.image;
      solver.started(vertex);
      // With the containerd image store, the build shows a "resolve" step even for local images.
      const name = `${withoutDigest(op.reference)}@${found.image.id}`;
      if (solver.core.disk.usesSnapshots)
        solver.bar(vertex, `resolve ${name}`, 0, 0, solver.core.unixUs, true);
    } else if (vertex.wanted) this.pull();
    else solver.advance();
  }

  private fail(failure: BuildFailure): void {
    const { solver, vertex, op } = this;
    vertex.phase = 'running';
    vertex.work = this;
    solver.started(vertex);
    solver.bar(vertex, `resolve ${op.reference}`, 0, 0, solver.core.unixUs, true);
    solver.core.runtime.setTimer(REMOTE_US, this, 'failed', failure.message);
  }

  private isHere({ image, manifest }: FoundImage): boolean {
    if (!manifest) return true;
    const { cache, core } = this.solver;
    const present = core.disk.images.chainIds();
    return chainsOf(image).every((chain) => present.has(chain) || cache.pulled.has(chain));
  }

  private complete(image: Image): void {
    const { solver, vertex } = this;
    solver.cache.taken.add(vertex.key);
    solver.completeSource(vertex, {
      ...EMPTY_RESULT,
      layers: image.layers.map(snapshotOf),
      notes: notesOf(image.config),
    });
  }

  pull(): void {
    const { solver, vertex, op } = this;
    const { core, cache } = solver;
    const found = findImage(core, op.reference, op.forcePull);
    if (found instanceof BuildFailure) return this.fail(found);
    vertex.phase = 'running';
    vertex.work = this;
    this.found = found;
    solver.started(vertex);
    const { image, manifest } = found;
    const now = core.unixUs;
    const name = manifest ? `${withoutDigest(op.reference)}@${manifest.digest}` : op.reference;
    solver.bar(vertex, `resolve ${name}`, 0, 0, now, true);
    if (manifest) {
      solver.bar(vertex, manifest.digest, manifest.size, manifest.size, now, true);
      const bytes = (image.configText ?? '').length;
      solver.bar(vertex, image.id, bytes, bytes, now, true);
    }
    const present = core.disk.images.chainIds();
    const chains = chainsOf(image);
    image.layers.forEach((layer, i) => {
      if (present.has(chains[i]!) || cache.pulled.has(chains[i]!)) return;
      const us = SMALL_US + Math.round((layer.blobSize / BYTES_PER_SECOND) * SECOND_US);
      this.pulls.push({ layer, startsAt: now, endsAt: now + us, told: false });
    });
    this.tick();
  }

  wake(tag: string, data: unknown): void {
    if (this.vertex.work !== this) return;
    if (tag === 'failed')
      this.solver.fail(this.vertex, data as string, 'failed to load cache key: ');
    else this.tick();
  }

  private tick(): void {
    const { solver, vertex } = this;
    const now = solver.core.unixUs;
    for (const pull of this.pulls) {
      const { layer, startsAt, endsAt } = pull;
      if (pull.told) continue;
      const done = now >= endsAt;
      const share = done ? 1 : (now - startsAt) / (endsAt - startsAt);
      const current = Math.floor(layer.blobSize * share);
      solver.bar(vertex, layer.blobDigest, current, layer.blobSize, startsAt, done);
      pull.told = done;
    }
    this.extract(now);
    if (this.extracting.length === this.pulls.length && this.extracting.every((e) => e.told)) {
      const { image } = this.found!;
      const error = noSpaceError(solver.core, [image]);
      if (error) return solver.fail(vertex, `failed to register layer: ${error}`);
      chainsOf(image).forEach((chain, i) => solver.cache.keepPulled(chain, image.layers[i]!));
      return this.complete(image);
    }
    const ends = [...this.pulls, ...this.extracting].filter((e) => !e.told).map((e) => e.endsAt);
    const next = Math.min(TICK_US, ...ends.map((at) => Math.max(1, at - now)));
    solver.core.runtime.setTimer(next, this, 'tick');
  }

  /** Extracts the layers sequentially, in order. */
  private extract(now: number): void {
    const { solver, vertex } = this;
    for (let i = 0; i < this.pulls.length; i++) {
      if (!this.pulls[i]!.told) return;
      let entry = this.extracting[i];
      if (!entry) {
        const { layer } = this.pulls[i]!;
        const us = SMALL_US + Math.round((layer.size / UNPACKED_PER_SECOND) * SECOND_US);
        entry = { layer, startsAt: now, endsAt: now + us, told: false };
        this.extracting.push(entry);
        solver.bar(vertex, `extracting ${layer.blobDigest}`, 0, 0, now, false);
      }
      if (entry.told) continue;
      if (now < entry.endsAt) return;
      entry.told = true;
      solver.bar(vertex, `extracting ${entry.layer.blobDigest}`, 0, 0, entry.startsAt, true);
    }
  }

  cancel(): void {}
}
