/** The parts of the clients' bar that are about load: the slider for the rate, retries, and what is answered. */
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { answerTimesOf } from '../../../model/cluster/answer-times.ts';
import { shorten } from '../../kit/measure-text.ts';
import { host } from '../../state/cluster.ts';
import { useModel } from '../../state/cluster-store.ts';
import { chaos } from '../../state/session.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { retriesText } from './load-words.ts';
import './load.css';

/** The rates on the slider. Most services that a learner overloads answer fewer than 20 requests per second. */
const LOW_RATES = Array.from({ length: 20 }, (_, i) => i + 1);
const RATES = [...LOW_RATES, 22, 24, 26, 28, 30, 35, 40, 50, 60, 80, 100];
/** Several keystrokes in a row are one command. */
const SETTLE_MS = 350;

// untranslated: a command
const lineFor = (rate: number) => `traffic rate ${rate}`;

export function RateSlider({ rate }: { readonly rate: number }) {
  // Earlier simulator builds have no maximum, and several targets have a rate each.
  const most = useModel(({ requests }) =>
    (requests?.report.targets?.length ?? 1) > 1 ? undefined : requests?.report.maxRate,
  );
  const [chosen, setChosen] = useState<number>();
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const isHeld = useRef(false);
  const [seen, setSeen] = useState(rate);
  if (seen !== rate) {
    setSeen(rate);
    if (chosen === rate) setChosen(undefined);
  }
  useEffect(() => () => clearTimeout(timer.current), []);
  if (most === undefined || !host().can.own) return null;
  const rates = RATES.filter((each) => each <= most);
  const shown = chosen ?? rate;
  const send = (next: number, afterMs: number) => {
    clearTimeout(timer.current);
    if (next === rate) return setChosen(undefined);
    // If the command is refused, the rate stays and the slider returns to it.
    const restore = () => void (timer.current = setTimeout(setChosen, 3 * SETTLE_MS, undefined));
    timer.current = setTimeout(() => void chaos(lineFor(next)).then(restore), afterMs);
  };
  const release = () => {
    isHeld.current = false;
    if (chosen !== undefined) send(chosen, 0);
  };
  const command = `chaos ${lineFor(shown)}`;
  return (
    <span className="rate-slider nodrag nopan nokey">
      <input
        type="range"
        min={0}
        max={rates.length - 1}
        value={rates.findLastIndex((each) => each <= shown)}
        aria-label={t`Requests per second`}
        aria-valuetext={String(shown)}
        aria-description={command}
        onPointerDown={() => (isHeld.current = true)}
        onPointerUp={release}
        onPointerCancel={release}
        onChange={({ target }) => {
          const next = rates[target.valueAsNumber]!;
          clearTimeout(timer.current);
          setChosen(next);
          if (!isHeld.current) send(next, SETTLE_MS);
        }}
      />
      <code aria-hidden>{command}</code>
    </span>
  );
}

export function Retries() {
  const text = useModel(({ requests }) => {
    const times = requests && answerTimesOf(requests.report);
    return times && retriesText(times);
  });
  return text ? <strong className="clients-retries">{text}</strong> : null;
}

/** The first service that has fallen behind. */
export function Shortfall() {
  const behind = useModel(({ load, services }) =>
    load.behind.find(({ name }) => services.some((service) => service.name === name)),
  );
  if (!behind) return null;
  const name = shorten(behind.name, 16);
  const rate = Math.round(behind.answered);
  return (
    <span className="clients-shortfall" data-short={behind.answered < 0.9 * behind.arriving}>
      <strong>{t`${name} answers ${rate}`}</strong>
      <WhyButton subject={{ type: 'service', name: behind.name }} />
    </span>
  );
}
