/** The app map as a picture that fills its frame and takes no input: on the stage, in a figure or as a still. */
import type { ReactNode } from 'react';
import { CLIENTS, type AppMap } from '../../../model/app-map/index.ts';
import { marksAt } from '../marks/marks.ts';
import { StillMarks } from '../marks/StillMarks.tsx';
import { Drawing } from './Drawing.tsx';
import type { Layout } from './layout.ts';
import { useLayout } from './shape.ts';
import { describe } from './words.ts';

interface Props {
  readonly map: AppMap;
  readonly highlight?: string | undefined;
  readonly isNarrow?: boolean | undefined;
  /** A layer above the picture that draws its marks. */
  readonly layer?: (layout: Layout) => ReactNode;
}

/** At this width, the map's smallest text is as large as that of the stage's other pictures. */
const WIDE = 832;
const NARROW = 408;

export function AppPicture({ map: whole, highlight, isNarrow = false, layer }: Props) {
  const hasClients = whole.edges.some(({ from }) => from === CLIENTS);
  const map = { ...whole, boxes: whole.boxes.filter(({ id }) => hasClients || id !== CLIENTS) };
  const layout = useLayout(map, isNarrow ? NARROW : WIDE, isNarrow, { isBrief: true });
  const { now, marks: facts } = map;
  const { ways } = layout;
  const marks = !layer && marksAt({ facts, ways, dead: [] }, { now, speed: 0, stretch: 1 });
  return (
    <>
      <Drawing
        map={map}
        layout={layout}
        highlight={highlight}
        role="img"
        aria-label={describe(map)}
      >
        {marks && <StillMarks marks={marks} ways={ways} now={now} />}
      </Drawing>
      {layer?.(layout)}
    </>
  );
}
