/** The whole route of one request: the one that is chosen in the waterfall, or that of the last command. */
import { memo } from 'react';
import { translated } from '../../../i18n/index.ts';
import { useModel } from '../../state/cluster-store.ts';
import { ClippedSprites, FailureBadge } from '../marks/StillMarks.tsx';
import type { Sprite } from '../marks/sprites.ts';
import { labelBadge } from '../marks/strips.ts';
import type { Ways } from '../marks/ways.ts';
import type { Places } from './picture.ts';
import { chosenTrip, routeOf } from './trips.ts';
import { useShownRequest } from './use-shown-request.ts';

interface Props {
  readonly places: Places;
  readonly ways: Ways;
}

export const RequestPath = memo(function RequestPath({ places, ways }: Props) {
  const request = useShownRequest();
  const trip = request && chosenTrip(request, places);
  const node = trip?.nodes.at(trip.isCutOff ? -2 : -1);
  // A counted badge takes the label's place.
  const isCounted = useModel(({ inFlight }) =>
    inFlight.failures.some(({ place }) => (place.cutFrom ?? place.node) === node),
  );
  const route = trip && routeOf(trip, places);
  if (!route) return null;
  const { failure, outcome } = request!;
  const tiles = [places.tile(trip.nodes[0]!, trip.from), places.tile(node!, trip.to)];
  const always = { from: 0, to: Infinity };
  const sprites: Sprite[] = [
    { ...always, key: 'route', look: 'own-way', route },
    { ...always, key: 'end', look: failure ? 'failure' : 'answer', route: route.slice(-1) },
  ];
  if (!failure && outcome !== 'answered') sprites.pop();
  const strip = places.failures(node!, trip.to)!;
  return (
    <g className="marks">
      {tiles.map(
        (tile, i) =>
          tile && (
            <rect
              key={i}
              className="mark-chosen"
              x={tile.x}
              y={tile.y}
              width={tile.width}
              height={tile.height}
              rx={7}
            />
          ),
      )}
      <ClippedSprites sprites={sprites} ways={ways} now={0} />
      {failure && !isCounted && (
        <FailureBadge badge={labelBadge(strip, translated(failure.label))} unit={1} />
      )}
    </g>
  );
});
