/** The host's header: its name, its project, and whatever the objects have no room to say themselves. */
import { whyWidth } from '../why/why-width.ts';
import { countOf } from '../words/terms.ts';
import type { ActiveFault } from '../../../api/index.ts';
import { formatList, t } from '../../../i18n/index.ts';
import type { NodeFacts } from '../../../model/index.ts';
import { hasFailed, hasProblem, isRemoved } from '../../../model/host/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { codeWidth, fitText, textWidth } from '../../kit/measure-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { markWidth } from '../faults/mark-size.ts';
import { useFaults } from '../faults/use-faults.ts';
import { faultText, placedFaultText } from '../words/fault-words.ts';
import { factsOf } from '../words/node-words.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { effectText, requestText } from './host-words.ts';
import type { Layout } from './layout.ts';
import { GroupTitle, styleOf, type Context } from './Objects.tsx';
import { LINE, isSmall, titleSize } from './sizes.ts';
import { subjectOf, toneOf } from './Surroundings.tsx';

const FaultMark = lazyPart(() => import('../faults/FaultMark.tsx').then((m) => m.FaultMark));

const GAP = 10;

function noteOf({ model, detail, boxes, requests: [request] }: Layout) {
  // A refusal is drawn in full, and a sender that failed has its own button.
  const isDrawn =
    boxes.has('client') ||
    (request?.refusal && model.containers.some((c) => c.key === request.from && hasProblem(c)));
  if (request && !isDrawn)
    return { tone: toneOf(request), text: requestText(request), hasWhy: hasFailed(request) };
  const { undrawn } = model;
  if (undrawn)
    return {
      tone: 'changed',
      text: `${undrawn.image}: ${effectText(undrawn.effect)}`,
      hasWhy: false,
    };
  const hasBadge = (key: string) => !isSmall(detail) && model.subjects.includes(key);
  const changed = model.containers
    .flatMap((card) => card.pile ?? card)
    .filter((c) => c.effect && !isRemoved(c));
  if (changed.length === 0 || changed.some(({ key }) => hasBadge(key))) return undefined;
  const effect = effectText(changed.at(-1)!.effect);
  const names = changed.filter((c) => effectText(c.effect) === effect).map(({ label }) => label);
  const text = `${names.length > 2 ? countOf(names.length, 'container') : formatList(names)}: ${effect}`;
  return { tone: 'changed', text, hasWhy: false };
}

/** The faults that concern a host, but none of its containers in particular. */
function concerns({ place }: ActiveFault, node: string): boolean {
  if (place.kind === 'node') return place.node === node;
  if (place.kind === 'node-links') return place.nodes.includes(node);
  if (place.kind === 'links') return [...place.from, ...place.to].includes(node);
  return place.kind !== 'service' && place.kind !== 'task' && place.kind !== 'container';
}

function partsOf(
  layout: Layout,
  { name, address }: NodeFacts,
  facts: string,
  faults: readonly ActiveFault[],
) {
  const { model, counts } = layout;
  const box = layout.boxes.get('header')!;
  const isTwoLines = box.height > LINE;
  const own = noteOf(layout);
  let room = box.width - textWidth(name, 18);
  const [first] = model.groups;
  // In a narrow host, the network's label names the project too.
  const isCrowded =
    layout.isStacked &&
    first &&
    ((own && own.tone !== 'changed') || titleSize(first).width + GAP > room);
  const group = layout.isTitled && !isCrowded ? first : undefined;
  if (group) room -= titleSize(group).width + GAP;
  /** Parts take their room in the order of their importance. */
  const take = (text: string, measure = textWidth) => {
    if (text === '' || measure(text) + GAP > room) return '';
    room -= measure(text) + GAP;
    return text;
  };
  const words = faults.map((fault) =>
    (fault.place.kind === 'node' ? faultText : placedFaultText)(fault),
  );
  const hasWords = words.reduce((sum, text) => sum + markWidth(text) + GAP, 0) <= room / 2;
  const marks = faults.map((fault, i) => ({ fault, text: hasWords ? words[i] : undefined }));
  for (const { text } of marks) room -= markWidth(text) + GAP;
  const count = () => take(counts.join(' · ')) || take(counts[0] ?? '');
  const early = own?.hasWhy || (own && layout.isStacked) ? '' : count();
  const button = own?.hasWhy ? whyWidth() + 4 : 0;
  const fitted = own && fitText(own.text, (isTwoLines ? box.width : room - GAP) - button);
  // The timeline says what changed too, so half of that sentence is of no use.
  const note = own?.tone === 'changed' && fitted !== own.text ? '' : fitted;
  if (note && !isTwoLines) room -= textWidth(note) + button + GAP;
  const counted = early || count();
  const hasArrows =
    layout.hasArrows && model.containers.some((c) => c.needs.length > 0 && !isRemoved(c));
  const legend = hasArrows && take(`→ ${t`depends on`}`);
  const about =
    take(facts) || (room > 160 && !layout.isStacked && take(fitText(facts, room - GAP)));
  const hasAddress = take(address, codeWidth);
  return { box, isTwoLines, group, counted, own, note, legend, about, hasAddress, marks };
}

export function Header({ context, node }: { readonly context: Context; readonly node: NodeFacts }) {
  const { name, address } = node;
  const { layout, isPlain } = context;
  const facts = useCluster((s) => factsOf(s, name));
  const faults = useFaults().filter((fault) => concerns(fault, name));
  const { box, isTwoLines, group, counted, own, note, legend, about, hasAddress, marks } = partsOf(
    layout,
    node,
    facts,
    faults,
  );
  return (
    <header className="host-header" style={styleOf(box)} data-lines={isTwoLines ? 2 : 1}>
      <strong translate="no" title={facts}>
        {name}
      </strong>
      {marks.map(({ fault, text }) => (
        <FaultMark key={fault.mend} faults={[fault]} text={text} />
      ))}
      {group && <GroupTitle context={context} group={group} />}
      {about && !isPlain && <span title={facts}>{about}</span>}
      {hasAddress && !isPlain && <code>{address}</code>}
      {counted && <span title={layout.counts.join(' · ')}>{counted}</span>}
      {legend && <span>{legend}</span>}
      {own && (
        <p className="host-note" data-tone={own.tone} title={own.text}>
          {note}
          {own.hasWhy && <WhyButton subject={subjectOf(layout.requests[0]!, name)} />}
        </p>
      )}
    </header>
  );
}
