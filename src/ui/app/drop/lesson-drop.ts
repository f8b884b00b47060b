/** The dropped files that a lesson's pages refer to. */
import { readTextFile } from '../../../labs/files/index.ts';
import {
  filesWanted,
  lessonFile,
  LessonFiles,
  publishedPages,
} from '../../../labs/import/index.ts';
import { Wanted } from '../../../labs/texts.ts';
import type { Found } from '../../kit/dropped-files.ts';

/** Twice the width of the lesson's column, for dense screens. */
const WIDTH_MAX = 1100;
/** Smaller pictures stay as they are. */
const SHRINK_FROM = 40_000;
const QUALITY = 0.8;

/** The pages that the lesson's site publishes, by the configuration among the dropped files. */
export async function publishedIn(pages: ReadonlyMap<string, string>, dropped: readonly Found[]) {
  const texts = new Wanted(pages);
  for (;;) {
    const published = publishedPages(pages, (path) => texts.get(path));
    const more = dropped.filter(({ path }) => texts.wanted.has(path) && !texts.has(path));
    if (more.length === 0) return published;
    for (const { path, file } of more) texts.set(path, await readTextFile(file));
  }
}

export async function withFilesWanted(
  pages: LessonFiles,
  dropped: readonly Found[],
): Promise<LessonFiles> {
  const files = new LessonFiles(pages);
  for (const name of filesWanted(files)) {
    const file = dropped.find(({ path }) => path === name)?.file;
    if (!file) continue;
    const isLarge = /\.(png|jpe?g)$/i.test(name) && file.size > SHRINK_FROM;
    const small = isLarge ? await shrunk(file).catch(() => undefined) : undefined;
    const [as, blob] =
      small && small.size < file.size ? [small.type.replace('/', '.'), small] : [name, file];
    files.set(name, lessonFile(as, new Uint8Array(await blob.arrayBuffer())));
  }
  return files;
}

/** The lesson goes into the page's URL, which a few screenshots would fill. */
async function shrunk(file: File): Promise<Blob> {
  const picture = await createImageBitmap(file);
  const scale = Math.min(1, WIDTH_MAX / picture.width);
  const canvas = new OffscreenCanvas(picture.width * scale, picture.height * scale);
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  const webp = await canvas.convertToBlob({ type: 'image/webp', quality: QUALITY });
  if (webp.type === 'image/webp') return webp;
  // Safari can't encode WebP, and returns a PNG. JPEG would show transparent parts as black.
  context.globalCompositeOperation = 'destination-over';
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  const jpeg = await canvas.convertToBlob({ type: 'image/jpeg', quality: QUALITY });
  return jpeg.size < webp.size ? jpeg : webp;
}
