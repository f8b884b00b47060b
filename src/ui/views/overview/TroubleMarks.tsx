/** The marks of faults and the timers inside a node and on its tiles. They load with the first one. */
import { TimerRing, Timers } from '../marks/Timers.tsx';
import { FaultMark } from '../faults/FaultMark.tsx';
import type { NodeModel } from '../swarm/model.ts';
import { TIMER_LINE, type Interior } from './interior.ts';
import { boxStyle } from './layout.ts';

interface Props {
  readonly node: NodeModel;
  readonly interior: Interior;
}

export function Troubles({ node: { timers = [] }, interior }: Props) {
  const { detail, timerRoom, rim, tiles } = interior;
  const hasRing = !timerRoom && timers.length > 0 && detail !== 'dot';
  return (
    <>
      {timerRoom && (
        <div className="node-timers" style={boxStyle(timerRoom)}>
          <Timers
            timers={timers}
            width={timerRoom.width}
            rows={timerRoom.height / TIMER_LINE}
            rowHeight={TIMER_LINE}
            px={detail === 'large' ? 13 : 12}
          />
        </div>
      )}
      {tiles.map(
        ({ tiles: [tile], marks }) =>
          marks && (
            <div key={tile!.id} className="tile-marks" style={boxStyle(marks.place)}>
              {marks.faults.map(({ fault, text }) => (
                <FaultMark key={fault.mend} faults={[fault]} text={text} target={tile!.selection} />
              ))}
            </div>
          ),
      )}
      {(hasRing || rim.length > 0) && (
        <div className="node-rim">
          {hasRing && <TimerRing timer={timers[0]!} />}
          {rim.map((fault) => (
            <FaultMark key={fault.mend} faults={[fault]} />
          ))}
        </div>
      )}
    </>
  );
}
