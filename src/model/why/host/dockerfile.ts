/** Causes in a Dockerfile, for something that a step or a container couldn't find. */
import {
  ignoreRules,
  isPatternFailure,
  readIgnoreFile,
  shellPattern,
  type PathFacts,
} from '../../../api/index.ts';
import { baseOf, dirOf, joinPath } from '../../../lib/go-compat/index.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import {
  instructionOf,
  linesOf,
  replaceIn,
  resolvePath,
  rewrite,
  type Build,
  type Place,
} from '../settings.ts';
import { copyOf, dockerfileFix, originOf } from './fixes.ts';
import { buildAt, causeAt, isWithin, statOf, type Site } from './site.ts';

export const showLines = (path: string): string => `cat -n ${path}`;

/** The instruction that installs system packages in the stage that starts at `from`. */
export const installLine = (from: Place, packages: string): string =>
  from.text.includes('alpine')
    ? `RUN apk add --no-cache ${packages}`
    : `RUN apt-get update && apt-get install -y ${packages}`;

/** The Dockerfile around the failed step. For a container, that is its end. */
export async function stageAt(site: Site) {
  const lines = ((await buildAt(site))?.dockerfile ?? []).filter(({ text }) => !/^\s*#/.test(text));
  const line = site.step?.[0]?.line ?? Infinity;
  const from = lines.findLast((place) => place.line <= line && instructionOf(place) === 'FROM');
  const start = from?.line ?? 0;
  const outside = lines.filter((place) => place.line < start);
  const base = from?.text.trim().split(/\s+/)[1];
  return {
    from,
    // A stage that is based on another one inherits from it.
    outside: outside.some(({ text }) => /\sAS\s+(\S+)/i.exec(text)?.[1] === base) ? [] : outside,
    before: lines.filter((place) => place.line > start && place.line < line),
    after: lines.filter((place) => place.line > line),
  };
}

/** A line of `.dockerignore` excludes the path, which is relative to the context. */
export const explainIgnored = rule(
  'excluded by .dockerignore',
  async (site: Site, { context }: Build, path: string): Answer => {
    const lines = await linesOf(site.q, site.node, `${context}/.dockerignore`);
    const excludes = (places: readonly Place[]) => {
      const rules = ignoreRules(readIgnoreFile(places.map(({ text }) => text).join('\n')));
      return !isPatternFailure(rules) && rules.matches(path) === true;
    };
    const place = excludes(lines) && lines.findLast((each) => excludes([each]));
    if (!place) return undefined;
    const fixes = await dockerfileFix(
      site,
      place.text === path ? rewrite(place) : rewrite(place, place.text, `!${path}`),
    );
    return causeAt(
      site,
      { kind: 'dockerignored', pattern: place.text.trim(), line: place.line, path },
      showLines(place.path),
      fixes,
    );
  },
);

type File = Pick<PathFacts, 'path' | 'cwd'>;

export async function explainNotInImage(site: Site, file: File): Answer {
  const build = await buildAt(site);
  if (!build) return undefined;
  const flattened = await folderFlattened(site, build, file);
  if (flattened) return flattened;
  const source = (await originOf(site, file.path))?.path.slice(build.context.length + 1);
  if (!source) return forgottenCd(site, file);
  // No COPY could supply a file that is ignored, or that is looked for in the wrong directory.
  return (
    (await explainIgnored(site, build, source)) ??
    firstOf([forgottenCd, notCopied], site, file, source)
  );
}

/** A source of a COPY is a folder that has the file, which was expected in a folder of that name. */
const folderFlattened = rule(
  'folder copied without its name',
  async (site: Site, build: Build, { path, cwd }: File): Answer => {
    const { before } = await stageAt(site);
    const wanted = resolvePath(cwd, path);
    return firstFor(before, async (place) => {
      const { sources = [], target, from } = copyOf(place) ?? {};
      const destination = destinationOf(before, place, cwd);
      if (!target || destination === undefined || from) return undefined;
      const rest = wanted.slice(destination.length + 1);
      const [name] = rest.split('/');
      if (!name || !isWithin(wanted, destination)) return undefined;
      return firstFor(sources, async (given) => {
        const source = joinPath(given);
        const folder = joinPath(dirOf(source), name);
        const file = joinPath(dirOf(source), rest);
        if (source !== folder && !shellPattern(source)?.test(folder)) return undefined;
        if (!(await site.q.folder(site.node, `${build.context}/${folder}`))) return undefined;
        if (!(await statOf(site, `${build.context}/${file}`))) return undefined;
        const edit =
          baseOf(source) === '*'
            ? replaceIn(place, given, `${dirOf(source)}/`)
            : rewrite(place, place.text, `COPY ${folder} ${joinPath(target, name)}`);
        return (
          (await explainIgnored(site, build, file)) ??
          causeAt(
            site,
            { kind: 'folder-flattened', line: place.line, folder },
            showLines(place.path),
            await dockerfileFix(site, edit),
          )
        );
      });
    });
  },
);

/** The absolute target of a COPY or ADD, without a final slash. `cwd` counts if the stage has no WORKDIR. */
export function destinationOf(
  stage: readonly Place[],
  place: Place,
  cwd = '/',
): string | undefined {
  const target = copyOf(place)?.target;
  const changes = stage.filter((each) => instructionOf(each) === 'WORKDIR');
  const workdir = changes
    .filter(({ line }) => line < place.line)
    .reduce(
      (folder, { text }) => resolvePath(folder, text.trim().split(/\s+/)[1] ?? ''),
      changes.length > 0 ? '/' : cwd,
    );
  return target && resolvePath(workdir, target).replace(/\/$/, '');
}

/** The last change of directory is a `cd` at the end of a RUN, and the path is in the working directory. */
const forgottenCd = rule('cd in an earlier RUN', async (site: Site, { path, cwd }: File) => {
  const moved = (await stageAt(site)).before.findLast(({ text }) =>
    /^\s*(WORKDIR\s|RUN\s(.*\s)?cd\s+\S+\s*$)/i.test(text),
  );
  const isHere = cwd === '/' ? path.lastIndexOf('/') === 0 : isWithin(path, cwd);
  if (!moved || instructionOf(moved) !== 'RUN' || !isHere) return undefined;
  const kept = /^\s*RUN\s+cd\s+\S+\s*$/i.test(moved.text) ? [] : [moved.text];
  const edit = rewrite(moved, ...kept, `WORKDIR ${moved.text.trim().split(/\s+/).at(-1)}`);
  return causeAt(
    site,
    { kind: 'cd-forgotten', line: moved.line },
    showLines(moved.path),
    await dockerfileFix(site, edit),
  );
});

/** The context has the file, but the stage copies it elsewhere, later or never. */
const notCopied = rule(
  'file not copied in time',
  async (site: Site, { path, cwd }: File, source: string) => {
    const { before, after } = await stageAt(site);
    const shows = showLines((await buildAt(site))?.path ?? 'Dockerfile');
    const copies = (place: Place) => {
      const { sources = [], from } = copyOf(place) ?? {};
      return (
        !from &&
        sources
          .map((each) => joinPath(each))
          .some(
            (each) => each === '.' || isWithin(source, each) || shellPattern(each)?.test(source),
          )
      );
    };
    const next =
      site.step?.[0] ?? before.findLast((place) => /^(CMD|ENTRYPOINT)$/.test(instructionOf(place)));
    const fixes = await dockerfileFix(
      site,
      next && rewrite(next, `COPY ${source} ${path}`, next.text),
    );
    const earlier = before.findLast(copies);
    if (earlier)
      return site.container
        ? undefined
        : causeAt(
            site,
            {
              kind: 'copied-by',
              line: earlier.line,
              text: earlier.text.trim(),
              name: baseOf(path),
              cwd,
            },
            shows,
            fixes,
          );
    const later = after.find(copies);
    return causeAt(
      site,
      later ? { kind: 'copied-later', line: later.line } : { kind: 'not-copied', source },
      shows,
      fixes,
    );
  },
);

/** A line of an earlier stage, on which this one isn't based, installs the name. */
export const explainOtherStage = rule(
  'installed in another stage',
  async (site: Site, name: string): Answer => {
    const { outside } = await stageAt(site);
    const place = outside.findLast(
      ({ text }) =>
        /\b(install|add)\b/.test(text) &&
        text
          .split(/[\s=@]+/)
          .slice(2)
          .includes(name),
    );
    return place && causeAt(site, { kind: 'other-stage', line: place.line }, showLines(place.path));
  },
);

/** A variable that the Dockerfile sets, but not for the failed step or for the container. */
export async function explainScope(site: Site, name: string): Answer {
  const { before } = await stageAt(site);
  // An ARG of the stage is in scope for its steps.
  if (before.some(sets('ENV', name)) || (!site.container && before.some(sets('ARG', name))))
    return undefined;
  return firstOf([argOfStage, argOutsideStage, exportInRun], site, name);
}

const sets = (instruction: string, name: string) => (place: Place) =>
  instructionOf(place) === instruction && place.text.split(/[\s=]+/).includes(name);

/** Only an ARG of the last stage sets the variable that a container lacks. */
const argOfStage = rule('ARG used at runtime', async (site: Site, name: string) => {
  const { from, before } = await stageAt(site);
  const own = before.find(sets('ARG', name));
  if (!from || !own) return undefined;
  const fixes = await dockerfileFix(site, rewrite(own, own.text, `ENV ${name}=$${name}`));
  return causeAt(
    site,
    { kind: 'arg-at-runtime', name, line: own.line },
    showLines(from.path),
    fixes,
  );
});

/** Only an ARG above the stage sets the variable. */
const argOutsideStage = rule('ARG above the stage', async (site: Site, name: string) => {
  const { from, outside } = await stageAt(site);
  const outer = outside.find(sets('ARG', name));
  if (!from || !outer) return undefined;
  const kind = site.container ? 'arg-at-runtime' : 'arg-out-of-scope';
  const fixes = await dockerfileFix(site, rewrite(from, from.text, `ARG ${name}`));
  return causeAt(site, { kind, name, line: outer.line }, showLines(from.path), fixes);
});

/** Only an `export` in an earlier RUN sets the variable. */
const exportInRun = rule('export in an earlier RUN', async (site: Site, name: string) => {
  const { from, before } = await stageAt(site);
  const place = before.find(
    (each) => instructionOf(each) === 'RUN' && each.text.includes(`export ${name}=`),
  );
  if (!from || !place) return undefined;
  const fixes = await dockerfileFix(
    site,
    rewrite(place, place.text.replace(/RUN\s+export/i, 'ENV')),
  );
  return causeAt(
    site,
    { kind: 'export-forgotten', name, line: place.line },
    showLines(from.path),
    fixes,
  );
});

export const variablesIn = (text: string): string[] =>
  Array.from(text.matchAll(/(?<!\$)\$\{?([A-Za-z_]\w*)/g), (match) => match[1] ?? '');
