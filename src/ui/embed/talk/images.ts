/**
 * The images of a talk, whose paths start at the talk's file. Courses and earlier talks have paths that start at
 * the site's root, so that is tried too.
 * Untranslated: its messages are for authors.
 */
import { decodeComponent } from '../../../api/index.ts';
import type { Deck } from './deck.ts';

/** `address` is undefined for a talk that was opened from a file. */
export function loadImages(deck: Deck, source: string, address: string | undefined): void {
  const folder = new URL('.', address ?? location.href).href;
  for (const image of deck.place.querySelectorAll<HTMLImageElement>('section > :not(figure) img')) {
    const written = image.getAttribute('src') ?? '';
    const urls = [folder, location.href].flatMap((base) =>
      URL.canParse(written, base) ? new URL(written, base).href : [],
    );
    if (urls[1]?.startsWith(folder) && !location.href.startsWith(folder)) urls.reverse();
    const untried = [...new Set(urls)];
    image.onerror = () => {
      if (untried.length > 0) return image.setAttribute('src', untried.shift()!);
      const name = decodeComponent(written);
      const index = source.split('\n').findIndex((line) => decodeComponent(line).includes(name));
      const advice = address ? '' : ': a talk that is opened from a file needs a full URL';
      const text = `the image ${name} can't be loaded${name.includes('//') ? '' : advice}`;
      deck.problems.add({ line: Math.max(1, index + 1), text });
    };
    image.setAttribute('src', untried.shift() ?? written);
  }
}
