/** The App view: who calls whom, and one sentence on what is wrong. */
import { t } from '../../../i18n/index.ts';
import type { AppMap } from '../../../model/app-map/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { useIsLarge, useModel } from '../../state/cluster-store.ts';
import { OnlySimulated } from '../parts/OnlySimulated.tsx';
import { FollowedRequest } from '../request/FollowedRequest.tsx';
import { SendOne } from '../request/SendOne.tsx';
import { Board } from './Board.tsx';
import { useAppMap } from './use-app-map.ts';
import { edgeText, rowText, titleOf, troubleText } from './words.ts';

export function AppView() {
  if (currentMode() === 'real')
    return (
      <div className="lens-empty">
        <OnlySimulated>{t`The App view needs the simulator. A real engine doesn't report the calls between containers.`}</OnlySimulated>
      </div>
    );
  return <SimulatedApp />;
}

function SimulatedApp() {
  const map = useAppMap();
  const hasReasons = useHelp('reasons');
  const trouble = hasReasons ? troubleText(map) : '';
  return (
    <div className="app-view">
      <div className="app-head">
        <p className="app-trouble" role="status">
          {trouble}
        </p>
        <Note map={map} />
        <SendOne />
      </div>
      <Board map={map} />
      <CallList map={map} />
      <FollowedRequest />
    </div>
  );
}

/** The reason that the map is empty or incomplete. */
function Note({ map: { boxes, edges, hidden } }: { readonly map: AppMap }) {
  const isRecorded = useModel(({ calls }) => Object.keys(calls.byNode).length > 0);
  const isLarge = useIsLarge();
  const shown = boxes.filter(({ kind }) => kind !== 'hidden').length;
  const all = shown + hidden;
  const notes = [
    boxes.length === 0 && t`Start a service or a container to see whom it calls.`,
    host().isOlder && !isRecorded
      ? t`This run was saved with an earlier simulator, which didn't record calls.`
      : boxes.length > 0 && edges.length === 0 && t`No calls yet.`,
    hidden > 0 && t`Showing ${shown} of ${all} boxes: the failing and the busiest ones.`,
    isLarge && t`A large cluster reports only the calls from managers and opened nodes.`,
  ].filter(Boolean);
  return notes.length > 0 && <p className="app-note">{notes.join(' ')}</p>;
}

/** The map for a screen reader. */
function CallList({ map }: { readonly map: AppMap }) {
  return (
    <ul className="visually-hidden" aria-label={t`Calls`}>
      {map.boxes.map((box) => {
        const calls = map.edges.filter(({ from }) => from === box.id);
        const lines = [
          ...box.rows.slice(0, 10).map(rowText),
          ...calls.map((edge) => edgeText(map, edge)),
        ];
        return (
          <li key={box.id}>
            {titleOf(box)}
            {lines.length > 0 && (
              <ul>
                {lines.map((line, i) => (
                  <li key={i}>{line}</li>
                ))}
              </ul>
            )}
          </li>
        );
      })}
    </ul>
  );
}
