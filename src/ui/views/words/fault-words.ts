/** An active fault in a few words, with its place and its repair, for every view. */
import { faultLabel, type ActiveFault, type FaultPlace } from '../../../api/index.ts';
import { form, inContext, plural, t, translated } from '../../../i18n/index.ts';
import { containerName } from '../../../model/index.ts';

/** More nodes than this are counted instead of named. */
const MAX_NAMED = 3;

/** "200ms delay", "disk full". A mark has no room for the clauses that `chaos list` prints. */
export function faultText({ detail, place }: ActiveFault): string {
  if (detail.kind === 'cut')
    return place.kind === 'links' && place.isOneWay ? t`cut one way` : inContext('link')`cut`;
  if (detail.kind === 'docker-stopped') return t`daemon stopped`;
  if (detail.kind === 'disk-full') return t`disk full`;
  if (detail.kind === 'skew') {
    const time = detail.time.replace('-', '');
    return time === detail.time ? t`clock ${time} ahead` : t`clock ${time} behind`;
  }
  if (detail.kind === 'election-timeout') return t`election timeout ${detail.time}`;
  if (detail.kind === 'block') return t`${detail.traffic} blocked`;
  // untranslated: an abbreviation
  if (detail.kind === 'mtu') return `MTU ${detail.bytes}`;
  return translated(faultLabel({ detail }));
}

const listOf = (nodes: readonly string[]) =>
  nodes.length > MAX_NAMED
    ? plural(nodes.length, form`${nodes.length} node`, form`${nodes.length} nodes`)
    : nodes.join(', ');

/** Empty if the fault's own words name the place. */
function placeText(place: FaultPlace): string {
  switch (place.kind) {
    case 'cluster':
    case 'registry':
      return '';
    case 'node':
      return place.node;
    case 'all-links':
      return t`all links`;
    case 'node-links':
      return t`links of ${listOf(place.nodes)}`;
    case 'links':
      return `${listOf(place.from)} ${place.isOneWay ? '→' : '–'} ${listOf(place.to)}`;
    case 'placeholders':
      return place.name || t`placeholders`;
    case 'service':
    case 'task':
      return place.name;
    case 'container':
      return containerName(place.name);
  }
}

/** "node1 – node3: cut" */
export function placedFaultText(fault: ActiveFault): string {
  const place = placeText(fault.place);
  return place ? `${place}: ${faultText(fault)}` : faultText(fault);
}

/** The label of the action that ends a fault. */
export function repairText(fault: ActiveFault): string {
  const { kind } = fault.detail;
  if (kind === 'off') return t`Power on`;
  if (kind === 'frozen') return t`Unfreeze`;
  if (kind === 'hang') return inContext('a hung container')`Resume`;
  if (kind === 'cut') return t`Reconnect`;
  return t`Fix: ${faultText(fault)}`;
}
