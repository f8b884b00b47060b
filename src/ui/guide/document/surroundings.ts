/** The pictures that a lesson may show, and the steps that its links lead to. */
import type { ContentPolicy } from '../../../host/index.ts';
import { pagesOfLesson, stepIdOf, type Lab } from '../../../labs/index.ts';
import { decodedPath } from '../lab-editor/lesson-home.ts';
import type { Surroundings } from './lesson-html.ts';

/** `home` is the URL that the lesson was read from, and `here` the page's origin. */
export function pictureFinder(
  { steps }: Lab,
  home: URL | undefined,
  here: string,
  allows: ContentPolicy,
): Surroundings['picture'] {
  const images = new Map(steps.flatMap((step) => step.images ?? []));
  return (address) => {
    if (images.has(address)) return allows('img-src', 'data:') ? images.get(address) : undefined;
    if (!home || address === '' || !URL.canParse(address, home)) return undefined;
    const { origin, protocol, host, href } = new URL(address, home);
    const sources = ['*', protocol, origin, host, ...(origin === here ? ["'self'"] : [])];
    const isOwn = origin === home.origin && protocol === home.protocol;
    return isOwn && allows('img-src', ...sources) ? href : undefined;
  };
}

/** Sites drop accents from an anchor. */
const plainId = (text: string) => stepIdOf(text.normalize('NFD').replace(/\p{M}/gu, ''));

export function stepFinder(lab: Lab): Surroundings['step'] {
  const pages = pagesOfLesson(lab);
  return (address) => {
    const [file, anchor] = address.split('#').map(decodedPath);
    const page = pages.find((each) => each.file === file);
    if (!page) return undefined;
    const wanted = plainId(anchor ?? '');
    // A step's title may join two headings.
    const at = lab.steps
      .slice(page.start, page.end)
      .findIndex(({ title }) => [title, ...title.split(': ')].map(plainId).includes(wanted));
    return page.start + Math.max(0, at);
  };
}
