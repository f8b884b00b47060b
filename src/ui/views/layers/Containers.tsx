/** The containers above the image, each with its writable layer, and the selected one's mounts beside them. */
import { Cylinder, Folder } from 'lucide-react';
import { form, formatList, inContext, plural, t } from '../../../i18n/index.ts';
import { sizeText } from '../../../model/host/index.ts';
import { containerName } from '../../../model/index.ts';
import type { MountPoint } from '../../../api/index.ts';
import { codeWidth, fitText, textWidth } from '../../kit/measure-text.ts';
import { moveSelection } from '../focus/selected.ts';
import { stateWord } from '../words/terms.ts';
import type { Entry } from './entries.ts';
import { startCommand } from './file-commands.ts';
import { FileLine } from './Files.tsx';
import { once, runHere } from './FileTools.tsx';
import {
  compareWith,
  lookAt,
  lookAtFile,
  RELATED,
  switchContainer,
  useLayers,
} from './layers-store.ts';
import { covers, mountAt, type Written } from './overlay.ts';
import { shortName, shortPath } from './short-names.ts';
import { statOf, typeOf } from './upper.ts';
import type { Container, Scene } from './use-scene.ts';

const MIN_CARD = 150;
const MOUNT_WIDTH = 128;
/** With room for the arrow that leads to the mount. */
const MOUNT_ROOM = MOUNT_WIDTH + 24;
const SELECT_ROOM = 60;

/** The containers and mounts that fit, and the largest scale at which their files do. */
export function cardsOf({ containers, container, path }: Scene, room: number) {
  const traced = container && path !== undefined ? mountAt(container, path) : undefined;
  const mounts = withOne(container?.mounts ?? [], room > 600 ? 2 : 1, traced);
  let left = room - mounts.length * MOUNT_ROOM + 8;
  if (containers.length > Math.max(1, left / MIN_CARD)) left -= SELECT_ROOM;
  const shown = withOne(containers, Math.max(1, Math.floor(left / MIN_CARD)), container);
  const width = Math.floor(left / Math.max(1, shown.length)) - 8;
  const largest = Math.max(1, ...shown.map(({ bytes = 0 }) => bytes));
  return { shown, mounts, width, scale: Math.max(1, width - 58) / largest };
}

/** The first `count` items. If `wanted` isn't among them, it replaces the last. */
function withOne<T>(all: readonly T[], count: number, wanted: T | undefined): readonly T[] {
  const first = all.slice(0, count);
  return wanted && !first.includes(wanted) ? first.with(-1, wanted) : first;
}

export function writtenEntry(file: Written): Entry {
  const { kind, copyUp } = file;
  const changed = copyUp?.bytes ? t`a whole copy` : inContext('file')`changed`;
  const notes = { changed, whiteout: t`whiteout`, added: inContext('file')`added` };
  return { ...file, note: notes[kind] };
}

function select({ models, node }: Scene, { id, image }: Container): void {
  // The container's image becomes the first of the comparison.
  if (image !== models[0] && useLayers.getState().other !== RELATED) compareWith(models[0]!.id);
  switchContainer(id);
  moveSelection(node, id);
}

interface Props {
  readonly scene: Scene;
  readonly cards: ReturnType<typeof cardsOf>;
  readonly scale: number;
}

export function Containers(props: Props) {
  const { scene, cards } = props;
  const { containers } = scene;
  const others = containers.filter((each) => !cards.shown.includes(each));
  if (containers.length === 0) return <NoContainers scene={scene} />;
  return (
    <div className="layers-containers">
      {cards.shown.flatMap((container) => [
        <Card key={container.id} {...props} container={container} />,
        ...(container === scene.container ? cards.mounts : []).map((mount) => (
          <Mount key={mount.Destination} scene={scene} mount={mount} />
        )),
      ])}
      {others.length > 0 && (
        <select
          aria-label={t`More containers`}
          value=""
          onChange={(event) => select(scene, others[Number(event.target.value)]!)}
        >
          <option value="">+{others.length}</option>
          {others.map(({ id, name }, i) => (
            <option key={id} value={i} translate="no">
              {name}
            </option>
          ))}
        </select>
      )}
    </div>
  );
}

function NoContainers({ scene: { image, node, nameOf, outdated } }: { readonly scene: Scene }) {
  const run = once(() => runHere(node, startCommand(nameOf(image!.id), undefined)));
  const [first] = outdated;
  const old = outdated.filter(({ ImageID }) => ImageID === first!.ImageID);
  const names = formatList(old.slice(0, 3).map(({ Names }) => containerName(Names[0])));
  const count = old.length;
  return (
    <p className="layers-none">
      {!first
        ? t`No container uses this image. Each container gets its own writable layer here.`
        : count > 3
          ? t`No container uses this image. ${count} containers still run on an old image.`
          : plural(
              count,
              form`No container uses this image. The container ${names} still runs on an old image.`,
              form`No container uses this image. The containers ${names} still run on an old image.`,
            )}{' '}
      {first && (
        <button
          type="button"
          className="layers-link"
          onClick={() => lookAt({ kind: 'image', id: first.ImageID })}
        >{t`Show the old image`}</button>
      )}{' '}
      {image && (
        <button type="button" className="layers-link" onClick={run}>{t`Run a container`}</button>
      )}
    </p>
  );
}

function Card({
  scene,
  cards: { width },
  scale,
  container,
}: Props & { readonly container: Container }) {
  const { id, name, state, bytes, files, image } = container;
  const { path } = scene;
  const pinned = files.filter((file) => path !== undefined && covers(file, path));
  const hint = t`empty: every read goes to the image`;
  const empty = textWidth(hint) + 20 < width ? hint : inContext('layer')`empty`;
  const kind = state === 'running' ? t`writable layer` : stateWord(state);
  const note = scene.models.length > 1 ? scene.nameOf(image.id) : kind;
  const label =
    bytes === undefined
      ? t`Container ${name}, ${stateWord(state)}`
      : t`Container ${name}, ${stateWord(state)}, writable layer ${sizeText(bytes)}`;
  return (
    <div
      className="layers-container"
      data-object={`container:${name}`}
      data-state={state}
      data-current={container === scene.container}
      style={{ width }}
      onClickCapture={() => select(scene, container)}
    >
      <button type="button" aria-label={label} aria-current={container === scene.container}>
        <b translate="no">{fitText(name, width - 80, (text) => textWidth(text, 15), shortName)}</b>
        {textWidth(name, 15) + textWidth(note) + 90 < width && (
          <small translate={note === kind ? undefined : 'no'}>{note}</small>
        )}
        {bytes !== undefined && <em>{sizeText(bytes)}</em>}
      </button>
      <div className="layers-track">
        {files.length > 0 && <i style={{ width: (bytes ?? 0) * scale }} />}
        {files.length === 0 && <small>{bytes === undefined ? t`Loading…` : empty}</small>}
        <FileLine
          entries={files.map(writtenEntry)}
          pinned={pinned.map(writtenEntry)}
          owner={{ key: id, container, scale }}
          room={width - 18}
        />
      </div>
    </div>
  );
}

function Mount({ scene, mount }: { readonly scene: Scene; readonly mount: MountPoint }) {
  const { node, container, path, live } = scene;
  const { Type, Destination } = mount;
  const name = mount.Name || mount.Source || Type;
  const isTraced = path !== undefined && mountAt(container!, path) === mount;
  const size =
    isTraced && live?.stat && typeOf(live.stat) === 'file' ? sizeText(live.stat.size) : '';
  const Icon = Type === 'volume' ? Cylinder : Folder;
  // A directory gets a new file to try a write on.
  const choose = async () => {
    const stat = await statOf(node, container!.id, Destination).catch(() => undefined);
    lookAtFile({ path: stat && typeOf(stat) === 'file' ? Destination : `${Destination}/note` });
  };
  return (
    <button
      type="button"
      className="layers-mount"
      data-object={`${Type}:${name}`}
      aria-label={t`${name}, mounted at ${Destination}`}
      aria-pressed={isTraced}
      style={{ width: MOUNT_WIDTH }}
      onClick={() => void choose()}
    >
      <b translate="no">
        <Icon size={13} aria-hidden /> {fitText(name, MOUNT_WIDTH - 36, textWidth, shortName)}
      </b>
      <code>{fitText(size ? path! : Destination, MOUNT_WIDTH - 16, codeWidth, shortPath)}</code>
      {size}
    </button>
  );
}
