/** The dropped files that a lesson's pages refer to. */
import { filesWanted, lessonFile } from '../../../labs/import';
import type { Found } from '../../kit/dropped-files';

/** Twice the width of the lesson's column, for dense screens. */
const WIDTH_MAX = 1100;
/** Smaller pictures stay as they are. */
const SHRINK_FROM = 40_000;

export async function withFilesWanted(
  pages: ReadonlyMap<string, string>,
  dropped: readonly Found[],
): Promise<Map<string, string>> {
  const files = new Map(pages);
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
  return canvas.convertToBlob({ type: 'image/webp', quality: 0.8 });
}
