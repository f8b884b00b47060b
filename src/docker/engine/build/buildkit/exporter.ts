/**
 * Exporters for a build's result (moby `builder/builder-next/exporter`, buildkit `exporter/local` and
 * `exporter/tar`): an image in the local store, or files for the client.
 */
import { MILLISECOND_US, type Wakeable } from '../../../../lib/base/index.ts';
import {
  fullName,
  isReferenceError,
  parseReference,
  withDefaultTag,
  labeled,
  notesOf,
  type ImageReference,
} from '../../../../api/index.ts';
import {
  digestOf,
  type HistoryEntry,
  type Image,
  type Layer,
  type LayersTaker,
} from '../../../content/index.ts';
import { formatTime } from '../../../../lib/go-compat/index.ts';
import { INLINE_CACHE_WORDS } from '../../../../api/versions/index.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { newId } from '../../ids.ts';
import { ambiguousName } from '../../images/store.ts';
import { FilesSender, TarSender } from './client-export.ts';
import { imageOf, type ImageSpec } from './image-spec.ts';
import { inlineCache } from './inline-cache.ts';
import type { Definition, Pseudo, RunningBuild } from './running-build.ts';
import { nodesOf } from './llb.ts';
import { listImage, indexImages } from './manifest-list.ts';
import { sealSnapshots } from './snapshot.ts';
import { notesIn, type StepResult } from './vertex.ts';
import { announceNotes } from '../../placeholders/build-steps.ts';
import { DirectPush, type PushWaiter } from './direct-push.ts';

const LAYERS_US = 9 * MILLISECOND_US;
const WRITE_US = 2 * MILLISECOND_US;

/** The result for one platform. */
interface Built {
  readonly definition: Definition;
  readonly result: StepResult;
}

export class Exporter implements Wakeable, LayersTaker, PushWaiter {
  private readonly job: RunningBuild;
  private readonly built: readonly Built[];
  private readonly images: Image[] = [];
  private pseudo: Pseudo | undefined;
  private imageId = '';
  private tags: ImageReference[] = [];

  constructor(job: RunningBuild, built: readonly Built[]) {
    this.job = job;
    this.built = built;
  }

  /** The platform whose image is written next. */
  private get current(): Built {
    return this.built[this.images.length]!;
  }

  begin(): void {
    const { job } = this;
    const { type } = job.more.output;
    if (type === 'local' || type === 'tar') {
      if (this.built.length > 1)
        return job.fail(
          new BuildFailure('not simulated: exporting the files of several platforms'),
        );
      this.pseudo = job.beginPseudo('exporting to client');
      return (job.core.runtime.setTimer(WRITE_US, this, 'client'), undefined);
    }
    if (type === 'cacheonly') return job.finish('');
    if (this.built.length > 1 && !job.core.disk.images.keepsContent)
      return job.fail(new BuildFailure('not simulated: several platforms with this image store'));
    this.pseudo = job.beginPseudo('exporting to image');
    if (this.current.result.layers.length > 0)
      job.status(this.pseudo.digest, 'exporting layers', 0, 0, job.core.unixUs, false);
    job.core.runtime.setTimer(LAYERS_US, this, 'layers');
  }

  wake(tag: string): void {
    if (this.job.isOver) return;
    if (tag === 'client') this.exportToClient();
    else if (tag === 'layers')
      sealSnapshots(this.job.core.kernel, this.current.result.layers, this);
    else this.nameNext();
  }

  private exportToClient(): void {
    const { job, pseudo } = this;
    const { result } = this.current;
    const { type } = job.more.output;
    const sender = type === 'local' ? new FilesSender(job, result) : new TarSender(job, result);
    sender.begin(pseudo!);
  }

  // --- export to the image store

  private done(id: string, beganUs: number): void {
    this.job.status(this.pseudo!.digest, id, 0, 0, this.job.core.unixUs - beganUs, true);
  }

  layersSealed(layers: readonly Layer[]): void {
    const { job } = this;
    const { result, definition } = this.current;
    const { core } = job;
    if (layers.length > 0 && this.images.length === 0) this.done('exporting layers', LAYERS_US);
    const spec = this.datedSpec();
    const cache = this.isInline() ? inlineCache(job, definition, result) : '';
    const words = core.inRelease(INLINE_CACHE_WORDS);
    if (this.isInline() && words.step === '') this.done(words.status, 0);
    // A cached COPY --from lacks the notes of its source stage, if another step once copied the same files.
    const steps = definition.target ? nodesOf(definition.target) : [];
    const notes = [result, ...steps.map((node) => job.solver.find(node)?.result)].flatMap(notesIn);
    const image = imageOf({ ...spec, config: labeled(spec.config, notes) }, layers, cache);
    if (this.images.push(image) < this.built.length) return this.wake('layers');
    announceNotes(core, job.options.tags[0], notesOf(image.config));
    this.imageId = core.disk.images.keepsManifests
      ? this.writeList(image)
      : core.disk.images.add(image).id;
    if (!core.disk.images.keepsManifests) this.done(`writing image ${image.id}`, 0);
    this.tags = job.options.tags.flatMap((text) => {
      const reference = parseReference(text);
      return isReferenceError(reference) ? [] : [reference];
    });
    core.runtime.setTimer(WRITE_US, this, 'tag');
  }

  /**
   * Exports the manifest, config, attestation and manifest list to containerd. The list's digest is the image
   * ID. One platform without an attestation needs no list.
   */
  private writeList(image: Image): string {
    const { core } = this.job;
    const { images } = core.disk;
    const build = newId(core.ids);
    const attests = this.job.options.frontend?.wantsProvenance ?? false;
    const { index, parts } = images.keepsContent
      ? indexImages(this.images, build, attests)
      : listImage(image, build);
    for (const { manifest, config, attestation } of parts) {
      this.done(`exporting manifest ${manifest}`, 0);
      this.done(`exporting config ${config}`, 0);
      if (attestation) this.done(`exporting attestation manifest ${attestation}`, 0);
    }
    const isSingle = parts.length === 1 && !parts[0]!.attestation;
    const id = isSingle ? parts[0]!.manifest : digestOf(index.text);
    if (isSingle) this.job.configDigest = parts[0]!.config;
    else this.done(`exporting manifest list ${id}`, 0);
    images.builds.set(id, { Ref: build.slice(0, 25), CreatedAt: formatTime(core.unixUs) });
    return (isSingle ? images.add(image) : images.add(image, id, index)).id;
  }

  /**
   * Tags the new image. With the containerd image store, the image that had the tag before is removed if it has
   * no other name. Its containers are unaffected.
   */
  private replace(reference: ImageReference): void {
    const { images } = this.job.core.disk;
    const before = images.keepsManifests ? images.resolveName(reference) : undefined;
    images.setName(withDefaultTag(reference), this.imageId);
    if (before === undefined || images.namesOf(before).length > 0) return;
    if (before !== this.imageId) images.remove(before);
  }

  private sayNamed(name: string): void {
    this.done(`naming to ${name}`, 0);
    // Only images that this host can run are unpacked.
    const isOwn = this.images.some(
      ({ os, architecture }) => `${os}/${architecture}` === 'linux/amd64',
    );
    if (isOwn && !this.pushes && this.job.core.disk.usesSnapshots)
      this.done(`unpacking to ${name}`, 0);
  }

  private nameNext(): void {
    const { job } = this;
    const isListed = job.core.disk.usesSnapshots;
    if (isListed && this.tags.length === 0) this.sayNamed(`moby-dangling@${this.imageId}`);
    for (const given of this.tags) {
      const reference = isListed ? withDefaultTag(given) : given;
      this.sayNamed(`${fullName(reference)}${reference.tag ? `:${reference.tag}` : ''}`);
      const refused = ambiguousName(reference);
      if (refused !== undefined) {
        job.endPseudo(this.pseudo!, refused);
        return job.fail(new BuildFailure(refused));
      }
      this.replace(reference);
      job.core.disk.images.noteTagged(this.imageId, job.core.unixUs);
    }
    this.pushNext();
  }

  /** With the containerd image store, the exporter pushes. Otherwise the client does so after the build. */
  pushNext(error?: string): void {
    const { job } = this;
    if (error !== undefined) {
      job.endPseudo(this.pseudo!, error);
      return job.fail(new BuildFailure(error));
    }
    const tag = this.pushes ? this.tags.shift() : undefined;
    if (tag) new DirectPush(job, this.pseudo!, withDefaultTag(tag), this.imageId, this).begin();
    else this.end();
  }

  private get pushes(): boolean {
    const { options, core } = this.job;
    return core.disk.images.keepsContent && (options.frontend?.wantsPush ?? false);
  }

  private end(): void {
    const { job } = this;
    job.endPseudo(this.pseudo!);
    const words = job.core.inRelease(INLINE_CACHE_WORDS);
    if (this.isInline() && words.step !== '') {
      this.pseudo = job.beginPseudo(words.step);
      this.done(words.status, 0);
      job.endPseudo(this.pseudo);
    }
    job.finish(this.imageId);
  }

  private isInline(): boolean {
    const wanted = this.job.options.buildArgs.get('BUILDKIT_INLINE_CACHE') ?? '';
    return ['1', 't', 'T', 'true', 'TRUE', 'True'].includes(wanted);
  }

  /** Returns the image spec with the history's timestamps set, like BuildKit's `normalizeLayersAndHistory`. */
  private datedSpec(): ImageSpec {
    const { image } = this.current.definition;
    return {
      ...image,
      history: datedHistory(image.history, this.current.result.layers, this.madeAt()),
    };
  }

  /** Each layer's creation time, if the cache knows it. */
  private madeAt(): (string | undefined)[] {
    const { cache } = this.job.solver;
    const made: (string | undefined)[] = this.current.result.layers.map(() => undefined);
    let record = cache.records.get(this.current.result.record);
    while (record) {
      made[record.layers.length - 1] = formatTime(record.createdAt);
      record = cache.records.get(record.parent);
    }
    return made;
  }
}

const NEVER = '0001-01-01T00:00:00Z';

function datedHistory(
  given: readonly HistoryEntry[],
  layers: readonly unknown[],
  made: readonly (string | undefined)[],
): HistoryEntry[] {
  const history = given.map((entry) => ({ ...entry }));
  let counted = history.filter((entry) => !entry.emptyLayer).length;
  for (; counted < layers.length; counted++)
    history.push({
      created: made[counted] ?? NEVER,
      createdBy: '',
      comment: 'buildkit.exporter.image.v0',
      emptyLayer: false,
    });
  let at = 0;
  for (const entry of history) {
    if (entry.emptyLayer) continue;
    if (entry.created === '') entry.created = made[at] ?? NEVER;
    at++;
  }
  return fillTimes(history);
}

/**
 * Fills in missing times in the image history, such as for ENV, which creates no layer. An entry gets the time
 * of the closest earlier layer of this build or, if there is none, of the build's first layer.
 */
function fillTimes(history: HistoryEntry[]): HistoryEntry[] {
  let created = '';
  let gap = false;
  for (const entry of history) {
    if (entry.created === '') gap = true;
    else {
      created = entry.created;
      if (gap) break;
    }
  }
  gap = false;
  return history.map((entry) => {
    if (entry.created !== '') {
      if (gap) ({ created } = entry);
      return entry;
    }
    gap = true;
    return { ...entry, created: created === '' ? NEVER : created };
  });
}
