/** The app map in words: its labels, the sentence about what is wrong, and its description for screen readers. */
import { form, formatList, formatNumber, plural, t } from '../../../i18n/index.ts';
import {
  isWait,
  type AppBox,
  type AppEdge,
  type AppMap,
  type AppRow,
} from '../../../model/app-map/index.ts';
import { secondsText } from '../load/load-words.ts';
import { faultText } from '../words/fault-words.ts';
import { stateWord } from '../words/terms.ts';
import { badgeText } from '../words/timer-words.ts';

export function titleOf({ kind, name }: AppBox): string {
  if (kind === 'clients') return t`Clients`;
  return kind === 'removed' ? t`Removed containers` : name;
}

/** Empty for a row that just runs. */
export function conditionOf({ state, fault }: AppRow): string {
  if (state !== 'running') return stateWord(state);
  return fault ? faultText(fault) : '';
}

export function rowText(row: AppRow): string {
  const { name, node } = row;
  const condition = conditionOf(row) || stateWord('running');
  return node ? t`${name} on ${node}: ${condition}` : `${name}: ${condition}`;
}

function outcomeText({ state, answerUs, isIdle }: AppEdge): string {
  if (state === 'silent') return t`no answer`;
  if (state === 'failing') return isIdle ? t`last call failed` : t`failing`;
  return answerUs === undefined ? '' : secondsText(answerUs);
}

const rateOf = ({ rate }: AppEdge) =>
  formatNumber(rate >= 1 ? Math.round(rate) : Number(rate.toFixed(1)));

/** "8/s · 1 ms" */
export const edgeLabel = (edge: AppEdge): string =>
  [edge.rate > 0 && t`${rateOf(edge)}/s`, outcomeText(edge)].filter(Boolean).join(' · ');

const nameIn = ({ boxes }: AppMap, id: string) => titleOf(boxes.find((box) => box.id === id)!);

/** "api calls db: 8 per second, no answer, 48 waiting" */
export function edgeText(map: AppMap, edge: AppEdge): string {
  const { id, waiting } = edge;
  const from = nameIn(map, edge.from);
  const to = nameIn(map, edge.to);
  const figures = [
    edge.rate > 0 && t`${rateOf(edge)} per second`,
    outcomeText(edge),
    waiting > 0 && plural(waiting, form`${waiting} call waits`, form`${waiting} calls wait`),
    ...map.marks.failures.filter(({ place }) => place.key === id).map(badgeText),
  ].filter(Boolean);
  return [t`Calls from ${from} to ${to}`, figures.join(', ')].filter(Boolean).join(': ');
}

function endText({ state, reason }: AppEdge, name: string): string {
  if (state === 'silent') return t`${name} doesn't answer.`;
  if (reason === 'unresolved') return t`The name ${name} doesn't resolve.`;
  if (reason === 'unreachable') return t`${name} is unreachable.`;
  if (reason === 'refused') return t`${name} refuses connections.`;
  if (reason === 'reset') return t`${name} closes connections without an answer.`;
  if (reason === 'timeout') return t`${name} doesn't answer some calls in time.`;
  return reason ? t`${name} answers with errors.` : t`${name} is slow to answer.`;
}

/** "db doesn't answer. api waits for db and web waits for api." Empty while all is well. */
export function troubleText(map: AppMap): string {
  const [chain] = map.troubles;
  if (!chain) return '';
  const end = chain.at(-1)!;
  const clauses = chain.toReversed().flatMap((edge) => {
    const from = nameIn(map, edge.from);
    const to = nameIn(map, edge.to);
    if (map.boxes.find(({ id }) => id === edge.from)!.rows.length === 0) return [];
    if (isWait(edge)) return t`${from} waits for ${to}`;
    return edge === end ? t`${from}'s calls to it fail` : t`${from} gets errors from ${to}`;
  });
  const list = formatList(clauses);
  return [endText(end, nameIn(map, end.to)), list && t`${list}.`].filter(Boolean).join(' ');
}

export const describe = (map: AppMap): string =>
  [
    ...map.boxes.flatMap(({ rows }) => rows.map(rowText)),
    ...map.edges.map((edge) => edgeText(map, edge)),
    troubleText(map),
  ]
    .filter(Boolean)
    .join('. ');
