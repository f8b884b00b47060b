/** The parts of a board that both protocols take from the page's cluster: messages and menus. */
import { t } from '../../../i18n/index.ts';
import type { Protocol } from '../../../api/index.ts';
import type { Flight } from '../../../host/index.ts';
import { nodeNamed } from '../../../model/index.ts';
import { messageWords } from '../../../model/messages/words.ts';
import { applicable, type Action } from '../../kit/controls/action.ts';
import { canMove, delayMessage, dropMessage } from '../../lab-state/swarm-moves.ts';
import { currentModel, looksPaused, useCluster } from '../../state/cluster-store.ts';
import { select } from '../../state/page-store.ts';
import type { BoardMessage } from '../board/board.ts';
import { flightName } from '../words/flight-words.ts';
import { nodeActions } from '../menu/actions.ts';
import { repairsOn } from '../menu/repair.ts';
import { isInFlight, whilePaused, whileRunning } from './shown-flights.ts';

/** Rumors are retransmitted so often that their labels would hide the probes. */
const ROUTINE = ['heartbeat', 'heartbeat-answer', 'ping', 'ack', 'rumor', 'push-pull'];

const isRoutine = ({ content }: Flight) => !content || ROUTINE.includes(content.kind);

/** Real engines and earlier simulator builds don't report what a message says. */
const wordsOf = (flight: Flight) =>
  flight.content ? messageWords(flight.content, flight) : { label: flightName(flight), detail: '' };

export function useMessages(protocol: Protocol): readonly BoardMessage[] {
  const all = useCluster((s) => s.flights);
  const { now, speed } = useCluster((s) => s.clock);
  const isPaused = useCluster(looksPaused);
  const sent = all.filter(({ channel, kind }) => channel === protocol && kind !== 'health-check');
  const worded = sent.filter(({ content }) => content);
  const flights = worded.length > 0 ? worded : sent;
  const shown = isPaused ? whilePaused(flights, now) : whileRunning(flights, now, speed, isRoutine);
  return shown.map(({ flight, hasLabel }) => {
    const { id, from, to, arrivesAt } = flight;
    const { label, detail } = wordsOf(flight);
    const fate = isInFlight(flight, now)
      ? 'waiting'
      : arrivesAt === undefined
        ? 'lost'
        : 'delivered';
    const end = {
      waiting: flight.touched ? t`You delayed it.` : '',
      lost: flight.touched ? t`You dropped it.` : t`It never arrived.`,
      delivered: t`It has arrived. To catch a message in flight, select Next message.`,
    }[fate];
    const actions =
      fate === 'waiting' && canMove() ? [dropMessage(flight), delayMessage(flight)] : [];
    return {
      id: `${id}`,
      from,
      to,
      label: hasLabel ? label : '',
      detail: `${detail} ${end}`,
      fate,
      actions,
    };
  });
}

const MAIN_FAULTS = /^chaos (crash|start|thaw|partition) /;

/** A node's repairs, the protocol's actions, and its main faults. The inspector has the rest. */
export function menuOf(name: string, ...first: readonly Action[]): readonly Action[] {
  const model = currentModel();
  const node = nodeNamed(model, name);
  const repairs = repairsOn({ kind: 'node', node: name });
  const isMain = ({ command = '' }: Action) =>
    MAIN_FAULTS.test(command) && !repairs.some((repair) => repair.command === command);
  return applicable([
    ...repairs,
    ...first,
    ...(node ? nodeActions(node, model.network) : []).filter(isMain),
    { label: t`Inspect`, run: () => select({ kind: 'node', node: name }) },
  ]);
}
