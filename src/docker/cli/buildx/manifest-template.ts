/** `docker buildx imagetools inspect --format` (docker/buildx `util/imagetools/printers.go`). */
import { Template, TemplateError, type GoObject } from '../../../lib/go-compat/index.ts';
import { CliError, notSimulated } from '../errors.ts';
import type { FoundManifest } from './manifests.ts';

/** An object whose fields are accessed by name in templates and keep their order in JSON. */
class Fields implements GoObject {
  private readonly fields: ReadonlyMap<string, unknown>;
  readonly isGoObject = true;
  readonly goType = 'imagetools.tplInput';
  constructor(fields: ReadonlyMap<string, unknown>) {
    this.fields = fields;
  }
  get(name: string): unknown {
    if (['Image', 'SBOM', 'Provenance'].includes(name))
      throw notSimulated(`.${name} of an image in a registry`);
    return this.fields.get(name);
  }
  toJson(): unknown {
    return Object.fromEntries([...this.fields].map(([name, v]) => [name.toLowerCase(), v]));
  }
  values(): readonly unknown[] {
    return [];
  }
}

export function parseTemplate(format: string): (found: FoundManifest, name: string) => string {
  return ({ type, digest, text, entries }, name) => {
    const manifest = entries
      ? { schemaVersion: 2, mediaType: type, digest, size: text.length, manifests: entries }
      : { mediaType: type, digest, size: text.length };
    const fields = new Map<string, unknown>([
      ['Name', name],
      ['Manifest', manifest],
    ]);
    try {
      const isWhole = /^\{\{\s*json \.Manifest\s*\}\}$/.test(format);
      if (isWhole) return JSON.stringify(manifest, null, 2);
      return new Template(format).run(new Fields(fields));
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      throw new CliError(error.message);
    }
  };
}
