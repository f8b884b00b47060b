/**
 * One pull in virtual time. Layers download three at a time and are extracted in sequence, with real Docker's
 * progress lines (moby distribution/xfer). Concurrent pulls of the same reference share one instance.
 */
import { MILLISECOND_US, SECOND_US } from '../../../lib/base/index.ts';
import { type ApiError, type ImageReference } from '../../../api/index.ts';
import { humanSize } from '../../../lib/go-compat/index.ts';
import {
  layerFromBlob,
  digestOf,
  ArchiveError,
  blobOf,
  type Image,
  type Layer,
  type Manifest,
  type ImageIndex,
} from '../../content/index.ts';
import type { Descriptor, ReadManifest, RegistryReader } from '../registry/reader.ts';
import { shortId } from '../ids.ts';
import { chainsOfDiffIds, type ImageStore } from './store.ts';
import { EMPTY_CONFIG, childrenOf } from '../containerd/content.ts';

/** Per-layer bandwidth of a classroom connection: three parallel downloads share 300 Mbit/s. */
const DOWNLOAD_BYTES_PER_SECOND = 12_500_000;
/** Speed of extraction to disk. */
const EXTRACT_BYTES_PER_SECOND = 80_000_000;
export const SMALLEST_STEP_US = 8 * MILLISECOND_US;
/** Time between two progress lines of a layer (moby `pkg/progress`, 100 ms). */
const PROGRESS_US = 100 * MILLISECOND_US;
/** The maximum number of layers that download at once (moby's `maxConcurrentDownloads`). */
const DOWNLOADS_MAX = 3;

/** Listener for an image pull. `pullLine` receives each JSON object of the progress stream. */
export interface PullWatcher {
  pullLine(line: Readonly<Record<string, unknown>>): void;
  pullLayer?(reference: ImageReference, layer: string, isDone: boolean): void;
  pullDone(result: Image | ApiError): void;
}

export interface PlannedLayer extends Descriptor {
  readonly diffId: string;
}

/**
 * The image to pull. Images on the simulated Docker Hub are fully known up front; for other registries, the
 * layers still have to be downloaded.
 */
export interface PullPlan {
  readonly digest: string;
  readonly imageId: string;
  readonly layers: readonly PlannedLayer[];
  readonly index: Omit<ImageIndex, 'images'> | undefined;
  readonly source: { readonly manifest: Manifest } | { readonly read: ReadManifest };
}

interface LayerPull extends PlannedLayer {
  layer: Layer | undefined;
  readonly id: string;
  state: 'exists' | 'waiting' | 'downloading' | 'downloaded' | 'extracting' | 'done';
  startedAt: number;
  endsAt: number;
}

/** Callbacks through which an image pull reads the time, schedules its next step and reports its result. */
export interface PullHost {
  readonly now: number;
  /** Calls the pull's `advance` method after `delayUs`. */
  step(pull: Pull, delayUs: number): void;
  /** The error if these layers don't fit on the disk. */
  noSpaceError(layers: readonly Layer[]): string | undefined;
  complete(pull: Pull, plan: PullPlan, layers: readonly Layer[]): void;
  fail(pull: Pull, error: ApiError): void;
}

export class Pull {
  private readonly host: PullHost;
  readonly reference: ImageReference;
  readonly key: string;
  /** True if this pull is part of `docker pull --all-tags`, which prints a single status for all tags. */
  readonly isPart: boolean;
  readonly platform: string;
  readonly watchers = new Set<PullWatcher>();
  readonly lines: Readonly<Record<string, unknown>>[] = [];
  /** Set when pulling from a registry on the network. */
  reader: RegistryReader | undefined;
  /** Whether the requester is logged in. */
  isKnown = false;
  private plan: PullPlan | undefined;
  private layers: LayerPull[] = [];
  /** Whether containerd reports the progress (moby `daemon/containerd/progress.go`). */
  private isContainerd = false;

  constructor(
    host: PullHost,
    reference: ImageReference,
    key: string,
    isPart: boolean,
    platform: string,
  ) {
    this.host = host;
    this.reference = reference;
    this.key = key;
    this.isPart = isPart;
    this.platform = platform;
  }

  emit(line: Readonly<Record<string, unknown>>): void {
    this.lines.push(line);
    for (const watcher of Array.from(this.watchers)) watcher.pullLine(line);
  }

  begin(plan: PullPlan, store: ImageStore): void {
    this.plan = plan;
    this.isContainerd = store.keepsContent;
    const { now } = this.host;
    const { tag, digest, domain, path } = this.reference;
    const id = digest === undefined ? tag : `${domain}/${path}@${digest}`;
    this.emit({ status: `Pulling from ${path}`, id });
    // If the image is already present, skip the per-layer checks.
    if (!store.images.has(plan.imageId)) this.layers = this.layersOf(plan, store, now);
    for (const { state, id } of this.layers)
      if (state !== 'exists') this.layerLine('Pulling fs layer', id);
      // containerd doesn't report layers that it already has.
      else if (!store.keepsManifests) this.layerLine('Already exists', id);
    const waiting = this.layers.filter((layer) => layer.state === 'waiting');
    for (const layer of waiting) this.reportLayer(layer);
    for (const layer of waiting.slice(DOWNLOADS_MAX)) this.layerLine('Waiting', layer.id);
    if (this.isContainerd && waiting.length > 0) this.reportAttestations(plan.index?.blobs ?? []);
    this.startDownloads(now);
  }

  private reportLayer({ id, state }: LayerPull): void {
    for (const watcher of this.watchers) watcher.pullLayer?.(this.reference, id, state === 'done');
  }

  private reportAttestations(blobs: readonly string[]): void {
    for (const text of blobs.filter((blob) => childrenOf(blob).length === 0))
      this.layerLine(
        text === EMPTY_CONFIG ? 'Already exists' : 'Download complete',
        shortId(digestOf(text)),
      );
  }

  private layersOf(plan: PullPlan, store: ImageStore, now: number): LayerPull[] {
    const present = store.layersByChain();
    const chains = chainsOfDiffIds(plan.layers.map(({ diffId }) => diffId));
    return plan.layers.map((planned, i) => {
      const local = present.get(chains[i]!);
      // The manifest may name the same layer in another compression.
      const here =
        local && this.isContainerd && blobOf(local).digest !== planned.digest ? undefined : local;
      const given = 'manifest' in plan.source ? plan.source.manifest.image.layers[i] : undefined;
      return {
        ...planned,
        layer: given ?? here,
        id: shortId(planned.digest),
        state: here ? 'exists' : 'waiting',
        startedAt: now,
        endsAt: now,
      };
    });
  }

  /**
   * Advances the pull by one tick: moves layers that finished a phase to the next one, and reports progress
   * for the others.
   */
  advance(): void {
    const { now } = this.host;
    for (const layer of this.layers) {
      if (layer.state !== 'downloading') continue;
      if (now < layer.endsAt || !layer.layer) this.progressLine('Downloading', layer, now);
      else {
        layer.state = 'downloaded';
        this.layerLine('Verifying Checksum', layer.id);
        this.layerLine('Download complete', layer.id);
      }
    }
    this.startDownloads(now);
    const error = this.extract(now);
    if (error)
      return this.host.fail(this, {
        status: 500,
        message: this.isContainerd ? error : `failed to register layer: ${error}`,
      });
    if (!this.layers.every((layer) => layer.state === 'done' || layer.state === 'exists'))
      this.host.step(this, this.nextTick(now));
    else
      this.host.complete(
        this,
        this.plan!,
        this.layers.map((layer) => layer.layer!),
      );
  }

  /** Called when a layer arrives from a registry. */
  arrived(digest: string, bytes: Uint8Array): void {
    for (const layer of this.layers) {
      if (layer.digest !== digest || layer.layer) continue;
      if (digestOf(bytes) !== digest) {
        this.layerLine('Verifying Checksum', layer.id);
        const message = `filesystem layer verification failed for digest ${digest}`;
        return this.host.fail(this, { status: 500, message });
      }
      try {
        layer.layer = layerFromBlob(bytes, layer.size, layer.diffId);
      } catch (error) {
        if (!(error instanceof ArchiveError)) throw error;
        const message = `failed to register layer: ${error.message}`;
        return this.host.fail(this, { status: 500, message });
      }
    }
  }

  /** Extracts layers in order, one at a time. Returns an error message if the disk is full. */
  private extract(now: number): string | undefined {
    for (const [i, pull] of this.layers.entries()) {
      if (pull.state === 'exists' || pull.state === 'done') continue;
      if (pull.state === 'downloaded') {
        pull.state = 'extracting';
        pull.startedAt = now;
        pull.endsAt = now + duration(pull.layer!.size, EXTRACT_BYTES_PER_SECOND);
        this.progressLine('Extracting', pull, now);
      }
      if (pull.state !== 'extracting') break;
      if (now < pull.endsAt) {
        this.progressLine('Extracting', pull, now);
        break;
      }
      this.progressLine('Extracting', pull, pull.endsAt);
      const error = this.host.noSpaceError(this.layers.slice(0, i + 1).map(({ layer }) => layer!));
      if (error) return error;
      pull.state = 'done';
      this.layerLine('Pull complete', pull.id);
      this.reportLayer(pull);
    }
    return undefined;
  }

  private startDownloads(now: number): void {
    let active = this.layers.filter((layer) => layer.state === 'downloading').length;
    for (const layer of this.layers) {
      if (active >= DOWNLOADS_MAX) return;
      if (layer.state !== 'waiting') continue;
      layer.state = 'downloading';
      layer.startedAt = now;
      layer.endsAt = now + duration(layer.size, DOWNLOAD_BYTES_PER_SECOND);
      if (!layer.layer) this.reader?.fetchBlob(layer.digest);
      active++;
    }
  }

  private nextTick(now: number): number {
    let next = PROGRESS_US;
    for (const layer of this.layers)
      if ((layer.state === 'downloading' || layer.state === 'extracting') && layer.endsAt > now)
        next = Math.min(next, layer.endsAt - now);
    return next;
  }

  private layerLine(status: string, id: string): void {
    if (this.isContainerd && ['Waiting', 'Verifying Checksum'].includes(status)) return;
    const hidesCounts = this.isContainerd && status !== 'Pulling fs layer';
    this.emit({ status, progressDetail: hidesCounts ? { hidecounts: true } : {}, id });
  }

  private progressLine(status: string, pull: LayerPull, now: number): void {
    if (this.isContainerd && status === 'Extracting') {
      const current = 1 + Math.floor((now - pull.startedAt) / SECOND_US);
      this.emit({ status, progressDetail: { current, units: 's' }, id: pull.id });
    } else this.emit(progressLine(status, pull.id, pull.size, pull, now));
  }
}

/** Progress line for a step that runs from `startedAt` to `endsAt`. */
export function progressLine(
  status: string,
  id: string,
  total: number,
  { startedAt, endsAt }: { readonly startedAt: number; readonly endsAt: number },
  now: number,
): Readonly<Record<string, unknown>> {
  const share = Math.min(1, (now - startedAt) / Math.max(1, endsAt - startedAt));
  const current = Math.min(total, Math.max(Math.min(total, 512), Math.floor(total * share)));
  const progressDetail = { current, total };
  return { status, progressDetail, progress: progressBar(current, total), id };
}

export function duration(bytes: number, perSecond: number): number {
  return SMALLEST_STEP_US + Math.round((bytes / perSecond) * 1_000_000);
}

/** Draws a 50-character progress bar, like moby's `JSONProgress.String()` at a terminal width of 200. */
export function progressBar(current: number, total: number): string {
  const filled =
    total === 0 ? 50 : Math.min(50, Math.floor(Math.floor((current / total) * 100) / 2));
  const bar = `[${'='.repeat(filled)}>${' '.repeat(50 - filled)}]`;
  return `${bar} ${humanSize(current).padStart(8)}/${humanSize(total)}`;
}
