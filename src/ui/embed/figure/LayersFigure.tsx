/** The layers of node1's latest image, and its containers, in a figure. */
import { useMemo } from 'react';
import { sizeText } from '../../../model/host/index.ts';
import { useSubject } from '../../views/focus/use-subject.ts';
import { LayersPicture } from '../../views/layers/LayersView.tsx';
import { rowsIn, type Stack } from '../../views/layers/rows.ts';
import { useScene } from '../../views/layers/use-scene.ts';
import type { ViewProps } from './Picture.tsx';

const withoutVerdicts = (stack: Stack): Stack => ({
  ...stack,
  above: stack.above.map(withoutVerdicts),
  rows: stack.rows.map((row) => ({ ...row, verdict: undefined })),
});

export function LayersFigure({ details }: ViewProps) {
  const whole = useScene(useSubject('node1'), 1);
  const stack = useMemo(() => withoutVerdicts(whole.stack), [whole.stack]);
  const scene = details.includes('cache') ? whole : { ...whole, stack, build: undefined };
  const parts = [
    ...scene.containers.map(({ name, bytes }) => [name, bytes] as const),
    ...rowsIn(scene.stack).map(({ text, bytes }) => [text, bytes] as const),
  ];
  return (
    <>
      <ul className="visually-hidden">
        {parts.map(([text, bytes = 0], i) => (
          <li key={i}>{`${text}: ${sizeText(bytes)}`}</li>
        ))}
      </ul>
      <LayersPicture scene={scene} isPlain />
    </>
  );
}
