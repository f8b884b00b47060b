/** The look of each kind of dot. Kinds differ in shape as well as in color. */
import { localized, t } from '../../../i18n/index.ts';
import type { Dot } from '../../../model/index.ts';
import type { Point } from './floor-plan.ts';

export type Mark = Dot | 'unaware' | 'fresh' | 'aware' | 'manager' | 'leader';

interface Look {
  readonly label: string;
  /** The name of a design token. */
  readonly color: string;
  /** An SVG path around the origin, in a cell that is 10 units wide. */
  readonly path: string;
  readonly isOutline?: boolean;
}

export const CELL_UNITS = 10;
export const STROKE_UNITS = 1.2;
const disc = (r: number) => `M${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const DASHES = 'M-2.6-1.5A3 3 0 0 1 2.6-1.5M2.6 1.5A3 3 0 0 1-2.6 1.5';
const outline = (path: string) => ({ path, isOutline: true });

export const MARKS: Readonly<Record<Mark, Look>> = localized(() => ({
  running: { label: t`runs tasks`, color: '--teal', path: disc(3.3) },
  starting: { label: t`starting a task`, color: '--amber', ...outline(DASHES) },
  old: { label: t`old version`, color: '--grey', ...outline(disc(2.6)) },
  idle: { label: t`no tasks`, color: '--grey', path: disc(1.7) },
  outside: { label: t`not listed by a manager`, color: '--grey', ...outline('M-2 0h4') },
  unaware: { label: t`hasn't heard`, color: '--grey', path: disc(1.7) },
  fresh: { label: t`just heard`, color: '--ink', path: 'M0-4 4 0 0 4-4 0z' },
  aware: { label: t`knows`, color: '--violet', path: disc(3.3) },
  unreachable: { label: t`unreachable`, color: '--vermilion', ...outline(`${disc(3)}M-2 2 2-2`) },
  off: { label: t`powered off`, color: '--vermilion', ...outline('M-3-3 3 3M-3 3 3-3') },
  manager: { label: t`manager`, color: '--ink-soft', ...outline('M-4.3-4.3h8.6v8.6h-8.6z') },
  leader: { label: t`leader`, color: '--gold', path: 'M-4.6 4v-8l2.6 2.6 2-3.4 2 3.4 2.6-2.6v8z' },
}));

export function SvgMark({ mark, x, y, size }: Point & { mark: Mark; size: number }) {
  const { path, color, isOutline } = MARKS[mark];
  return (
    <path
      d={path}
      transform={`translate(${x} ${y}) scale(${size / CELL_UNITS})`}
      strokeWidth={STROKE_UNITS}
      style={isOutline ? { fill: 'none', stroke: `var(${color})` } : { fill: `var(${color})` }}
    />
  );
}

export function Legend({ shown }: { readonly shown: ReadonlySet<Mark> }) {
  const marks = (Object.keys(MARKS) as Mark[]).filter((mark) => shown.has(mark));
  return (
    <ul className="racks-legend" aria-label={t`Legend`}>
      {marks.map((mark) => (
        <li key={mark}>
          <svg width={14} height={14} aria-hidden>
            <SvgMark mark={mark} x={7} y={7} size={14} />
          </svg>
          {MARKS[mark].label}
        </li>
      ))}
    </ul>
  );
}
