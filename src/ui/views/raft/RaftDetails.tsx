/** The inspector's details of Raft: its safety properties, and the recent elections. */
import { t } from '../../../i18n/index.ts';
import { rich } from '../../kit/language.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { OnlySimulated } from '../parts/OnlySimulated.tsx';
import { Events } from './Events.tsx';
import { Safety } from './Safety.tsx';
import './raft.css';

export function RaftDetails() {
  return (
    <>
      <h2>{t`Raft`}</h2>
      {currentMode() === 'real' && (
        <OnlySimulated>
          {t`A real engine encrypts its Raft log and hides its timers.`}{' '}
          {host().can.own
            ? rich`Roles, terms and votes come from each node’s ${<code>/var/log/dockerd.log</code>}.`
            : rich`For terms and votes, run ${<code>journalctl -u docker</code>} on a manager.`}
        </OnlySimulated>
      )}
      {host().can.own && (
        <>
          <h3>{t`Safety`}</h3>
          <Safety />
        </>
      )}
      <h3>{t`Events`}</h3>
      <Events />
    </>
  );
}
