/** The arrows on top of the picture: a lookup, a copy-up, a whiteout, a mount, and files copied between stages. */
import { useEffect, useRef, useState } from 'react';
import { stagesOf } from '../../../model/host/index.ts';
import { boxOf } from '../../kit/zoom.ts';
import { CopyUpFlight } from './CopyUpFlight.tsx';
import { answerOf, covers } from './overlay.ts';
import type { Scene } from './use-scene.ts';

interface Wire {
  readonly kind: 'read' | 'changed' | 'whiteout' | 'mount' | 'stage';
  readonly from: DOMRect;
  readonly to: DOMRect;
}

type Ends = readonly [kind: Wire['kind'], from: string, to: string];

const object = (name: string) => `[data-object=${CSS.escape(name)}]`;

function fileEnds({ container, path }: Scene): Ends[] {
  if (!container || path === undefined) return [];
  const { name, image, files } = container;
  const card = object(`container:${name}`);
  const answer = answerOf(image, container, path);
  const stored = (layer: number) => `.layers-row ${object(`file:layer${layer + 1}:${path}`)}`;
  if (answer.kind === 'mount') return [['mount', card, '.layers-mount[aria-pressed=true]']];
  if (answer.kind === 'layer') return [['read', card, stored(answer.layer)]];
  const file = files.find((each) => covers(each, path));
  if (file?.source === undefined) return [];
  const own = object(`file:${name}:${file.path}`);
  const original = stored(file.source);
  return [file.kind === 'whiteout' ? ['whiteout', own, original] : ['changed', original, own]];
}

function stageEnds({ build }: Scene): Ends[] {
  return (build?.plan.stages ?? []).flatMap(({ steps, baseStage }) =>
    steps.flatMap((step, i) =>
      (i === 0 ? [baseStage] : stagesOf(step)).map((id): Ends => [
        'stage',
        `[data-stage="${id}"] .layers-row`,
        object(`step:${step.id}`),
      ]),
    ),
  );
}

function measure(picture: Element, ends: readonly Ends[]): Wire[] {
  const origin = boxOf(picture);
  const find = (selector: string) => {
    const element = picture.querySelector(selector);
    if (!element) return undefined;
    const { x, y, width, height } = boxOf(element);
    // An end that is scrolled away stays at the edge.
    const { top, bottom } = boxOf(element.closest('.layers-rows') ?? picture);
    const within = Math.max(top, Math.min(y, bottom));
    return new DOMRect(x - origin.x, within - origin.y, width, height);
  };
  return ends.flatMap(([kind, ...selectors]) => {
    const [from, to] = selectors.map(find);
    return from && to ? { kind, from, to } : [];
  });
}

function pathOf({ kind, from, to }: Wire): string {
  if (kind === 'mount' || kind === 'stage') {
    const [start, end] = [from, to].map(({ y, height }) => y + height / 2);
    return `M${from.right} ${start} H${to.x - 7} V${end} H${to.x + (kind === 'stage' ? 5 : -2)}`;
  }
  const [upper, lower] = kind === 'changed' ? [to, from] : [from, to];
  // The line runs near the far end of the file, where it crosses the fewest labels.
  const x = Math.max(lower.x + 12, Math.min(lower.right, upper.right) - 12);
  const top = Math.max(upper.x + 12, Math.min(x, upper.right - 12));
  const bend = upper.bottom + (kind === 'read' ? 6 : 14);
  const points = [
    `${top} ${upper.bottom + 1}`,
    `${top} ${bend}`,
    `${x} ${bend}`,
    `${x} ${lower.y - 1}`,
  ];
  return `M${(kind === 'changed' ? points.reverse() : points).join(' L')}`;
}

export function Wires({ scene }: { readonly scene: Scene }) {
  const self = useRef<SVGSVGElement>(null);
  const [wires, setWires] = useState<readonly Wire[]>([]);
  // Any render of the picture may have moved an end.
  useEffect(() => {
    const picture = self.current!.parentElement!;
    const draw = () => {
      const next = measure(picture, [...fileEnds(scene), ...stageEnds(scene)]);
      setWires((old) => (JSON.stringify(old) === JSON.stringify(next) ? old : next));
    };
    draw();
    picture.addEventListener('scroll', draw, true);
    return () => picture.removeEventListener('scroll', draw, true);
  });
  const { container, path, exec } = scene;
  const copyUp = container?.files.find((file) => file.path === path)?.copyUp;
  const copy = wires.find(({ kind }) => kind === 'changed');
  return (
    <>
      <svg ref={self} className="layers-wires" aria-hidden>
        <marker
          id="layers-arrow"
          markerWidth={4}
          markerHeight={5}
          refX={3}
          refY={2.5}
          orient="auto"
        >
          <path d="M0 0 L4 2.5 L0 5 Z" />
        </marker>
        {wires.map((wire, i) => (
          // A new command draws the arrow again.
          <path
            key={`${i} ${wire.kind} ${path} ${exec?.at}`}
            data-kind={wire.kind}
            d={pathOf(wire)}
            pathLength={1}
          />
        ))}
      </svg>
      {copy && copyUp && (
        <CopyUpFlight key={copyUp.at} from={copy.from} to={copy.to} startedAt={copyUp.at} />
      )}
    </>
  );
}
