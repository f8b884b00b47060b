/** The drawn objects that a step's highlights and inline code refer to. Objects are written as `KIND:NAME`. */
import { plainImage, type ImageSummary } from '../../../api/index.ts';

/** These kinds are named by a number or a list, which code would only match by accident. */
const UNNAMED = /^(layer|step|process|entry|wall|partition|link):/;

/** The ways to write an object's name as inline code. */
export function spellingsOf(object: string): string[] {
  if (UNNAMED.test(object)) return [];
  const [kind, ...rest] = object.split(':');
  const name = rest.join(':');
  const last = rest.at(-1)!;
  if (kind === 'port') return [last, `:${last}`, name];
  if (kind === 'file') return [last];
  if (kind === 'image') return [name, plainImage(name)];
  // A service's name also matches its tasks.
  return kind === 'task' ? [name, name.replace(/\.\w+$/, '')] : [name];
}

/** Adds the other tags of an image, because a view draws the image under only one of them. */
export function aliasesOf(
  object: string,
  images: readonly Pick<ImageSummary, 'RepoTags'>[],
): string[] {
  const tags = images.map(({ RepoTags }) => (RepoTags ?? []).map((tag) => `image:${tag}`));
  return tags.find((names) => names.includes(object)) ?? [object];
}
