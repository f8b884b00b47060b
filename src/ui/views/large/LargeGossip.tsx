/** The Gossip view of a large cluster: the spread of the news about the node that failed last. */
import { useEffect, useId, useMemo, useState } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import type { Rumor } from '../../../host/index.ts';
import { isRunningNode, type NodeFacts } from '../../../model/index.ts';
import { useCluster, type ClusterState } from '../../state/cluster-store.ts';
import { chaos } from '../../state/session.ts';
import { useTopic } from '../../state/use-topic.ts';
import { useIsStill } from '../../kit/theme/use-is-still.ts';
import { Curve } from '../spread/Curve.tsx';
import { loggedOutages } from '../spread/outages.ts';
import { MAX_SECONDS, theoryOf } from '../spread/theory.ts';
import { Faults } from './Faults.tsx';
import { Frame } from './Frame.tsx';
import { LabLink } from './NextSteps.tsx';
import { FRESH_MS, spreadAt } from './spread.ts';

/** A rumor reaches a thousand nodes within a second, which is too fast to watch. */
const SLOWDOWN = 4;
/** A slider runs its command once it has rested for this long. */
const SETTLE_MS = 250;
export const RUMOR_LEGEND = ['unaware', 'fresh', 'aware'] as const;

const CLAIMS: Readonly<Record<Rumor['state'], (node: string) => string>> = {
  alive: (node) => t`“${node} is alive”`,
  suspect: (node) => t`“${node} is suspect”`,
  dead: (node) => t`“${node} is dead”`,
  left: (node) => t`“${node} has left”`,
};

const isLost = (node: NodeFacts) => !isRunningNode(node) || node.isCutOff;

function subjectOf({ model: { nodes } }: ClusterState): NodeFacts | undefined {
  const last = loggedOutages().at(-1)?.node;
  return nodes.find(({ name }) => name === last) ?? nodes.find(isLost);
}

/** The rumor, as far as the drawing has got. */
export function useRumor() {
  const nodes = useCluster((s) => s.model.nodes);
  const latest = useCluster((s) => s.outline?.rumor);
  const subject = useCluster(subjectOf);
  useTopic(`rumor:${subject?.name ?? ''}`);
  // Until a probe fails, the latest news about a lost node is still that it joined.
  const isNews =
    subject && latest?.about === subject.name && !(latest.state === 'alive' && isLost(subject));
  const rumor = isNews ? latest : undefined;
  const lastMs = Math.max(0, ...(rumor?.heardMs ?? []));
  const slowdown = useIsStill() ? 1 : SLOWDOWN;
  const ms = useCluster(({ clock }) =>
    rumor ? Math.min(lastMs + FRESH_MS, (clock.now - rumor.startedAt) / 1000 / slowdown) : 0,
  );
  const { drawing, times, total } = useMemo(() => spreadAt(nodes, rumor, ms), [nodes, rumor, ms]);
  const headline = headlineOf(subject?.name, rumor, times.length / Math.max(1, total), lastMs);
  return { rumor, subject: subject?.name, headline, drawing, times, total, ms, lastMs, slowdown };
}

export function LargeGossip() {
  const size = useCluster((s) => s.model.nodes.length);
  const { fanout = 0, lossPermille = 0 } = useCluster((s) => s.outline) ?? {};
  const { rumor, subject, headline, drawing, times, total, ms, lastMs, slowdown } = useRumor();
  const sources =
    rumor?.heardMs.filter((at, i) => at >= 0 && rumor.heardFrom[i] === -1).length ?? 0;
  const theory = useMemo(
    () => theoryOf(total, { fanout, lossPermille }),
    [total, fanout, lossPermille],
  );
  const end = Math.min(MAX_SECONDS, Math.ceil(Math.max(1, theory.seconds, lastMs / 1000)));
  return (
    <Frame headline={headline} drawing={drawing} subject={subject} legend={RUMOR_LEGEND}>
      <Curve
        title={slowdown > 1 ? t`Nodes that know, in slow motion` : t`Nodes that know`}
        times={times}
        total={total}
        end={end}
        now={ms / 1000}
        color="--violet"
        theory={theory.shareAt}
      />
      <small>{sources > 1 && t`${sources} nodes started it; theory assumes 1.`}</small>
      <Slider label={t`Fan-out`} verb="fanout" unit="" min={1} max={8} value={fanout} />
      <Slider
        label={t`Packet loss`}

        // untranslated: a chaos command
        verb="loss all"
        unit="%"
        min={0}
        max={30}
        value={lossPermille / 10}
      />
      <Faults>
        <LabLink nodes={size} />
      </Faults>
    </Frame>
  );
}

function headlineOf(node: string | undefined, rumor: Rumor | undefined, share: number, ms: number) {
  if (node === undefined) return t`Power off a node to start a rumor`;
  if (!rumor) return t`No node suspects ${node} yet`;
  const claim = CLAIMS[rumor.state](node);
  const seconds = formatNumber(ms / 1000, 1);
  const percent = Math.floor(100 * share);
  return share === 1
    ? t`${claim} reached every running node in ${seconds} s`
    : t`${claim} has reached ${percent}% of the cluster`;
}

type SliderProps = Record<'label' | 'verb' | 'unit', string> &
  Record<'min' | 'max' | 'value', number>;

function Slider({ label, verb, unit, min, max, value }: SliderProps) {
  const id = useId();
  const [{ actual, shown }, setState] = useState({ actual: value, shown: value });
  // A typed command or a rewind also moves the slider, unless it's being dragged.
  if (actual !== value) setState({ actual: value, shown: shown === actual ? value : shown });
  useEffect(() => {
    if (shown === actual) return undefined;
    const timer = setTimeout(() => void chaos(`${verb} ${shown}${unit}`), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [shown, actual, verb, unit]);
  return (
    <div className="racks-slider">
      <label htmlFor={id}>{label}</label>
      <input
        type="range"
        id={id}
        min={min}
        max={max}
        value={shown}
        onChange={({ target }) => setState({ actual, shown: target.valueAsNumber })}
      />
      <b>{shown + unit}</b>
    </div>
  );
}
