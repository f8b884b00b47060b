/** The spread of a rumor through a large cluster, in a figure. */
import { RUMOR_LEGEND, useRumor } from '../../views/large/LargeGossip.tsx';
import { Legend } from '../../views/large/marks.tsx';
import { NodeMap } from '../../views/large/NodeMap.tsx';

export function RumorFigure() {
  const { headline, drawing, subject } = useRumor();
  return (
    <div className="figure-rumor">
      <p>{headline}</p>
      <div inert>
        <NodeMap drawing={drawing} subject={subject} />
      </div>
      <Legend shown={new Set([...RUMOR_LEGEND, ...drawing.marks])} />
    </div>
  );
}
