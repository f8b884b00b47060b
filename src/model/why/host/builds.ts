/** Builds that failed, or that lost their cache. */
import { plainImage, type EvidenceOf, type FatalReason } from '../../../api/index.ts';
import { baseOf, dirOf, joinPath } from '../../../lib/go-compat/index.ts';
import { because, follow, type Finding } from '../finding.ts';
import { explainDeletedCache, explainLeftInMount, explainOwnBase } from '../history/builds.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { buildOf, instructionOf, replaceIn, rewrite, type Build, type Place } from '../settings.ts';
import { explainIgnored, explainScope, showLines, variablesIn } from './dockerfile.ts';
import { changeFix, commandFix, copyOf, dockerfileFix } from './fixes.ts';
import { octal } from './ownership.ts';
import { explainProcess, explainReason } from './reasons.ts';
import { explainRejection } from './rejections.ts';
import { causeAt, excerpt, isWithin, messageOf, observed, statOf, type Site } from './site.ts';

export async function explainBuild(
  q: Inquiry,
  node: string,
  entry: EvidenceOf<'build-failed'>,
): Promise<Finding> {
  const { lines, message } = entry.fact;
  const build = await buildOf(q, node, entry);
  const step = lines && build?.dockerfile.slice(lines[0] - 1, lines[1]);
  // `up` without `-d` would never end.
  const probe = build?.command.replace(/(compose .*?)\b(up|run|create)\b.*/, '$1build');
  const site: Site = {
    q,
    node,
    role: 'build',
    build,
    step,
    at: entry.at,
    probe,
    shows: probe ?? 'docker build .',
  };
  const text = step?.map((place) => place.text.replace(/\\$/, '')).join(' ') ?? '';
  const symptom = failedBuild(site, lines?.[0], text);
  const reason =
    entry.fact.reason ??
    (await q.evidenceOf(node, 'pull-failed')).findLast(({ at }) => at === entry.at)?.fact;
  if (reason?.kind === 'rejected' && reason.why === 'step-failed')
    return explainStep(site, symptom, reason.subject, text);
  const found = reason
    ? ((await inDockerfile(site, reason, text, entry.fact.tags)) ??
      (await explainReason(site, reason)))
    : await blankBase(site, text);
  return found
    ? because(symptom, found)
    : follow(symptom.links, 'evidence', builderError(site, message));
}

/** The builder recorded a failure, with its instruction if it has one. */
const failedBuild = rule(
  'build stopped with an error',
  (site: Site, line: number | undefined, text: string) =>
    observed(
      site,
      line !== undefined && text
        ? { kind: 'build-failed-at', line, text: excerpt(text) }
        : { kind: 'build-failed' },
    ),
);

/** The builder gave an error that nothing explains. */
const builderError = rule('unexplained builder error', (site: Site, message: string) =>
  observed(site, { kind: 'engine-error', message: messageOf(message) }),
);

/** The reasons about which the Dockerfile and the context say more than the builder does. */
async function inDockerfile(
  site: Site,
  reason: FatalReason,
  text: string,
  tags: readonly string[],
): Answer {
  const { build } = site;
  if (reason.kind === 'pull-failed')
    return reason.why === 'no-repository'
      ? stageAsImage(site, plainImage(reason.image))
      : undefined;
  if (reason.kind !== 'rejected') return undefined;
  switch (reason.why) {
    case 'no-copy-source':
      return (
        build && ((await emptyVariable(site, text)) ?? explainCopy(site, build, reason.subject))
      );
    case 'no-dockerfile':
      return build?.isLocal ? noDockerfile(site, build) : undefined;
    case 'later-stage':
      return {
        ...(await explainRejection(site, reason)),
        fixes: await stageFix(site, reason.subject),
      };
    case 'too-many-layers':
      return because(tooManyLayers(site), explainOwnBase(site, tags));
    case 'dockerfile-syntax':
      return because(await explainRejection(site, reason), await lostBackslash(site));
    default:
      return undefined;
  }
}

/** Moves a stage above the one that failed. */
async function stageFix(site: Site, name: string) {
  const lines = site.build?.dockerfile ?? [];
  const starts = lines.filter((place) => instructionOf(place) === 'FROM');
  const own = starts.findLast(({ line }) => line < (site.step?.[0]?.line ?? 0));
  const at = starts.findIndex(
    ({ text }) => /\sAS\s+(\S+)/i.exec(text)?.[1]?.toLowerCase() === name,
  );
  const first = starts[at];
  if (!own || !first) return [];
  const end = starts[at + 1]?.line ?? lines.findLast(({ text }) => text.trim())!.line + 1;
  const moved = lines.slice(first.line - 1, end - 1).map(({ text }) => text);
  const edits = [rewrite(own, ...moved, own.text), { ...rewrite(first), before: moved }];
  return changeFix(site, { edits });
}

/** The image that no registry has is a plain name after `COPY --from`. */
const stageAsImage = rule('stage taken for an image', (site: Site, name: string) => {
  const { build } = site;
  if (/[/:]/.test(name) || !build?.dockerfile.some((place) => copyOf(place)?.from === name))
    return undefined;
  return causeAt(site, { kind: 'stage-as-image', name }, showLines(build.path));
});

/** The failed FROM has a variable to which no ARG above the first FROM gives a value. */
const blankBase = rule('base image from an empty ARG', async (site: Site, text: string): Answer => {
  if (!site.build || !/^\s*FROM/i.test(text)) return undefined;
  const { dockerfile, command } = site.build;
  const first = dockerfile.find((place) => instructionOf(place) === 'FROM');
  const head = dockerfile.filter(({ line }) => line < (first?.line ?? 0));
  const name = variablesIn(text).find((each) => {
    const declared = head.find((place) => place.text.split(/[\s=]+/).includes(each));
    const isSet = declared && `${declared.text} ${command}`.includes(`${each}=`);
    // The builder sets the platform's variables itself.
    return (
      !isSet && !text.includes(`{${each}:-`) && !/^(BUILD|TARGET)(PLATFORM|OS|ARCH)$/.test(each)
    );
  });
  if (!name || !first) return undefined;
  const late = dockerfile.find(
    (place) => instructionOf(place) === 'ARG' && place.text.includes(` ${name}=`),
  );
  const fixes = await dockerfileFix(site, late && rewrite(first, late.text, first.text));
  return causeAt(site, { kind: 'blank-base', subject: name }, site.shows, fixes);
});

/** The builder recorded that the image reached the most layers that it can have. */
const tooManyLayers = rule('layer limit reached', (site: Site) =>
  causeAt(site, { kind: 'too-many-layers' }),
);

/** The refused line is indented or starts with an operator, and follows one that can be continued. */
const lostBackslash = rule('line lost its backslash', async (site: Site): Answer => {
  const [place] = site.step ?? [];
  if (!place || !/^(\s+(?![A-Z]+\s)\S|&&|\|)/.test(place.text)) return undefined;
  const above = site.build?.dockerfile.findLast(
    ({ line, text }) => line < place.line && /^\s*[^#\s]/.test(text),
  );
  if (!above || !/^(\s|&&|(RUN|ENV|LABEL|COPY)\s)/i.test(above.text)) return undefined;
  return causeAt(
    site,
    { kind: 'no-backslash', line: above.line },
    showLines(above.path),
    await dockerfileFix(site, replaceIn(above, /[ \t]*(?=\r?$)/, ' \\')),
  );
});

async function emptyVariable(site: Site, text: string): Answer {
  const names = variablesIn(text).filter((name) => !text.includes(`${name}=`) && name !== 'PATH');
  return (await Promise.all(names.map((name) => explainScope(site, name)))).find(Boolean);
}

async function explainStep(
  site: Site,
  symptom: Finding,
  id: string,
  text: string,
): Promise<Finding> {
  const { q, node } = site;
  const failure = (await q.evidenceOf(node, 'process-failed')).findLast(
    ({ container }) => container === id,
  );
  if (!failure) {
    const exec = (await q.evidenceOf(node, 'exec-failed')).findLast(
      ({ container }) => container === id,
    );
    return because(symptom, exec && (await explainReason(site, exec.fact)));
  }
  const found = await explainProcess(site, symptom, failure);
  const last = found.links.at(-1)?.fact.kind;
  const isShallow = !found.isCause || last === 'script-exit' || last === 'file-missing';
  const empty = isShallow && (await emptyVariable(site, text));
  return empty ? follow(found.links, 'after', empty) : found;
}

/** A COPY whose source the builder didn't find. `path` is relative to the context. */
interface Copy extends Site {
  readonly build: Build;
  readonly place: Place;
  readonly path: string;
  /** The source as the instruction has it. */
  readonly given: string;
}

async function explainCopy(site: Site, build: Build, missing: string): Answer {
  const [place] = site.step ?? [];
  const path = joinPath('/', missing).slice(1);
  // Without the instruction, the source may be the context or a stage.
  if (!build.isLocal || !place) return unseenSource(site, build, path);
  const given = copyOf(place)?.sources?.find((each) => joinPath('/', each) === `/${path}`) ?? path;
  const copy = { ...site, build, place, path, given };
  // These three never look in the context.
  const elsewhere = await firstOf([inlineComment, notInStage, outsideContext], copy);
  if (elsewhere) return elsewhere;
  return (await statOf(site, `${build.context}/${path}`))
    ? explainIgnored(site, build, path)
    : notInContext(copy);
}

/** The builder lacked a source, and its context or its instruction can't be read. */
const unseenSource = rule(
  'source missing from a pipe or URL',
  (site: Site, { isPiped }: Build, path: string) => {
    const absent = causeAt(site, { kind: 'copy-source-missing', path });
    return isPiped
      ? follow(absent.links, 'after', causeAt(site, { kind: 'piped-context' }))
      : absent;
  },
);

/** One of the instruction's sources starts with `#`. */
const inlineComment = rule('comment after a COPY', async (copy: Copy) => {
  const { build, place } = copy;
  if (!copyOf(place)?.sources?.some((each) => each.startsWith('#'))) return undefined;
  return causeAt(
    copy,
    { kind: 'inline-comment' },
    showLines(build.path),
    await dockerfileFix(copy, replaceIn(place, /\s+#.*/, '')),
  );
});

/** The instruction copies from a stage. */
const notInStage = rule('source missing from a stage', async (copy: Copy): Answer => {
  const { build, place } = copy;
  const stage = copyOf(place)?.from;
  if (!stage) return undefined;
  const path = `/${copy.path}`;
  return because(
    causeAt(copy, { kind: 'not-in-stage', stage, path }, showLines(build.path)),
    await explainLeftInMount(
      copy,
      (target) => isWithin(path, target),
      build.dockerfile.slice(0, place.line),
    ),
  );
});

/** The source leads out of the context with `..`, or is an absolute path that exists outside it. */
const outsideContext = rule('source outside the context', async (copy: Copy) => {
  const {
    given,
    build: { context },
  } = copy;
  const isAbsolute = given.startsWith('/') && !given.startsWith(`${context}/`);
  if (!joinPath(given).startsWith('..') && !(isAbsolute && (await statOf(copy, given))))
    return undefined;
  return causeAt(
    copy,
    { kind: 'outside-context', path: given, context },
    commandLine(['ls', '-a', context]),
  );
});

/** The context has no such file. */
const notInContext = rule('source missing from the context', async (copy: Copy) => {
  const { q, node, build, place, path, given } = copy;
  const { context } = build;
  const beside = joinPath(dirOf(build.path), path);
  const near = (await statOf(copy, beside))
    ? beside.slice(context.length + 1)
    : (await q.folder(node, context))?.find(
        ({ name }) => name.toLowerCase() === baseOf(path).toLowerCase(),
      )?.name;
  const fixes = await dockerfileFix(copy, near ? replaceIn(place, given, near) : undefined);
  return causeAt(
    copy,
    { kind: 'not-in-context', context, path },
    commandLine(['ls', '-a', context]),
    fixes,
  );
});

/** The builder found no Dockerfile at the path. Its folder may have a file with a similar name. */
const noDockerfile = rule(
  'Dockerfile missing or misnamed',
  async (site: Site, { path }: Build): Answer => {
    const folder = dirOf(path);
    const name = (await site.q.folder(site.node, folder))?.find(
      (entry) => /docker.?file/i.test(entry.name) && entry.name !== baseOf(path),
    )?.name;
    const shows = commandLine(['ls', folder]);
    if (!name) return causeAt(site, { kind: 'dockerfile-missing', path }, shows);
    return causeAt(
      site,
      { kind: 'dockerfile-misnamed', path, name },
      shows,
      commandFix(site, [commandLine(['mv', `${folder}/${name}`, path])]),
    );
  },
);

export async function explainCacheMiss(
  q: Inquiry,
  node: string,
  entry: EvidenceOf<'image-built'>,
): Answer {
  const { miss, image, tags } = entry.fact;
  if (!miss || miss.cause.kind === 'parent') return undefined;
  const build = await buildOf(q, node, entry);
  const shows = `docker history ${tags[0] ?? image}`;
  const site: Site = { q, node, role: 'build', build, at: entry.at, shows };
  const found = await cacheMiss(site, entry, miss);
  return miss.rerun ? because(rerunStep(site, miss.rerun), found) : found;
}

/** The builder recorded a RUN that ran again because of an earlier miss. */
const rerunStep = rule('step ran again', (site: Site, step: string) =>
  observed(site, { kind: 'cache-rerun', step: excerpt(step) }),
);

type Built = EvidenceOf<'image-built'>;

/** The builder recorded the first step that missed the cache, and what had changed about it. */
const cacheMiss = rule(
  'first cache miss',
  async (site: Site, entry: Built, miss: NonNullable<Built['fact']['miss']>): Promise<Finding> => {
    const { cause: change, step: text, wasBuilt } = miss;
    const step = excerpt(text);
    switch (change.kind) {
      case 'files': {
        const edited = change.files.filter(({ modes }) => !modes);
        const file =
          edited.find((each) => each.change === 'changed') ?? edited[0] ?? change.files[0];
        const { path = '.', modes } = file ?? {};
        if (!modes) return causeAt(site, { kind: 'cache-files', step, path });
        return causeAt(site, {
          kind: 'cache-mode',
          step,
          path,
          before: octal(modes[0]),
          now: octal(modes[1]),
        });
      }
      case 'argument':
        return causeAt(site, { kind: 'cache-argument', step, name: change.name });
      case 'base':
        return because(
          causeAt(site, { kind: 'cache-base', step }),
          explainOwnBase(site, entry.fact.tags),
        );
      case 'disabled':
        return causeAt(site, { kind: 'cache-disabled', step });
      default:
        return wasBuilt
          ? because(
              observed(site, { kind: 'cache-unchanged', step }),
              await explainDeletedCache(site, entry),
            )
          : causeAt(site, { kind: 'cache-instruction', step });
    }
  },
);
