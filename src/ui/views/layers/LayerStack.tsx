/** A stack of rows. Each row has an instruction, the files of its layer, a verdict and a size. */
import { useMemo, type CSSProperties } from 'react';
import { inContext, localized, t } from '../../../i18n/index.ts';
import { sizeText } from '../../../model/host/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { codeWidth, fitText, textWidth } from '../../kit/measure-text.ts';
import { useScreen } from '../../state/screen-store.ts';
import { entriesIn, entryAt, overviewOf, totalOf, wastedIn } from './entries.ts';
import { FileList } from './FileList.tsx';
import { FileLine } from './Files.tsx';
import { ImageTitle } from './ImageBar.tsx';
import { lookAtRow, openList, useLayers } from './layers-store.ts';
import { columnsIn, isBase, isPartial, type Row, type Verdict } from './rows.ts';
import {
  hasTwoLines,
  isNarrow,
  SIZE_WIDTH,
  textWidthIn,
  trackWidthIn,
  VERDICT_WIDTH,
  type Placed,
} from './layout.ts';
import { briefOf } from './texts.ts';
import type { Scene } from './use-scene.ts';

const VERDICTS: Readonly<Record<Verdict, string>> = localized(() => ({
  waiting: inContext('build step')`waiting`,
  running: inContext('build step')`running`,
  hit: inContext('build step')`cached`,
  built: inContext('build step')`built`,
  miss: inContext('build step')`rebuilt`,
  'first-miss': t`first miss`,
  done: '',
  failed: inContext('build step')`failed`,
  canceled: inContext('build step')`canceled`,
  skipped: inContext('build step')`not run`,
  sent: inContext('layer')`sent`,
  present: inContext('layer')`already there`,
  downloading: inContext('layer')`downloading`,
  downloaded: inContext('layer')`downloaded`,
}));

interface Props {
  readonly scene: Scene;
  readonly stack: Placed;
  readonly scale: number;
  readonly hasVerdicts: boolean;
}

export function LayerStack({ isTop, ...props }: Props & { readonly isTop?: boolean }) {
  const { scene, stack } = props;
  const { rows, above, width, stage, image } = stack;
  const name = stage?.name ?? '';
  const title = stage?.used ? t`Stage ${name}: not in the image` : t`Stage ${name}: skipped`;
  return (
    <div
      className="layers-stack"
      data-stage={stage?.id}
      data-shared={columnsIn(stack) > 1}
      style={{ width }}
    >
      {above.length > 0 && (
        <div className="layers-branches">
          {above.map((each, i) => (
            <LayerStack key={i} {...props} stack={each} />
          ))}
        </div>
      )}
      {stage && <p className="layers-title">{fitText(title, width - 12)}</p>}
      {!stage && !isTop && above.length === 0 && (
        <ImageTitle scene={scene} image={image} width={width} />
      )}
      {rows.map((row, i) => <LayerRow key={row.key} {...props} row={row} order={i} />).reverse()}
    </div>
  );
}

interface RowProps extends Props {
  readonly row: Row;
  readonly order: number;
}

function LayerRow(props: RowProps) {
  const { row, stack, scale, hasVerdicts, order } = props;
  const { key, span, step, bytes, verdict, count = 1 } = row;
  const { width } = stack;
  const isChosen = useLayers((s) => s.row === key);
  const list = useLayers((s) => (s.list?.owner === key ? s.list : undefined));
  const listed = useMemo(
    () => list && span && (list.folder ? entriesIn(span, list.folder) : wastedIn(span)),
    [list, span],
  );
  const numbers = span ? [...new Set([span.first + 1, span.last + 1])].join('–') : '';
  const label = verdict ? fitText(VERDICTS[verdict], VERDICT_WIDTH - 14) : '';
  const isSetting = step && !span && !step.makesLayer && !isBase(row);
  const size = isSetting || bytes === undefined ? '' : sizeText(bytes);
  const hasTrack = !isNarrow(width) || hasTwoLines(row, width);
  const ends = (label ? textWidth(label) + 20 : 0) + (size && !hasTrack ? SIZE_WIDTH : 0);
  const room = isNarrow(width) ? width - ends : textWidthIn(width);
  const more = count > 1 ? `+${count - 1}` : '';
  const indent = width < 300 ? textWidth(numbers) : Math.max(24, textWidth(numbers));
  const text = briefOf(row.text).replace(/\s+/g, ' ').slice(0, 200);
  return (
    <>
      <div
        className="layers-row"
        data-object={span && `layer:${numbers}`}
        data-verdict={verdict}
        data-lines={isNarrow(width) ? (hasTrack ? 'two' : 'short') : 'one'}
        data-setting={isSetting}
        style={{ '--order': order, '--text': `${room}px` } as CSSProperties}
        onKeyDown={moveFocus}
      >
        <button
          type="button"
          className="layers-line"
          data-object={step && `step:${step.id}`}
          aria-pressed={isChosen}
          onClick={() => lookAtRow(isChosen ? undefined : key)}
        >
          <small style={{ width: indent }}>{numbers}</small>
          <code>{fitText(text, room - indent - 22 - (more ? 30 : 0), codeWidth)}</code>
          {more && <small>{more}</small>}
        </button>
        {hasTrack && (
          <div className="layers-track">
            {size && <i style={{ width: bytes! * scale }} />}
            {span && <RowFiles {...props} room={trackWidthIn(width, hasVerdicts)} />}
            {isSetting && <small>{t`no layer`}</small>}
          </div>
        )}
        {label && <em key={verdict}>{label}</em>}
        {(size || !isNarrow(width)) && <b style={{ width: SIZE_WIDTH }}>{size}</b>}
      </div>
      {listed && (
        <FileList
          key={list!.folder}
          entries={listed}
          folder={list!.folder}
          owner={{ key, scale, image: span!.image.id }}
          width={width}
        />
      )}
    </>
  );
}

function RowFiles({ scene, row, scale, room }: RowProps & { readonly room: number }) {
  const span = row.span!;
  const highlight = useScreen((s) => s.highlight);
  const isOpen = useLayers(({ list }) => list?.owner === row.key && !list.folder);
  const { folder, entries } = useMemo(() => overviewOf(span), [span]);
  const originals = scene.container?.files.slice(0, 2).filter(({ kind }) => kind !== 'added') ?? [];
  const pinned = [
    scene.path,
    ...highlight.map((name) => /^file:layer\d+:(.*)/.exec(name)?.[1]),
    ...originals.map(({ path }) => path),
  ].flatMap((path) => (path && entryAt(span, path)) || []);
  const { wasted } = totalOf(span);
  const size = sizeText(wasted);
  const waste = isPartial(row) ? t`wasted files` : t`${size} wasted`;
  const note = wasted > 0 && room > 220 ? waste : '';
  const owner = { key: row.key, scale, image: span.image.id };
  return (
    <>
      <FileLine
        entries={entries}
        folder={folder}
        pinned={pinned}
        owner={owner}
        room={room - (note ? textWidth(note) + 10 : 0)}
      />
      {note && (
        <button
          type="button"
          className="layers-waste"
          title={t`Hidden by a higher layer, but still in the image.`}
          aria-expanded={isOpen}
          onClick={() => openList(isOpen ? undefined : { owner: row.key })}
        >
          {note}
        </button>
      )}
    </>
  );
}
