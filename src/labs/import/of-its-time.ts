/**
 * Compatibility fixes for labs imported from old blog posts. A post assumes the images and Docker behavior of
 * its publication date, so the lab uses those wherever the current ones would break it.
 * Untranslated: its messages are for lab authors.
 */
import { plainImage } from '../../api/index.ts';
import { withStartedImages } from '../commands/started-image.ts';

/**
 * Images whose `latest` tag dropped a feature that old posts use. Each entry has the image name, the date
 * until which the feature worked, a pattern that detects its use, and a tag that still supports it.
 */
const IMAGES: readonly (readonly [name: string, until: string, uses: RegExp, tag: string])[] = [
  ['golang', '2021-02-16', /\bgo get\b/, '1.15'],
  ['registry', '2020-06-17', /--entrypoint[ =]htpasswd\b/, '2.6'],
  ['mysql', '2022-07-05', /\bdocker exec\b.*\bapt(-get)? /, '5.7-debian'],
];
/**
 * The date of Docker 17.10. Since then, `docker service create` waits until the tasks are running, which
 * never happens for tasks that only print something.
 */
const WAITS_SINCE = '2017-10-17';
const NEVER_RUNS = /\bdocker service create(?!.* (?:-d|--detach)\b)(?=.* (?:cat|echo) )/g;

export class ItsTime {
  private readonly day: string | undefined;
  private readonly post: string;
  /** Plain-language descriptions of the compatibility fixes that were applied to the post. */
  readonly changes = new Set<string>();

  /** `day` is the post's date, such as `2017-02-23`; undefined if it has none. */
  constructor(day: string | undefined, post: string) {
    this.day = day;
    this.post = post;
  }

  command(text: string): string {
    const { day, post, changes } = this;
    if (day === undefined) return text;
    const dated = withStartedImages(text, (image) => {
      const name = plainImage(image);
      const tag = IMAGES.find(
        ([own, until, uses]) => own === name && day < until && uses.test(post),
      )?.[3];
      if (tag === undefined) return image;
      changes.add(`\`${name}\` is pinned to \`${name}:${tag}\``);
      return `${name}:${tag}`;
    });
    const detached = day < WAITS_SINCE ? dated.replace(NEVER_RUNS, '$& --detach') : dated;
    if (detached !== dated) changes.add('`docker service create` does not wait (`--detach`)');
    return detached;
  }
}
