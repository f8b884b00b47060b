/**
 * The pictures that a lesson shows. The lab holds them as data URLs, so that it stays one file.
 * Untranslated: its messages are for lab authors.
 */
import { toBase64 } from '../../../lib/base/index.ts';
import { decodeTextFile } from '../../files/index.ts';
import { IMAGE_DATA } from '../../lab/document.ts';
import type { LabText } from '../lab-text.ts';
import { urlOf } from './addresses.ts';

const TYPES = /\.(png|jpe?g|gif|webp|avif|svg)$/i;
const INLINE = /data:image\/[\w+]+;base64,[\w+/=]+/g;
/** In characters. A lab with these still fits in a link. */
const PICTURES_MAX = 1_500_000;

export const isPicture = (path: string): boolean => TYPES.test(path);

/** A file as the importer takes it: text, or a picture's data URL. */
export function lessonFile(path: string, bytes: Uint8Array): string {
  const type = TYPES.exec(path)?.[1]!.toLowerCase().replace('jpg', 'jpeg');
  if (type === undefined) return decodeTextFile(bytes);
  return `data:image/${type.replace('svg', 'svg+xml')};base64,${toBase64(bytes)}`;
}

export class Pictures {
  private readonly files: ReadonlyMap<string, string>;
  private readonly base: string | undefined;
  private readonly inline = new Map<string, string>();
  /** The name of each picture in the lab, by its data. */
  private readonly names = new Map<string, string>();
  private readonly tooLarge = new Set<string>();
  private letters = 0;

  constructor(files: ReadonlyMap<string, string>, base: string | undefined) {
    this.files = files;
    this.base = base;
  }

  /** Replaces the pictures that are written into a page with short addresses. */
  extract(text: string): string {
    return text.replace(INLINE, (data) => {
      const address = `inline:${this.inline.size + 1}`;
      this.inline.set(address, data);
      return address;
    });
  }

  has(address: string): boolean {
    return this.inline.has(address);
  }

  /** The lab's name for the first of these pictures that is at hand. */
  use(paths: readonly string[]): string | undefined {
    for (const path of paths) {
      const data = this.inline.get(path) ?? (isPicture(path) ? this.files.get(path) : undefined);
      if (data === undefined) continue;
      if (this.names.has(data)) return this.names.get(data);
      if (this.letters + data.length > PICTURES_MAX) return void this.tooLarge.add(path);
      if (!IMAGE_DATA.test(data)) continue;
      this.letters += data.length;
      this.names.set(data, `picture-${this.names.size + 1}`);
      return this.names.get(data);
    }
    return undefined;
  }

  /** The address of a picture that isn't at hand. The page loads it if it is on the lesson's server. */
  addressOf(address: string, page: string): string {
    const from = this.base && urlOf(page, this.base);
    return from && address !== '' && URL.canParse(address, from)
      ? new URL(address, from).href
      : address;
  }

  writeTo(lab: LabText): void {
    for (const [data, name] of this.names) lab.block(`lesson-image ${name}`, data);
    if (this.tooLarge.size > 0)
      lab.left.add(
        `${this.tooLarge.size} of the pictures, because a lesson holds about 1 MB of them`,
      );
  }
}
