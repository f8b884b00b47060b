/** The first page's four ways in: the course, Raft, image layers and an incident. */
import { t } from '../../../i18n/index.ts';
import {
  Box,
  Cross,
  Crown,
  Dot,
  Layers,
  Wire,
  columns,
  each,
} from '../../catalog/thumbnail/shapes.tsx';
import { hasBackend } from '../../state/mode.ts';
import '../../catalog/thumbnail/thumbnail.css';

const RAFT = (
  <>
    <Wire d="M80 15L46 49H114z" tone="violet" look="dashed" />
    <Dot x={80} y={15} radius={12} tone="gold" look="outline" />
    <Crown x={80} y={15} />
    <Dot x={46} y={49} radius={12} tone="slate" look="outline" />
    <Dot x={114} y={49} radius={12} tone="vermilion" look="outline" />
    <Cross x={114} y={49} />
    <Dot x={63} y={32} radius={3} tone="violet" />
  </>
);

/** Source code, its image, and three nodes. */
const SHIP = (
  <>
    <Box at={[4, 12, 34, 40]} tone="slate" />
    {each([22, 14, 18], (width, i) => (
      <Box at={[10, 20 + 10 * i, width, 4]} tone="slate" look="solid" />
    ))}
    <Wire d="M43 32H57m-4 -3l4 3l-4 3M105 32H119m-4 -3l4 3l-4 3" tone="accent" look="thick" />
    <Layers at={[62, 15, 38, 34]} count={3} />
    {each([3, 24, 45], (y) => (
      <Box at={[124, y, 32, 16]} tone="teal" />
    ))}
  </>
);

const LAYERS = (
  <>
    <Box at={[18, 3, 124, 15]} tone="teal" />
    <Layers at={[18, 27, 124, 34]} count={3} />
    <Box at={[40, 6, 40, 9]} tone="accent" look="solid" />
    <Box at={[40, 41, 40, 6]} tone="slate" look="solid" />
    <Wire d="M60 40V21m-3 4l3 -4l3 4" tone="accent" look="thick" />
  </>
);

const OUTAGE = each(columns(24, 6, 148, 2), ([x, width], i) =>
  i < 14 ? (
    <Box at={[x, 10, width, 44]} tone="teal" look="solid" />
  ) : (
    <Box at={[x, 34, width, 20]} tone="vermilion" look="solid" />
  ),
);

export function Topics() {
  // A link doesn't run commands on real nodes.
  const layersUrl = hasBackend() ? '?lab=03-copy-on-write' : '?nodes=1&example=layers';
  const topics = [
    ['?lab=ship-run', SHIP, t`Ship an app`, t`A course: from source code to a swarm.`],
    ['?puzzles', RAFT, t`Break Raft`, t`Puzzles: lose a write, elect two leaders.`],
    [layersUrl, LAYERS, t`Open an image`, t`Layers and copy-on-write.`],
    ['?oncall', OUTAGE, t`Go on call`, t`A broken cluster. Find the cause.`],
  ] as const;
  return (
    <ul className="opening-topics">
      {topics.map(([url, picture, title, summary]) => (
        <li key={url}>
          <a href={url}>
            <svg className="thumbnail" viewBox="0 0 160 64" aria-hidden>
              {picture}
            </svg>
            <h2>{title}</h2>
            <p>{summary}</p>
          </a>
        </li>
      ))}
    </ul>
  );
}
