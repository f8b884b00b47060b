/** The app map in words: its labels, the sentence about what is wrong, and its description for screen readers. */
import { form, formatList, formatNumber, plural, t } from '../../../i18n/index.ts';
import type { AppBox, AppEdge, AppMap, AppRow, Trouble } from '../../../model/app-map/index.ts';
import { secondsText } from '../load/load-words.ts';
import { faultText } from '../words/fault-words.ts';
import { stateWord } from '../words/terms.ts';
import { badgeText } from '../words/timer-words.ts';

export function titleOf({ kind, name }: AppBox): string {
  if (kind === 'clients') return t`Clients`;
  const count = Number(name);
  if (kind === 'hidden') return plural(count, form`${count} more box`, form`${count} more boxes`);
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

function failureText({ reason }: Trouble, name: string): string {
  if (reason === 'unresolved') return t`The name ${name} doesn't resolve.`;
  if (reason === 'unreachable') return t`${name} is unreachable.`;
  if (reason === 'refused') return t`${name} refuses connections.`;
  if (reason === 'reset') return t`${name} closes connections without an answer.`;
  if (reason === 'timeout') return t`${name} doesn't answer some calls in time.`;
  return t`${name} answers with errors.`;
}

function causeText(map: AppMap, trouble: Trouble): string {
  const { kind, box, link, reason, isSilent, chain } = trouble;
  if (link) {
    const [a, b] = [link.from, link.to].sort();
    return t`The link between ${a!} and ${b!} delays or loses packets.`;
  }
  if (kind === 'network') return t`Calls are held up on the network.`;
  if (!box) return t`Requests are slow, but no single service takes much of their time.`;
  const name = nameIn(map, box);
  if (kind === 'failed') return failureText(trouble, name);
  if (kind === 'queue') return t`${name} is overloaded.`;
  if (kind === 'delay')
    return chain.length > 0
      ? t`${name} is slow to answer, because its packets are delayed.`
      : t`The packets of ${name} are delayed.`;
  if (isSilent) return t`${name} doesn't answer.`;
  return reason === 'timeout' ? failureText(trouble, name) : t`${name} is slow to answer.`;
}

/** "db doesn't answer. api waits for db and web waits for api." Empty while all is well. */
export function troubleText(map: AppMap): string {
  const [trouble] = map.troubles;
  if (!trouble) return '';
  const clauses = trouble.chain.toReversed().flatMap((call) => {
    const from = nameIn(map, call.from);
    const to = nameIn(map, call.to);
    if (map.boxes.find(({ id }) => id === call.from)!.rows.length === 0) return [];
    if (call.isWait) return t`${from} waits for ${to}`;
    return call.to === trouble.box
      ? t`${from}'s calls to it fail`
      : t`${from} gets errors from ${to}`;
  });
  const list = formatList(clauses);
  return [causeText(map, trouble), list && t`${list}.`].filter(Boolean).join(' ');
}

export const describe = (map: AppMap): string =>
  [
    ...map.boxes.flatMap(({ rows }) => rows.map(rowText)),
    ...map.edges.map((edge) => edgeText(map, edge)),
    troubleText(map),
  ]
    .filter(Boolean)
    .join('. ');
