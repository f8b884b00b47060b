/** Short names of images and containers. */
import { plainImage, withoutDigest, type ImageSummary } from '../../api/index.ts';

/** The name of a build: "app" if its first tag is "docker.io/library/app:latest". */
export function shortTag([tag]: readonly string[]): string | undefined {
  return tag && plainImage(tag);
}

/** "1.25" for "nginx:1.25". */
export function tagOf(reference: string | undefined): string {
  return /:([^:/]+)$/.exec(withoutDigest(reference))?.[1] ?? 'latest';
}

/** A container's name without the task ID that Docker appends: "web.3". */
export function containerName(name = ''): string {
  return name.replace(/^\//, '').replace(/^(.+\.\w+)\.[a-z0-9]{25}$/, '$1');
}

/** "nginx:1.13", or "nginx@80b753d7" for an image that a service pulled by digest. */
export function imageName(image: Pick<ImageSummary, 'Id' | 'RepoTags' | 'RepoDigests'>): string {
  const named = (name: string) => !name.startsWith('<none>');
  const digest = image.RepoDigests?.find(named)?.replace(/@sha256:(.{8}).*$/, '@$1');
  return image.RepoTags?.find(named) ?? digest ?? image.Id.replace('sha256:', '').slice(0, 12);
}

/** The instruction as written in a Dockerfile, without the shell prefix and the builder's comments. */
export function instructionOf(createdBy: string): string {
  const text = createdBy.replace(/\s*# buildkit$/, '').trim();
  const nop = /^\/bin\/sh -c #\(nop\)\s+(.*)$/s.exec(text)?.[1];
  if (nop !== undefined) {
    const copy = /^(ADD|COPY) (?:file|dir|multi):\S+ in (.*)$/s.exec(nop);
    // The classic builder keeps a digest of what was copied, not its name.
    return copy ? `${copy[1]} … ${copy[2]!.trim()}` : nop;
  }
  const run = /^(?:RUN )?(?:\|\d+ (?:\S+=\S* )*)?\/bin\/sh -c (.*)$/s.exec(text)?.[1];
  return run === undefined ? text : `RUN ${run}`;
}
