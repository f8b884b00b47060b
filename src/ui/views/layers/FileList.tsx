/** A list of files that opens in place: a directory, wasted files, a writable layer or a comparison. */
import { CornerLeftUp, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { sizeText } from '../../../model/host/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { shorten } from '../../kit/measure-text.ts';
import { compareImages } from './comparison.ts';
import { writtenEntry } from './Containers.tsx';
import type { Entry } from './entries.ts';
import { FileButton, type Owner } from './Files.tsx';
import { focusOn } from './focus.ts';
import { openList, useLayers } from './layers-store.ts';
import type { Scene } from './use-scene.ts';

/** The owner of the list of differences between two images. */
export const DIFFERENCES = 'differences';
const PAGE = 40;

interface Props {
  readonly entries: readonly Entry[];
  readonly owner: Owner;
  readonly width: number;
  readonly folder?: string | undefined;
}

function close(): void {
  focusOn('listOpener');
  openList(undefined);
}

export function FileList({ entries, owner, width, folder = '/' }: Props) {
  const [count, setCount] = useState(PAGE);
  const self = useRef<HTMLDivElement>(null);
  useEffect(() => {
    self.current!.scrollIntoView({ block: 'nearest' });
    self.current!.querySelector('button')!.focus();
  }, []);
  const parent = folder.slice(0, folder.lastIndexOf('/')) || '/';
  const more = entries.length - count;
  return (
    <div
      ref={self}
      className="layers-list"
      role="group"
      aria-label={t`Files`}
      onKeyDown={moveFocus}
    >
      <button type="button" aria-label={t`Close`} onClick={close}>
        <X size={14} aria-hidden />
      </button>
      {folder !== '/' && (
        <button
          type="button"
          aria-label={t`Go up to ${parent}`}
          onClick={() => openList({ owner: owner.key, folder: parent })}
        >
          <CornerLeftUp size={14} aria-hidden /> <code>{folder}/</code>
        </button>
      )}
      {entries.slice(0, count).map((entry) => (
        <FileButton
          key={`${entry.layer} ${entry.path}`}
          entry={entry.bytes ? { note: sizeText(entry.bytes), ...entry } : entry}
          owner={owner}
          room={width - 24}
          folder={folder === '/' ? '' : `${folder}/`}
        />
      ))}
      {more > 0 && (
        <button type="button" className="layers-link" onClick={() => setCount(count + 5 * PAGE)}>
          {t`and ${more} more`}
        </button>
      )}
    </div>
  );
}

/** The open list, unless it belongs to a row. */
export function SceneList(props: {
  readonly scene: Scene;
  readonly scale: number;
  readonly width: number;
}) {
  const { scene, scale, width } = props;
  const key = useLayers((s) => s.list?.owner);
  const container = scene.containers.find(({ id }) => id === key);
  if (container) {
    const owner = { key: container.id, container, scale };
    const entries = container.files.map(writtenEntry);
    return <FileList key={key} entries={entries} owner={owner} width={width} />;
  }
  const [first, second] = scene.models;
  if (key !== DIFFERENCES || !first || !second) return null;
  const only = [first, second].map(({ id }) => {
    const name = shorten(scene.nameOf(id), 24);
    return t`only in ${name}`;
  });
  const entries = compareImages(first)(second).map(({ path, here, there }): Entry => {
    const { size: bytes, layer } = (here ?? there)!;
    const note = here && there ? t`differs` : only[here ? 0 : 1];
    const image = (here ? first : second).id;
    return { path, kind: 'seen', isDirectory: false, bytes, layer, image, note };
  });
  return <FileList key={key} entries={entries} owner={{ key, scale }} width={width} />;
}
