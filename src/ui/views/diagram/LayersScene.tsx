/** Containers on their shared image, above the disk's free space. All bars have the same scale. */
import { t } from '../../../i18n/index.ts';
import type { Scene } from '../../../model/index.ts';
import { sizeText } from '../../../model/host/index.ts';
import { HEIGHT } from './columns.ts';
import type { IsLit } from './highlight.ts';
import { Box, Label, Ring } from './marks.tsx';

interface Props {
  readonly layers: NonNullable<Scene['layers']>;
  readonly width: number;
  readonly isLit: IsLit;
}

const MARGIN = 40;
const GAP = 30;
const COLUMNS = 4;

export function LayersScene({ layers, width, isLit }: Props) {
  const { image, imageBytes, freeBytes, containers } = layers;
  const full = width - 2 * MARGIN;
  const cell = (full + GAP) / COLUMNS - GAP;
  const scale = (cell - GAP) / Math.max(1, imageBytes, ...containers.map(({ bytes }) => bytes));
  const bar = (x: number, y: number, bytes: number) => (
    <Box
      className="scene-dot"
      x={x}
      y={y}
      width={Math.min(full, Math.max(4, bytes * scale))}
      height={56}
    />
  );
  const base = { x: width / 2, y: 490, width: full, height: 190 };
  const size = sizeText(imageBytes);
  const free = sizeText(freeBytes);
  const imageText = t`Read-only image: ${size}`;
  const freeText = t`Disk: ${free} free`;
  const described = containers.map(({ name, bytes }) => `${name}: ${sizeText(bytes)}`);
  return (
    <svg
      className="scene-picture"
      viewBox={`0 0 ${width} ${HEIGHT}`}
      role="img"
      aria-label={[...described, imageText, freeText].join('. ')}
    >
      <Label x={MARGIN} y={40} size={40} anchor="start" tone="quiet">{t`Writable layers`}</Label>
      {containers.map(({ name, bytes, exitCode }, i) => {
        const box = { x: MARGIN + i * (cell + GAP) + cell / 2, y: 225, width: cell, height: 270 };
        const text = { x: box.x, size: 48, room: cell - GAP };
        return (
          <g key={name} data-object={`container:${name}`} data-tone={exitCode ? 'broken' : 'good'}>
            <Box {...box} />
            {isLit('container', name) && <Ring {...box} />}
            <Label {...text} y={140} isName>
              {name}
            </Label>
            {bar(box.x, box.y, bytes)}
            <Label {...text} y={310}>
              {exitCode ? t`exit ${exitCode}` : sizeText(bytes)}
            </Label>
          </g>
        );
      })}
      <g data-object={`image:${image}`} data-tone="quiet">
        <Box {...base} />
        {(isLit('image', image) || isLit('image', `${image}:latest`)) && <Ring {...base} />}
        {bar(base.x, 452, imageBytes)}
        <Label x={base.x} y={535} size={48} room={full - GAP}>
          {imageText}
        </Label>
      </g>
      <g data-tone={containers.some(({ bytes }) => bytes > freeBytes) ? 'broken' : 'pending'}>
        {bar(base.x, 675, freeBytes)}
        <Label x={base.x} y={755} size={48} room={full}>
          {freeText}
        </Label>
      </g>
    </svg>
  );
}
