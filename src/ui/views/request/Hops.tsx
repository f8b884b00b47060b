/** The hops of one connection, grouped by node. */
import { useEffect, useRef, useState } from 'react';
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { commandById, useCommands } from '../../state/command-store.ts';
import { hopText } from '../../state/hop-words.ts';
import { formatTime } from './flows.ts';
import type { Way } from './follower.ts';
import { STEPS, hopValue } from './words.ts';

export function Hops({ path, lookup }: Way) {
  const command = useCommands((s) => commandById(s.commands, path.cause));
  const [hasDetails, setHasDetails] = useState(false);
  const hops = lookup ? [lookup, ...path.hops] : path.hops;
  const failed = path.failure && path.hops[path.failure.hop];
  const section = useRef<HTMLElement>(null);
  const hasFailed = failed !== undefined;
  // A connection ends at its failing hop, so a short panel shows the end of the path.
  useEffect(() => {
    const panel = section.current!.closest('.calls')!;
    const hidden =
      section.current!.getBoundingClientRect().bottom - panel.getBoundingClientRect().bottom;
    if (hasFailed && hidden > 0) panel.scrollTop += hidden;
  }, [path.flow, hasFailed]);
  // Real kernels don't record when a hop happened.
  const hasTimes = hasDetails && currentMode() !== 'real';
  return (
    <section ref={section} className="hops" aria-label={t`Hops`}>
      <button
        type="button"
        aria-pressed={hasDetails}
        onClick={() => setHasDetails(!hasDetails)}
      >{t`Details`}</button>
      <ol>
        {hops.map((hop, i) => (
          <li key={i} data-status={hop === failed ? 'failed' : 'ok'}>
            <b translate="no">{hop.node !== hops[i - 1]?.node && hop.node}</b>
            <i className="request-mark" aria-hidden />
            <span title={hopText(hop)}>
              <em>{STEPS[hop.step][0]}</em> {hasDetails ? hopText(hop) : hopValue(hop)}
              {hasDetails && <small>{STEPS[hop.step][1]}</small>}
            </span>
            {hasTimes && <time>{formatTime(hop.at - hops[0]!.at)}</time>}
          </li>
        ))}
      </ol>
      {hasDetails && command && (
        <p>
          {command.node === ''
            ? rich`Sent by ${<code>{command.text}</code>}`
            : rich`Sent by ${<code>{command.text}</code>} on ${command.node}`}
        </p>
      )}
    </section>
  );
}
