/** Earlier steps and commands that decided a build's result: discarded writes, a deleted cache, a reused tag. */
import { plainImage, type EvidenceOf } from '../../../api/index.ts';
import { showLines, stageAt } from '../host/dockerfile.ts';
import { dockerfileFix, changeFix } from '../host/fixes.ts';
import { buildAt, callText, causeAt, isWithin, type Site } from '../host/site.ts';
import { rule, type Answer } from '../rule.ts';
import { instructionOf, replaceIn, resolvePath, rewrite, type Place } from '../settings.ts';

interface Step {
  readonly lines: [Place, ...Place[]];
  readonly instruction: string;
  readonly cwd: string;
}

const argumentsOf = ({ lines }: Step) =>
  lines.flatMap(({ text }) => text.match(/[^\s"'[\],;\\]+/g) ?? []).slice(1);

function stepsOf(places: readonly Place[]): Step[] {
  const steps: Step[] = [];
  for (const place of places.filter(({ text }) => /^\s*[^#\s]/.test(text))) {
    const last = steps.at(-1);
    if (last?.lines.at(-1)?.text.trimEnd().endsWith('\\')) last.lines.push(place);
    else {
      const folder = last?.instruction === 'WORKDIR' ? argumentsOf(last)[0] : undefined;
      const cwd = last?.instruction === 'FROM' ? '/' : resolvePath(last?.cwd ?? '/', folder ?? '.');
      steps.push({ lines: [place], instruction: instructionOf(place), cwd });
    }
  }
  return steps;
}

/** The writable mounts of the RUN steps. A `target` of `/` would be the whole image. */
function mountsOf(places: readonly Place[]) {
  return stepsOf(places).flatMap(({ lines, cwd }) =>
    lines.flatMap((place) =>
      Array.from(place.text.matchAll(/--mount=(\S+) */g)).flatMap(([flag, options = '']) => {
        const type = /\btype=(\w+)/.exec(options)?.[1] ?? 'bind';
        const given = /\b(?:target|dst|destination)=([^,]+)/.exec(options)?.[1];
        const isWritable = /^(cache|tmpfs)$/.test(type) || /\b(rw|readwrite)\b/.test(options);
        const target = resolvePath(cwd, given ?? '/');
        return isWritable && target !== '/' ? [{ place, flag, type, target }] : [];
      }),
    ),
  );
}

/** A RUN, among `lines` or else in the stage, has a writable mount whose target `holds` the path. */
export const explainLeftInMount = rule(
  'written to a build mount',
  async (site: Site, holds: (target: string) => boolean, lines?: readonly Place[]): Answer => {
    const mount = mountsOf(lines ?? (await stageAt(site)).before).findLast(({ target }) =>
      holds(target),
    );
    if (!mount) return undefined;
    const { place, flag, type, target } = mount;
    return causeAt(
      site,
      { kind: 'left-in-mount', line: place.line, type, target },
      showLines(place.path),
      await dockerfileFix(site, replaceIn(place, flag, '')),
    );
  },
);

/** The legacy builder ran a RUN that names `path`, and `program` if given, after a VOLUME that holds it. */
export const explainLeftInVolume = rule(
  'written after VOLUME',
  async (site: Site, path: string, program?: string): Answer => {
    if (!(await buildAt(site))?.isLegacy) return undefined;
    const { from, before } = await stageAt(site);
    const base = from && (await site.q.image(site.node, from.text.trim().split(/\s+/)[1] ?? ''));
    const steps = stepsOf(before);
    const holder = (targets: readonly string[]) => targets.find((each) => isWithin(path, each));
    const inherited = holder(Object.keys(base?.Config?.Volumes ?? {}));
    const own = inherited
      ? undefined
      : steps.find((step) => step.instruction === 'VOLUME' && holder(argumentsOf(step)));
    const target = own ? holder(argumentsOf(own)) : inherited;
    if (!target) return undefined;
    const run = steps.slice(own ? steps.indexOf(own) : 0).findLast((step) => {
      const words = argumentsOf(step);
      const touches = (word: string) => {
        const named = resolvePath(step.cwd, word.replace(/^>+/, ''));
        return isWithin(path, named) && isWithin(named, target);
      };
      return (
        step.instruction === 'RUN' &&
        (program === undefined || words.includes(program)) &&
        words.some(touches)
      );
    });
    if (!run) return undefined;
    const [first] = run.lines;
    const last = run.lines.at(-1) ?? first;
    const moved = own && [
      ...own.lines.map((place) => rewrite(place)),
      rewrite(last, last.text, ...own.lines.map(({ text }) => text)),
    ];
    return causeAt(
      site,
      { kind: 'left-in-volume', line: first.line, target },
      showLines(last.path),
      moved ? await changeFix(site, { edits: moved, rebuilds: true }) : [],
    );
  },
);

/** A path that a RUN wrote, but that the builder left out of the image. */
export async function explainDiscarded(site: Site, path: string): Answer {
  return (
    (await explainLeftInMount(site, (target) => isWithin(path, target))) ??
    explainLeftInVolume(site, path)
  );
}

/** A FROM names one of the tags that the build sets. */
export const explainOwnBase = rule(
  'image built from itself',
  (site: Site, tags: readonly string[]) => {
    for (const place of site.build?.dockerfile ?? []) {
      const image = /^\s*FROM\s+(?:--\S+\s+)?(\S+)/i.exec(place.text)?.[1];
      if (image && tags.some((tag) => plainImage(tag) === plainImage(image)))
        return causeAt(
          site,
          { kind: 'built-from-itself', line: place.line, image },
          `docker history ${image}`,
        );
    }
    return undefined;
  },
);

/** The legacy builder's cache is its images. */
const DELETES_CACHE = {
  buildkit: /^(builder|buildx|system) prune$/,
  classic: /^(image (rm|prune)|system prune)$/,
};

/** A command that deletes this builder's cache succeeded since the previous build. */
export const explainDeletedCache = rule(
  'build cache deleted',
  async (site: Site, built: EvidenceOf<'image-built'>): Answer => {
    const { q, node } = site;
    const earlier = (await q.evidenceOf(node, 'image-built')).filter(({ at }) => at < built.at);
    const previous =
      earlier.findLast(({ fact }) => fact.tags[0] === built.fact.tags[0]) ?? earlier.at(-1);
    const call = q.calls.findLast(
      (each) =>
        each.node === node &&
        each.status === 0 &&
        each.at >= (previous?.at ?? 0) &&
        each.at < built.at &&
        DELETES_CACHE[built.fact.builder ?? 'buildkit'].test(each.command),
    );
    return (
      call &&
      causeAt(
        { ...site, at: call.at },
        { kind: 'cache-deleted', command: callText(call) },
        'docker system df',
      )
    );
  },
);
