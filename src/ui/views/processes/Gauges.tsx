/** The container's cgroup: its use of memory, CPU and PIDs against its limits. */
import { t } from '../../../i18n/index.ts';
import type { Gauge } from './model.ts';

export function Gauges({ gauges }: { readonly gauges: readonly Gauge[] }) {
  return (
    <section className="gauges" aria-label={t`cgroup limits`}>
      <h2>{t`cgroup limits`}</h2>
      {gauges.map((gauge) => (
        <Dial key={gauge.id} gauge={gauge} />
      ))}
    </section>
  );
}

const ARC = 'M8 42 a34 34 0 0 1 68 0';

export function Dial({ gauge }: { readonly gauge: Gauge }) {
  const { name, value, limit, isLimited, part, limitPart = 1, alert, history } = gauge;
  const isFull = alert !== undefined || (isLimited && part > 0.9);
  return (
    <div
      className="gauge"
      role="meter"
      tabIndex={0}
      data-object={`cgroup:${gauge.id}`}
      data-limited={isLimited}
      data-level={alert?.isBroken ? 'broken' : isFull ? 'full' : 'normal'}
      aria-label={name}
      aria-valuenow={Math.round(part * 100)}
      aria-valuetext={[value ?? t`unknown`, limit, alert?.text].filter(Boolean).join(', ')}
    >
      <svg viewBox="0 0 84 46" aria-hidden>
        <path className="gauge-track" d={ARC} />
        <path className="gauge-fill" d={ARC} pathLength={1} strokeDasharray={`${part} 2`} />
        {isLimited && (
          <path
            className="gauge-limit"
            d="M68 43 h16"
            transform={`rotate(${180 * (limitPart - 1)} 42 42)`}
          />
        )}
        {history.length > 2 && new Set(history).size > 1 && (
          <polyline points={sparkline(history)} />
        )}
      </svg>
      <p>
        <b>{name}</b>
        <span>
          <b translate="no">{value}</b> <span>{limit}</span>
        </span>
        {alert && <em>{alert.text}</em>}
      </p>
    </div>
  );
}

/** The recent history, drawn inside the arc. */
function sparkline(values: readonly number[]): string {
  const most = Math.max(...values, 1e-9);
  return values
    .map((value, i) => `${22 + (40 * i) / (values.length - 1)},${42 - (14 * value) / most}`)
    .join(' ');
}
