/** The sentences below the picture, about the selected row or file, or else about the latest work. */
import { form, formatNumber, plural, t, translated } from '../../../i18n/index.ts';
import { sizeText, firstMisses, isFirstBuild, type BuildView } from '../../../model/host/index.ts';
import { rich } from '../../kit/language.ts';
import { shorten } from '../../kit/measure-text.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { compareImages } from './comparison.ts';
import { durationText } from './copy-ups.ts';
import { entryAt, totalOf } from './entries.ts';
import { DIFFERENCES } from './FileList.tsx';
import { openList, useLayers, type ChosenFile } from './layers-store.ts';
import { answerOf, covers, describeRead, whiteoutText } from './overlay.ts';
import { bytesOf, isBase, isPartial, layerRows, rowsIn, type Row } from './rows.ts';
import type { Scene } from './use-scene.ts';

interface Props {
  readonly scene: Scene;
}

const secondsText = (us: number, decimals: number) =>
  `${formatNumber(us / 1_000_000, decimals)}\u00a0s`;

export function Caption({ scene, rows }: Props & { readonly rows: readonly Row[] }) {
  const { row: key, file } = useLayers();
  const { path, models, transfer, build } = scene;
  const row = rows.find((each) => each.key === key);
  const content = () => {
    if (row) return <AboutRow scene={scene} row={row} />;
    if (path !== undefined) return <AboutFile scene={scene} file={file ?? { path }} />;
    if (models.length > 1) return <AboutImages scene={scene} />;
    const hasUnion = scene.containers.length > 0 || (scene.image && !transfer && !build);
    return (
      <>
        {transfer ? <b>{transferText(scene)}</b> : build && <AboutBuild build={build} />}{' '}
        {hasUnion && t`A union file system merges the layers into one directory tree.`}{' '}
        {imageText(scene)}
      </>
    );
  };
  return (
    <p className="layers-caption" aria-live="polite" tabIndex={0} data-scrolls>
      {content()}
    </p>
  );
}

function imageText({ image, build, transfer, containers }: Scene): string {
  if (!image) return '';
  const { wasted } = totalOf({ image, first: 0, last: Infinity });
  const size = sizeText(wasted);
  if (layerRows(image).some((row) => isPartial(row) && totalOf(row.span!).wasted > 0))
    return t`Higher layers hide files that the image still stores.`;
  if (wasted > 0) return t`Higher layers hide ${size} of files that the image still stores.`;
  return build || transfer || containers.length > 0
    ? ''
    : t`No layer hides a file of another layer.`;
}

function transferText({ transfer, stack, image }: Scene): string {
  const { verb, status } = transfer!;
  if (!image) return t`Pulling…`;
  if (verb === 'push' && status !== 0) return status ? t`The push failed.` : t`Pushing…`;
  const known = rowsIn(stack).filter(({ verdict }) => verdict);
  const moved = known.filter(({ verdict }) => verdict !== 'present').length;
  const present = known.length - moved;
  if (known.length === 0) return '';
  return verb === 'push'
    ? t`Layers sent: ${moved}. Already in the registry: ${present}.`
    : t`Layers downloaded: ${moved}. Already on this node: ${present}.`;
}

function changeText({ image, container }: Scene, { path, layer }: ChosenFile): string {
  const entry =
    layer === undefined ? undefined : entryAt({ image: image!, first: layer, last: layer }, path);
  if (entry?.kind === 'hidden') return t`Hidden by a higher layer, but still in the image.`;
  if (answerOf(image!, container, path).kind === 'mount')
    return t`This path is on a mount, so reads and writes bypass the layers.`;
  const written = container?.files.find((each) => covers(each, path));
  if ((written ?? entry)?.kind === 'whiteout') return whiteoutText(written);
  if (!written?.copyUp?.bytes) return '';
  const size = sizeText(written.copyUp.bytes);
  const time = durationText(written.copyUp.us);
  return t`The first change copied up the whole file: ${size} in ${time}.`;
}

function AboutFile({ scene, file }: Props & { readonly file: ChosenFile }) {
  const { image, containers, exec } = scene;
  const readers = containers.filter((each) => each.image === image);
  const error = exec?.status && exec.error.includes(file.path) ? exec.error : '';
  return (
    <>
      {error && <samp translate="no">{shorten(error, 160)}</samp>} <b>{changeText(scene, file)}</b>{' '}
      {describeRead(image!, readers, file.path)}
    </>
  );
}

function AboutImages({ scene: { models, stack, related } }: Props) {
  const stored = bytesOf(rowsIn(stack));
  const saved = bytesOf(models.flatMap((image) => layerRows(image))) - stored;
  const size = sizeText(saved);
  const count = models.length === 2 ? compareImages(models[0]!)(models[1]!).length : 0;
  const more = related.filter((id) => !models.some((image) => image.id === id)).length;
  return (
    <>
      <b>
        {saved > 0
          ? t`Sharing saves ${size}: the wide layers are stored once.`
          : t`These images share no layers.`}
      </b>{' '}
      {more > 0 && t`Related images not shown: ${more}.`}{' '}
      {count > 0 && (
        <button
          type="button"
          className="layers-link"
          onClick={() => openList({ owner: DIFFERENCES })}
        >
          {plural(
            count,
            form`Show ${count} file that differs`,
            form`Show ${count} files that differ`,
          )}
        </button>
      )}
    </>
  );
}

function headlineOf(build: BuildView): string {
  if (!build.end) return t`Building…`;
  const { ok, hits } = build.end;
  if (!ok) return t`The build failed.`;
  return isFirstBuild(build)
    ? t`The image was built from the bottom up.`
    : plural(hits, form`${hits} cache hit.`, form`${hits} cache hits.`);
}

function AboutBuild({ build }: { readonly build: BuildView }) {
  const { plan, steps, end, node, isLatest } = build;
  const hint = useHelp('buildHints') ? end?.hints[0] : undefined;
  const error = [...steps.values()].find(({ state }) => state === 'failed')?.error;
  const [miss] = isFirstBuild(build) || error ? [] : firstMisses(build);
  return (
    <>
      <b>{headlineOf(build)}</b>{' '}
      {end?.ok === false && isLatest && (
        <WhyButton subject={{ type: 'build', name: plan.tags[0], node }} />
      )}{' '}
      {error && <samp translate="no">{error}</samp>}
      {miss && rich`First miss: ${<code>{shorten(miss.text, 40)}</code>}`}{' '}
      {miss && translated(steps.get(miss.id)!.cache!.text)}{' '}
      {end?.ok && t`The steps took ${secondsText(end.us, 1)}.`} {hint && translated(hint.text)}
    </>
  );
}

function AboutRow({ scene: { build }, row }: Props & { readonly row: Row }) {
  const { step, span, text } = row;
  const record = step && build?.steps.get(step.id);
  const cause = record?.cache?.cause;
  return (
    <>
      <code>{text}</code> {record?.cache && <b>{translated(record.cache.text)}</b>}{' '}
      {/* The sentence above already names a single file. */}
      {cause?.kind === 'files' && cause.total > 1 && (
        <code>{cause.files.map(({ path }) => path).join(' ')}</code>
      )}
      {cause && 'now' in cause && <code>{`${cause.before} → ${cause.now}`}</code>}{' '}
      {record?.error && <samp translate="no">{record.error}</samp>}{' '}
      {isBase(row)
        ? t`This step starts from the layers of the base image.`
        : step && !step.makesLayer && !span && t`This step changes only the image config.`}{' '}
      {record?.endedAt !== undefined &&
        t`It took ${secondsText(record.endedAt - record.startedAt, 2)}.`}{' '}
      {isPartial(row) && t`The listed files account for only part of this size.`}
    </>
  );
}
