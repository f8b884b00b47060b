/** The sides of a partition, each with its quorum, and the walls between them. */
import { form, plural } from '../../../i18n/index.ts';
import { majorityOf, type Scene } from '../../../model/index.ts';
import { fitText, textWidth } from '../../kit/measure-text.ts';
import type { Layout } from './columns.ts';
import type { IsLit } from './highlight.ts';
import { Box, Label, Ring } from './marks.tsx';
import { quorumText } from './note-words.ts';

interface Props {
  readonly scene: Scene;
  readonly layout: Layout;
  readonly isLit: IsLit;
  readonly top: number;
  readonly bottom: number;
  /** The row of the labels. */
  readonly label: number;
}

const TEETH = 8;

export function Islands(props: Props) {
  return (
    <>
      {props.layout.sides.map((_, i) => (
        <Island key={i} index={i} {...props} />
      ))}
      <Walls {...props} />
    </>
  );
}

function Island({ index, ...props }: Props & { readonly index: number }) {
  const { scene, layout, isLit, top, bottom } = props;
  const { left, right, nodes } = layout.sides[index]!;
  const quorum = scene.quorums[index];
  const width = right - left;
  const needed = majorityOf(quorum?.total ?? 0);
  const size = layout.sides.some((side) => side.right - side.left < 420) ? 30 : 40;
  const measure = (text: string) => textWidth(text, size);
  const whole = quorumText(quorum);
  const short = quorum
    ? `${quorum.reachable}/${quorum.total}`
    : fitText(whole, width - 22, measure);
  const text = measure(whole) <= width - 22 ? whole : short;
  const label = { x: left + 22 + measure(text) / 2, y: props.label };
  const isMarked = nodes.some(({ name }) => isLit('partition', name));
  const hasSwarm = scene.quorums.some(Boolean);
  const tone = quorum?.hasQuorum && !quorum.isLeaderCutOff ? 'good' : 'broken';
  return (
    <g data-object={`partition:${nodes[0]!.name}`} data-tone={hasSwarm ? tone : 'quiet'}>
      <Box
        className="scene-side"
        x={left + width / 2}
        y={(top + bottom) / 2}
        width={width}
        height={bottom - top}
      />
      {isMarked && <Ring {...label} width={measure(text)} height={40} />}
      {hasSwarm && (
        <Label {...label} size={size}>
          {text}
        </Label>
      )}
      {isMarked && quorum && width > measure(text) + 220 && (
        <Label
          x={left + measure(text) + 56}
          y={label.y}
          size={34}
          room={width - measure(text) - 56}
          anchor="start"
          tone="quiet"
        >
          {plural(needed, form`${needed} needed`, form`${needed} needed`)}
        </Label>
      )}
    </g>
  );
}

function Walls({ layout: { sides }, isLit, top, bottom }: Props) {
  return sides.slice(1).map(({ left }, i) => {
    const { right } = sides[i]!;
    const middle = (left + right) / 2;
    const swing = (left - right) / 5;
    const points = Array.from(
      { length: TEETH + 1 },
      (_, k) => `${middle + (k % 2 ? swing : -swing)},${top + (k * (bottom - top)) / TEETH}`,
    );
    return (
      <polyline
        key={i}
        className="scene-wall"
        data-object={`wall:${i + 1}`}
        data-lit={isLit('wall', `${i + 1}`)}
        points={points.join(' ')}
      />
    );
  });
}
