/**
 * The protocol messages that the Overview draws: those that tell something. The Raft and Gossip views have the
 * routine ones. A message takes far less than a frame, so its journey is stretched.
 */
import type { Flight } from '../../../host/index.ts';
import type { ClusterState } from '../../state/cluster-store.ts';
import { momentOf } from '../marks/moment.ts';
import type { Sprite } from '../marks/sprites.ts';
import type { Places } from './picture.ts';
import { overLan } from './routes.ts';
import { untilWall } from './trips.ts';

/** How long a message is shown at normal speed. */
const MESSAGE_US = 600_000;
const SAME_US = 10_000;
/** More than this many dots couldn't be told apart. */
const MAX_MESSAGES = 120;

const ROUTINE: readonly Flight['kind'][] = ['heartbeat', 'heartbeat-answer', 'health-check'];

/** In a swarm of more nodes, a rumor that a command started is drawn by a sample of its messages. */
const FEW_NODES = 4;

/** Gossip and a node's exchanges with the dispatcher are routine, unless a command caused them. */
function isTelling({ id, channel, kind, cause, arrivesAt, touched }: Flight, nodes: number) {
  if (channel === 'request') return false;
  if (arrivesAt === undefined || touched) return true;
  if (ROUTINE.includes(kind)) return false;
  if (channel === 'gossip') return cause !== 0 && id % Math.ceil(nodes / FEW_NODES) ** 2 === 0;
  return channel !== 'dispatcher' || cause !== 0;
}

const endOf = ({ sentAt, arrivesAt = sentAt }: Flight, stretch: number) =>
  Math.max(sentAt + MESSAGE_US * stretch, arrivesAt);

export function messagesUnderWay(state: ClusterState): readonly Flight[] {
  const { now, stretch } = momentOf(state);
  return state.flights
    .filter((flight) => endOf(flight, stretch) > now && isTelling(flight, state.model.nodes.length))
    .slice(-MAX_MESSAGES);
}

export interface Message extends Sprite {
  readonly flight: Flight;
}

/** `own` is the ID of the user's last command. */
export function messageSprites(
  flights: readonly Flight[],
  places: Places,
  stretch: number,
  own: number | undefined,
): Message[] {
  const messages = flights.flatMap((flight): Message[] => {
    const { from, to, sentAt, arrivesAt, channel, cause } = flight;
    const sender = places.box(from);
    const receiver = places.box(to);
    if (!sender || !receiver) return [];
    const isLost = arrivesAt === undefined;
    const look = channel === 'gossip' ? 'gossip' : cause === own ? 'own' : 'message';
    const whole = overLan(places.grid, sender, receiver);
    const end = endOf(flight, stretch);
    // Messages that take the same way at the same time would cover each other.
    const key = [from, to, look, isLost, ...[sentAt, end].map((at) => Math.floor(at / SAME_US))];
    const route = isLost ? untilWall(whole, places.grid) : whole;
    return [{ key: key.join(), look, route, from: sentAt, to: end, isLost, flight }];
  });
  return [...new Map(messages.map((one) => [one.key, one])).values()];
}
