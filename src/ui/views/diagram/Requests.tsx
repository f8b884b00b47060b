/** A scene's request strip: one bar per second, with failed requests in red, and the totals. */
import { form, plural } from '../../../i18n/index.ts';
import type { Scene, SceneLoad } from '../../../model/index.ts';
import type { Layout } from './columns.ts';
import { TimeChart } from './LoadScene.tsx';
import { Label, Ring } from './marks.tsx';

interface Props {
  readonly requests: NonNullable<Scene['requests']>;
  /** With these, the bars are lower, and the time to answer is drawn above them. */
  readonly clients: SceneLoad['clients'];
  readonly layout: Layout;
  readonly isLit: boolean;
}

const BOTTOM = 796;
const STRIP_HEIGHT = 96;
const LOW_STRIP_HEIGHT = 40;
/** The time to answer, with and without its labels. */
const TIMES = { top: 614, line: 656, height: 90 };
const TOTALS_WIDTH = 300;
const BARS = 40;

export function Requests({
  requests: { answered, failed, seconds, span = BARS },
  clients,
  layout,
  isLit,
}: Props) {
  const left = layout.sides[0]!.left + 20;
  const width = layout.width - 2 * left;
  const step = (width - TOTALS_WIDTH) / Math.max(BARS, span, seconds.length);
  const height = clients ? LOW_STRIP_HEIGHT : STRIP_HEIGHT;
  const top = clients ? TIMES.top : BOTTOM - height;
  const unit = height / Math.max(1, ...seconds.map(([good, bad]) => good + bad));
  const total = { x: left + 8, size: 36, room: TOTALS_WIDTH - 8, anchor: 'start' } as const;
  return (
    <g data-object="port:requests">
      {isLit && (
        <Ring x={layout.width / 2} y={(top + BOTTOM) / 2} width={width + 8} height={BOTTOM - top} />
      )}
      {clients ? (
        <TimeChart
          clients={clients}
          left={total.x}
          start={left + TOTALS_WIDTH}
          end={left + width}
          step={step}
          top={TIMES.line}
          height={TIMES.height}
        />
      ) : (
        <Label {...total} y={top + 24} tone="good">
          {plural(answered, form`${answered} answered`, form`${answered} answered`)}
        </Label>
      )}
      {(failed > 0 || !clients) && (
        <Label {...total} y={BOTTOM - 24} tone={failed > 0 ? 'broken' : 'quiet'}>
          {plural(failed, form`${failed} failed`, form`${failed} failed`)}
        </Label>
      )}
      {seconds.map(([good, bad], i) => {
        const bar = {
          className: 'scene-dot',
          x: left + TOTALS_WIDTH + i * step,
          width: 0.8 * step,
        };
        const base = BOTTOM - good * unit;
        return (
          <g key={i}>
            <rect {...bar} data-tone="good" y={base} height={good * unit} />
            <rect {...bar} data-tone="broken" y={base - bad * unit} height={bad * unit} />
          </g>
        );
      })}
    </g>
  );
}
