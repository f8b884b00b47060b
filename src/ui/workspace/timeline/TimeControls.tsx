/** The timeline's controls: pause, step, and the clock with its menu. */
import { ChevronDown, Pause, Play, StepForward } from 'lucide-react';
import type { ButtonHTMLAttributes } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import { MenuButton, type MenuItem } from '../../kit/controls/Menu.tsx';
import { type Action } from '../../kit/controls/action.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { isSimulated, TIME_ACTIONS } from '../../state/page-actions.ts';
import { useOffers } from '../../state/screen-store.ts';
import { faultAction } from '../../views/menu/actions.ts';
import { Clock } from '../Clock.tsx';
import { SPEEDS, runAt } from './speeds.ts';

export function TimeControls({ canRewind }: { readonly canRewind: boolean }) {
  const ready = useCluster((s) => s.ready);
  const paused = useCluster((s) => s.clock.paused);
  const current = useCluster((s) => s.clock.speed);
  const hasRequests = useCluster((s) => s.requests !== undefined);
  const offersClock = useOffers('clock');
  const speeds = SPEEDS.map(({ speed, label, hint }) => ({
    label,
    hint,
    isChecked: speed === current,
    applies: isSimulated,
    run: () => runAt(speed),
  }));
  const speed = isSimulated()
    ? (speeds.find(({ isChecked }) => isChecked)?.label ?? `${formatNumber(+current.toFixed(2))}×`)
    : t`Real time`;
  const rewind = canRewind ? [{ ...TIME_ACTIONS.rewind, startsGroup: true }] : [];
  return (
    <div className="timeline-controls" role="group" aria-label={t`Time`}>
      {isSimulated() && (
        <IconButton action={TIME_ACTIONS.pause} data-main disabled={!ready}>
          {paused ? <Play size={15} aria-hidden /> : <Pause size={15} aria-hidden />}
        </IconButton>
      )}
      {isSimulated() && (
        <IconButton action={TIME_ACTIONS.step} data-idle={!paused}>
          <StepForward size={14} aria-hidden />
        </IconButton>
      )}
      <Clock />
      <MenuButton
        className="timeline-speed"
        data-minor={!offersClock && !hasRequests && current === 1}
        label={t`Speed: ${speed}`}
        title={isSimulated() ? undefined : t`Real engines can't be paused, sped up or rewound`}
        items={() => [...speeds, ...rewind, ...trafficItems()]}
        disabled={!ready || !(isSimulated() || hasRequests)}
        onMouseDown={keepFocus}
      >
        {speed} <ChevronDown size={12} aria-hidden />
      </MenuButton>
    </div>
  );
}

function trafficItems(): MenuItem[] {
  const report = currentModel().requests?.report;
  if (!report || !allowsHelp('views')) return [];
  const action =
    report.rate > 0
      ? faultAction(t`Stop traffic`, 'chaos traffic stop')
      : faultAction(t`Clear`, 'chaos traffic reset');
  return [{ ...action, startsGroup: true }];
}

/** A click leaves the focus in the terminal. */
const keepFocus = (event: React.MouseEvent) => event.preventDefault();

type IconProps = ButtonHTMLAttributes<HTMLButtonElement> & { readonly action: Action };

export function IconButton({ action: { label, run }, ...attributes }: IconProps) {
  return (
    <button
      type="button"
      className="timeline-button"
      aria-label={label}
      title={label}
      onMouseDown={keepFocus}
      onClick={() => run()}
      {...attributes}
    />
  );
}
