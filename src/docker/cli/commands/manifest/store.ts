/**
 * Local storage for manifest lists under construction: `~/.docker/manifests/LIST/IMAGE` (docker/cli
 * cli/manifest/store).
 */
import { readJson } from '../../json.ts';
import {
  fullName,
  isReferenceError,
  parseReference,
  withDefaultTag,
} from '../../../../api/index.ts';
import type { ImageReference } from '../../../../api/index.ts';
import { encodeUtf8 } from '../../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { configFolder, type Environment } from '../../config-file.ts';
import { CliError } from '../../errors.ts';

export interface Platform {
  architecture: string;
  os: string;
  'os.version'?: string;
  'os.features'?: string[];
  variant?: string;
}

export interface ImageManifest {
  readonly Ref: string;
  readonly Descriptor: {
    readonly mediaType: string;
    readonly digest: string;
    readonly size: number;
    readonly platform: Platform;
  };
  readonly SchemaV2Manifest: {
    readonly config: { readonly digest: string };
    readonly layers: readonly { readonly digest: string }[];
  };
}

export function parseName(text: string): ImageReference {
  const reference = parseReference(text);
  if (isReferenceError(reference)) throw new CliError(reference.referenceError);
  return withDefaultTag(reference);
}

/** Returns an image's fully qualified name, including any tag and digest. */
export function nameOf(reference: ImageReference): string {
  const { tag, digest } = reference;
  const tagged = tag === undefined ? '' : `:${tag}`;
  return `${fullName(reference)}${tagged}${digest === undefined ? '' : `@${digest}`}`;
}

const missing = (name: string) => new CliError(`No such manifest: ${name}`);
const fileOf = (name: string) => name.replaceAll(':', '-').replaceAll('/', '_');

export class ManifestStore {
  private readonly env: Environment;

  constructor(env: Environment) {
    this.env = env;
  }

  private path(list: string): string {
    return `${configFolder(this.env)}/manifests/${fileOf(list)}`;
  }

  *find(list: string, image: string): Sys<ImageManifest | undefined> {
    const text = yield* sys.attempt(sys.readText(`${this.path(list)}/${fileOf(image)}`));
    if (text instanceof SysError) return undefined;
    return readJson<ImageManifest>(text);
  }

  *get(list: string, image: string): Sys<ImageManifest> {
    const found = yield* this.find(list, image);
    if (!found) throw missing(image);
    return found;
  }

  *findList(list: string): Sys<ImageManifest[] | undefined> {
    const folder = this.path(list);
    const manifests: ImageManifest[] = [];
    yield* sys.attempt(function* () {
      const entries = yield* sys.readdir(folder);
      for (const name of entries.map((entry) => entry.name).sort())
        manifests.push(readJson<ImageManifest>(yield* sys.readText(`${folder}/${name}`)));
    });
    return manifests.length > 0 ? manifests : undefined;
  }

  *getList(list: string): Sys<ImageManifest[]> {
    const found = yield* this.findList(list);
    if (!found) throw missing(list);
    return found;
  }

  *save(list: string, image: string, manifest: ImageManifest): Sys<void> {
    yield* sys.makeDirectories(this.path(list), 0o755);
    const text = encodeUtf8(JSON.stringify(manifest));
    yield* sys.writeFile(`${this.path(list)}/${fileOf(image)}`, text, 0o644);
  }

  *remove(list: string): Sys<void> {
    yield* sys.removeAll(this.path(list));
  }
}
