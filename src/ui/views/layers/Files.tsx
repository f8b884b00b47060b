/** Files as buttons. A filled button's width shows its bytes to scale. The others are as wide as their labels. */
import { X } from 'lucide-react';
import type { CSSProperties, MouseEvent } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import { sizeText } from '../../../model/host/index.ts';
import { codeWidth, fitText, textWidth } from '../../kit/measure-text.ts';
import type { Entry } from './entries.ts';
import { fitLine } from './file-line.ts';
import { focusOn } from './focus.ts';
import { lookAtFile, openList, useLayers } from './layers-store.ts';
import { shortPath } from './short-names.ts';
import type { Container } from './use-scene.ts';

/** The row, container or comparison that has the files. */
export interface Owner {
  readonly key: string;
  readonly image?: string | undefined;
  readonly container?: Container;
  /** Pixels per byte. */
  readonly scale: number;
}

const MAX_LABEL = 230;
const MAX_IN_LINE = 4;
const MORE_WIDTH = 40;

function measure(entry: Entry, scale: number, room: number, folder = '') {
  const { path, isDirectory, kind, bytes = 0 } = entry;
  const wanted = entry.note ?? (kind === 'whiteout' ? t`whiteout` : '');
  const note = textWidth(wanted) + 100 < room ? wanted : '';
  const end = isDirectory ? '/' : '';
  const extra = 14 + (note ? textWidth(note) + 6 : 0) + (kind === 'whiteout' ? 18 : 0);
  const most = Math.min(MAX_LABEL, room - extra - 8);
  const label = fitText(path.slice(folder.length), most, codeWidth, shortPath) + end;
  return { label, note, least: codeWidth(label) + extra, bar: Math.min(room, bytes * scale) };
}

function describe({ path, layer = 0, kind, note = '' }: Entry, { container }: Owner): string {
  const number = layer + 1;
  const name = container?.name;
  if (name) return t`${path} in ${name}: ${note}`;
  if (kind === 'hidden') return t`${path} in layer ${number}, hidden by a higher layer`;
  return kind === 'whiteout'
    ? t`${path} in layer ${number}, whiteout`
    : t`${path} in layer ${number}`;
}

interface Props {
  readonly owner: Owner;
  readonly room: number;
}

interface ButtonProps extends Props {
  readonly entry: Entry;
  /** The start of the path that the label leaves out. */
  readonly folder?: string;
  readonly width?: number | undefined;
}

export function FileButton(props: ButtonProps) {
  const { entry, owner, room, folder } = props;
  const { path, kind, layer, bytes, wasted = 0, image = owner.image } = entry;
  const { container, scale, key } = owner;
  const { label, note, least, bar } = measure(entry, scale, room, folder);
  const width = props.width ?? Math.max(least, bar);
  const opens = entry.isDirectory && !container;
  const isOn = useLayers(({ list, file }) =>
    opens
      ? list?.owner === key && `${list.folder}/`.startsWith(`${path}/`)
      : file?.path === path && file.layer === layer && file.image === image,
  );
  const onClick = (event: MouseEvent) => {
    if (opens) return openList(isOn ? undefined : { owner: key, folder: path });
    lookAtFile(isOn && !container ? undefined : { path, image, layer });
    // From the keyboard, the actions would be many tab stops away.
    if (event.detail === 0 && !isOn) setTimeout(() => focusOn('actions'));
  };
  const fill = { '--bytes': `${(bytes ?? 0) * scale}px`, '--wasted': `${wasted * scale}px` };
  return (
    <button
      type="button"
      className="layers-file"
      data-object={`file:${container?.name ?? `layer${layer! + 1}`}:${path}`}
      data-kind={kind}
      data-filled={bar >= least}
      aria-label={describe(entry, owner)}
      aria-pressed={opens ? undefined : isOn}
      aria-expanded={opens ? isOn : undefined}
      title={bytes === undefined ? path : `${path} · ${sizeText(bytes)}`}
      style={{ width, ...fill } as CSSProperties}
      onClick={onClick}
    >
      {kind === 'whiteout' && <X size={12} aria-hidden />}
      <code>{label}</code>
      {note && <small>{note}</small>}
    </button>
  );
}

interface LineProps extends Props {
  readonly entries: readonly Entry[];
  /** The directory that the entries are in. */
  readonly folder?: string;
  /** These get their room first. */
  readonly pinned: readonly Entry[];
}

/** As many files as fit in one line, and a button for the rest. */
export function FileLine({ entries, pinned, owner, room, folder = '/' }: LineProps) {
  const isOpen = useLayers(({ list }) => list?.owner === owner.key && list.folder === folder);
  const all = new Map([...entries, ...pinned].map((entry) => [entry.path, entry]));
  const most = room - (all.size > 1 ? MORE_WIDTH : 0);
  const largest = entries.toSorted((a, b) => (b.bytes ?? 0) - (a.bytes ?? 0)).slice(0, 1);
  const wanted = [...pinned.slice(0, 1), ...largest, ...pinned, ...entries.slice(0, MAX_IN_LINE)];
  const candidates = wanted.map((entry) => {
    const { least, bar } = measure(entry, owner.scale, most);
    return { path: entry.path, label: least, bar };
  });
  const shown = fitLine(candidates, most);
  const more = all.size - shown.size;
  return (
    <>
      {[...all.values()]
        .filter(({ path }) => shown.has(path))
        .map((entry) => (
          <FileButton
            key={entry.path}
            entry={entry}
            owner={owner}
            room={most}
            width={shown.get(entry.path)}
          />
        ))}
      {more > 0 && (
        <button
          type="button"
          className="layers-more"
          aria-label={plural(more, form`Show ${more} more file`, form`Show ${more} more files`)}
          aria-expanded={isOpen}
          onClick={() => openList(isOpen ? undefined : { owner: owner.key, folder })}
        >
          +{Math.min(more, 999)}
        </button>
      )}
    </>
  );
}
