/** The `/images/get`, `/images/X/get` and `/images/load` API routes. */
import {
  isApiError,
  isReferenceError,
  parseReference,
  route,
  withDefaultTag,
  type ApiCall,
  type ApiError,
  type Router,
  familiarString,
} from '../../../api/index.ts';
import { queryList } from '../containers/query-list.ts';
import {
  type Layer,
  hashSoon,
  type HashesTaker,
  layerTar,
  ArchiveError,
} from '../../content/index.ts';
import { SAVES_LAYOUT } from '../../../api/versions/index.ts';
import type { EngineCore } from '../core.ts';
import { noSpaceError } from './disk-space.ts';
import { ArchiveFiles } from './archive-files.ts';
import { readImages, type LoadedImage } from './load.ts';
import { progressBar } from './pulling.ts';
import { saveArchive, type SavedImage } from './save.ts';
import { saveLayout } from './save-oci.ts';
import { chainsOf } from './store.ts';
import { isWanted, loadContent, saveContent } from '../containerd/archive.ts';
import { askedPlatforms, findVariant } from '../containerd/platforms.ts';

const READ_BYTES = 32_768;

function save(core: EngineCore, call: ApiCall, texts: readonly string[]): void {
  const store = core.disk.images;
  const platforms = askedPlatforms(call);
  if (isApiError(platforms)) return call.fail(platforms);
  const images: SavedImage[] = [];
  for (const text of texts) {
    for (const name of namesOf(core, text)) {
      const found = findSaved(core, name);
      if (isApiError(found)) return call.fail(found);
      const image = platforms.length === 1 ? findVariant(store, call, name) : found.image;
      if (isApiError(image))
        return call.fail({
          ...image,
          message: `no suitable export target found: ${image.message}`,
        });
      const saved = { ...found, image };
      const known = images.findIndex((item) => item.image.id === saved.image.id);
      if (known < 0) images.push(saved);
      else {
        const names = [...images[known]!.names, ...saved.names];
        images[known] = { image: saved.image, names };
      }
    }
  }
  call.begin(200, { 'Content-Type': 'application/x-tar' });
  if (store.keepsContent) call.write(saveContent(store, images, platforms));
  else call.write(call.inRelease(SAVES_LAYOUT) ? saveLayout(images) : saveArchive(images));
  for (const { image } of images) {
    const attributes = { ...image.config.Labels, name: image.id };
    core.events.publish('image', 'save', image.id, attributes);
  }
  call.end();
}

/** Expands a repository name without a tag to all of its local tags. Other references stay as they are. */
function namesOf(core: EngineCore, text: string): readonly string[] {
  const reference = parseReference(text);
  if (isReferenceError(reference) || reference.tag !== undefined || reference.digest !== undefined)
    return [text];
  const tags = core.disk.images.tagsOf(reference);
  return tags.length === 0 ? [text] : tags.map((tag) => `${text}:${tag}`);
}

/**
 * Finds an image to save. An image requested by name is saved under that name; one requested by ID is saved
 * unnamed.
 */
function findSaved(core: EngineCore, text: string): SavedImage | ApiError {
  const { images } = core.disk;
  const image = images.find(text);
  if (isApiError(image)) {
    if (image.status !== 404) return image;
    const asked = parseReference(text);
    if (images.keepsManifests && !isReferenceError(asked))
      return { status: 404, message: `No such image: ${familiarString(withDefaultTag(asked))}` };
    const isWhole = !isReferenceError(asked) && (asked.tag ?? asked.digest) !== undefined;
    const message = isWhole ? 'reference does not exist' : `No such image: ${text}`;
    return { status: 404, message };
  }
  const reference = parseReference(text);
  if (isReferenceError(reference)) return { image, names: [] };
  if (images.resolveName(reference) !== image.id) return { image, names: [] };
  if (reference.digest !== undefined) return { image, names: [] };
  return { image, names: [withDefaultTag(reference)] };
}

/**
 * A running `docker load`: reads the archive, has its files hashed outside the simulation, then verifies and
 * adds the images.
 */
class Loading implements HashesTaker {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly platforms: readonly string[];
  private files: ArchiveFiles | undefined;

  constructor(core: EngineCore, call: ApiCall, platforms: readonly string[]) {
    this.core = core;
    this.call = call;
    this.platforms = platforms;
  }

  begin(): void {
    const { core, call } = this;
    call.begin(200, { 'Content-Type': 'application/json' });
    this.guard(() => {
      const place = String(core.ids.below(900_000_000) + 100_000_000);
      this.files = new ArchiveFiles(call.body, place);
      hashSoon(core.kernel, this.files.contents, this);
    });
  }

  hashesKnown(): void {
    this.guard(() => {
      const { core, call } = this;
      const { platforms } = this;
      if (core.disk.images.keepsContent) {
        for (const stream of loadContent(core, this.files!, platforms)) this.say({ stream });
        return call.end();
      }
      const known = core.disk.images.layersByChain();
      const loaded = readImages(this.files!, known, core.disk.usesSnapshots).filter(({ image }) =>
        isWanted(image, platforms),
      );
      const noSpace = noSpaceError(
        core,
        loaded.map(({ image }) => image),
      );
      if (noSpace) throw new ArchiveError(noSpace);
      // Print progress only for `quiet=0`, since a missing parameter also means quiet.
      if (call.query.get('quiet') === '0')
        for (const layer of newLayers(loaded, known))
          for (const line of progressOf(layer)) this.say(line);
      for (const line of addLoaded(core, loaded)) this.say(line === '' ? {} : { stream: line });
      call.end();
    });
  }

  private say(line: unknown): void {
    this.call.write(`${JSON.stringify(line)}\r\n`);
  }

  private guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof ArchiveError)) throw error;
      const message = this.call.sentence(error.message);
      this.say({ errorDetail: { message }, error: message });
      this.call.end();
    }
  }
}

function newLayers(loaded: readonly LoadedImage[], known: ReadonlyMap<string, Layer>): Layer[] {
  const added = new Map<string, Layer>();
  for (const { image } of loaded)
    chainsOf(image).forEach((chain, i) => {
      if (!known.has(chain)) added.set(chain, image.layers[i]!);
    });
  return [...added.values()];
}

/** Returns two `docker load` progress lines for a layer: after its first chunk is read, and at 100%. */
function progressOf(layer: Layer): object[] {
  const total = Math.max(layer.size, layerTar(layer).length);
  return [Math.min(total, READ_BYTES), total].map((current) => ({
    status: 'Loading layer',
    progressDetail: { current, total },
    progress: progressBar(current, total),
    id: layer.diffId.slice(7, 19),
  }));
}

/** Adds the images to the store and returns the lines to print. */
function addLoaded(core: EngineCore, loaded: readonly LoadedImage[]): string[] {
  const lines: string[] = [];
  const ids: string[] = [];
  const { images } = core.disk;
  for (const { image: own, names, parent } of loaded) {
    const image = images.add(images.images.has(parent) ? { ...own, parent } : own);
    ids.push(`Loaded image ID: ${image.id}\n`);
    for (const name of names) {
      const before = images.resolveName(name);
      const shown = familiarString(name);
      if (before !== undefined && before !== image.id)
        lines.push(
          `The image ${shown} already exists, renaming the old one with ID ${before} to empty string\n`,
        );
      images.setName(name, image.id);
      lines.push(`Loaded image: ${shown}\n`);
    }
    const attributes = { ...image.config.Labels, name: image.id };
    core.events.publish('image', 'load', image.id, attributes);
  }
  return loaded.some((item) => item.names.length > 0) ? lines : [...lines, ids.join('')];
}

function load(core: EngineCore, call: ApiCall): void {
  const platforms = askedPlatforms(call);
  if (isApiError(platforms)) call.fail(platforms);
  else new Loading(core, call, platforms).begin();
}

export const IMAGE_ARCHIVE_ROUTES: Router<EngineCore> = [
  route('GET /images/get', (core, call) => save(core, call, queryList(call, 'names'))),
  route('GET /images/{name:.*}/get', (core, call, { name = '' }) => save(core, call, [name])),
  route('POST /images/load', load),
];
