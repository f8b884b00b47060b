/** The waterfall of one request, with the list of recent requests. Without records of calls, it shows hops. */
import { ChevronDown } from 'lucide-react';
import { useMemo, useState, type ReactNode } from 'react';
import { CLIENT_FLOWS } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { faultsAt } from '../../../model/index.ts';
import type { CallRow, Waterfall } from '../../../model/waterfall/index.ts';
import { MenuButton, type MenuItem } from '../../kit/controls/Menu.tsx';
import { rich } from '../../kit/language.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { useCluster, useModel } from '../../state/cluster-store.ts';
import { followRequest, useFollow } from '../../state/request-store.ts';
import { useIsCalm, useOffers, useScreen } from '../../state/screen-store.ts';
import { seekTo } from '../../state/seek.ts';
import { useCallRecords } from '../../state/use-call-records.ts';
import { useTopic } from '../../state/use-topic.ts';
import { formatClock } from '../../state/virtual-time.ts';
import { OnlySimulated } from '../parts/OnlySimulated.tsx';
import { WhyButton } from '../why/WhyButton.tsx';
import {
  callerOf,
  failureOf,
  headlineOf,
  resultOfCall,
  sentenceOf,
  statusOfCall,
} from './call-words.ts';
import { Calls } from './Calls.tsx';
import { useShownPath, type ChosenRequest } from './chosen.ts';
import { targetOf } from './flows.ts';
import { Follower, type Followed, type Listed } from './follower.ts';
import { Hops } from './Hops.tsx';
import { SendOne } from './SendOne.tsx';
import { resultOf, statusOf, verdictOf, type Status } from './words.ts';
import './request.css';

/** `children` take the place of the button that sends a request, where the view has its own. */
export function RequestPanel({ children }: { readonly children?: ReactNode }) {
  const records = useCallRecords();
  const hops = useCluster((s) => s.hops);
  const nodes = useModel((model) => model.nodes);
  const since = useScreen((s) => s.stepStart);
  const asked = useFollow((s) => s.id);
  const [follower] = useState(() => new Follower());
  const followed = useMemo(
    () => follower.update({ records, hops, nodes, since }, asked),
    [follower, records, hops, nodes, since, asked],
  );
  const { id, waterfall, listed } = followed;
  const rootId = waterfall?.rows[0].id ?? id;
  useTopic(rootId?.startsWith(CLIENT_FLOWS) ? `request:${rootId}` : undefined);
  const items = () => follower.list(records).map((each) => itemOf(each, rootId, records.now));
  return (
    <div className="requests">
      <div className="request-tools">
        {id !== undefined && (
          <MenuButton label={t`Requests, newest first`} items={items}>
            {t`Requests`} <ChevronDown size={12} aria-hidden />
          </MenuButton>
        )}
        <GoToMoment row={waterfall?.rows[0] ?? listed?.row} />
        {children ?? <SendOne />}
      </div>
      {waterfall ? (
        <Recorded key={rootId} waterfall={waterfall} ways={followed.ways} now={records.now} />
      ) : listed?.path ? (
        <Unrecorded path={listed.path} />
      ) : (
        <NoRequest isGone={id !== undefined} />
      )}
    </div>
  );
}

function itemOf(
  { id, startedAt, row, path }: Listed,
  shown: string | undefined,
  now: number,
): MenuItem {
  const label = row
    ? `${callerOf(row)} → ${row.target}`
    : `${path.from?.name ?? path.nodes[0]} → ${targetOf(path)}`;
  const isAnswered = row?.outcome === 'answered' && row.to;
  const result = isAnswered ? row.to.name : row ? resultOfCall(row, now) : resultOf(path);
  return {
    label: `${formatClock(startedAt).slice(-9, -4)} ${label}`,
    hint: isAnswered ? t`answered by ${result}` : result,
    isChecked: id === shown,
    run: () => followRequest(id),
  };
}

function GoToMoment({ row }: { readonly row: CallRow | undefined }) {
  // A seek stops just before the events of its instant.
  const at = (row?.endedAt ?? Infinity) + 1;
  const isPast = useCluster((s) => s.clock.now > at);
  const isCalm = useIsCalm();
  if (!useOffers('rewind') || isCalm || !host().can.rewind || !isPast) return null;
  const go = () => {
    followRequest(row!.id);
    void seekTo(at);
  };
  return <button type="button" onClick={go}>{t`Go to this moment`}</button>;
}

interface ResultProps {
  readonly status: Status;
  readonly title: ReactNode;
  readonly children: ReactNode;
}

const Result = ({ status, title, children }: ResultProps) => (
  <header className="request-result" data-status={status}>
    <b>{title}</b> <span>{children}</span>
  </header>
);

function Recorded({
  waterfall,
  ways,
  now,
}: Pick<Followed, 'ways'> & { readonly waterfall: Waterfall; readonly now: number }) {
  const [root] = waterfall.rows;
  const faults = useCluster((s) => faultsAt(s.faultHistory, root.endedAt ?? now));
  const hasReasons = useHelp('reasons');
  return (
    <>
      <Result status={statusOfCall(root)} title={headlineOf(root, now)}>
        {sentenceOf(waterfall, ways.get(root.id)?.path, faults, hasReasons)}{' '}
        {failureOf(root) && (
          <WhyButton subject={{ type: 'request', name: root.id }} waterfall={waterfall} />
        )}
      </Result>
      <Calls waterfall={waterfall} ways={ways} now={now} />
    </>
  );
}

function Unrecorded({ path }: { readonly path: ChosenRequest }) {
  const faults = useCluster((s) => faultsAt(s.faultHistory, path.hops.at(-1)!.at));
  const { title, reason } = verdictOf(path, faults);
  useShownPath(path);
  return (
    <>
      <Result status={statusOf(path)} title={title}>
        {reason} {path.failure && <WhyButton subject={{ type: 'request', name: path.flow }} />}
      </Result>
      <div className="calls" data-scrolls>
        <Hops path={path} lookup={undefined} />
      </div>
    </>
  );
}

function NoRequest({ isGone }: { readonly isGone: boolean }) {
  return (
    <div className="requests-empty">
      {currentMode() === 'real' && !host().can.own ? (
        <OnlySimulated>{t`Drydock can't trace requests in an attached swarm, because it has no access to the nodes' kernels.`}</OnlySimulated>
      ) : isGone ? (
        <p>{t`There is no record of this request at this moment. Nodes keep only their latest calls.`}</p>
      ) : (
        <p>{rich`No requests to show. Run ${<code>curl localhost:PORT</code>} on a node to follow one.`}</p>
      )}
    </div>
  );
}
