/** The parts of a lesson's step, with the notes, tabs and folded boxes around them. */
import { Fragment, useMemo, useState, type MouseEvent, type ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import type { BoxKind, LabFile, LabPart } from '../../../labs/index.ts';
import { Tabs } from '../../kit/controls/Tabs.tsx';
import { useLanguage } from '../../kit/language.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { explainWords } from '../text/explain.ts';
import { moveStep } from '../steps/move-step.ts';
import { ProseHtml, withViewButtons } from '../text/Prose.tsx';
import { codeHtml, prosePieces, type Surroundings } from './lesson-html.ts';
import { useSurroundings } from './use-surroundings.ts';
import './lesson-text.css';

interface Box {
  readonly kind: BoxKind;
  readonly label: string;
  readonly inside: Item[];
}
/** HTML, the index of a part, a box, or adjacent tabs. */
type Item = string | number | Box | Box[];

/** Deeper boxes are drawn flat. */
const DEPTH_MAX = 8;

function itemsOf(parts: readonly LabPart[], surroundings: Surroundings, explain: Explain): Item[] {
  const pieces = parts.map((part) =>
    part.kind === 'prose' ? prosePieces(part.markdown, surroundings) : [],
  );
  const texts = pieces.flat().filter((piece) => piece.kind === 'html');
  const explained = [...explain(texts.map(({ html }) => withViewButtons(html)))];
  const open: Item[][] = [[]];
  for (const [at, own] of pieces.entries()) {
    for (const piece of own) {
      const items = open.at(-1)!;
      if (piece.kind === 'html') items.push(explained.shift()!);
      else if (piece.kind === 'close') open.length = Math.max(1, open.length - 1);
      else if (open.length > DEPTH_MAX) open.push(items);
      else {
        const box: Box = { kind: piece.box, label: piece.label, inside: [] };
        const last = items.at(-1);
        if (box.kind === 'tab' && Array.isArray(last)) last.push(box);
        else items.push(box.kind === 'tab' ? [box] : box);
        open.push(box.inside);
      }
    }
    const isProse = parts[at]!.kind === 'prose';
    if (!isProse || at === parts.length - 1) open.at(-1)!.push(at);
  }
  return open[0]!;
}

type Explain = (texts: readonly string[]) => readonly string[];
type Draw = (at: number) => ReactNode;

interface Props {
  readonly parts: readonly LabPart[];
  /** The indexes of the first part to show, and of the one after the last. */
  readonly from?: number | undefined;
  readonly to?: number;
  /** Draws a part that isn't prose, or what follows the last part. */
  readonly draw: Draw;
}

export function LessonParts({ parts, from = 0, to = parts.length, draw }: Props) {
  const surroundings = useSurroundings();
  const isExam = useLab((s) => s.lab.isExam);
  const language = useLanguage();
  const items = useMemo(
    () =>
      itemsOf(parts.slice(from, to), surroundings, (html) =>
        isExam ? html : explainWords(html, language),
      ),
    [parts, from, to, surroundings, isExam, language],
  );
  return (
    <div className="lesson-text" onClick={followLink}>
      <Items items={items} draw={(at) => draw(from + at)} />
    </div>
  );
}

export function LessonIntro() {
  const markdown = useLab((s) => s.lab.intro);
  const parts = useMemo(() => [{ kind: 'prose', markdown } as const], [markdown]);
  return <LessonParts parts={parts} draw={() => null} />;
}

function followLink(event: MouseEvent): void {
  const step = (event.target as Element).closest<HTMLElement>('a[data-step]')?.dataset['step'];
  if (step === undefined) return;
  event.preventDefault();
  moveStep(Number(step));
}

function Items({ items, draw }: { readonly items: readonly Item[]; readonly draw: Draw }) {
  return items.map((item, i) => {
    if (typeof item === 'string') return <ProseHtml key={i} html={item} />;
    if (typeof item === 'number') return <Fragment key={i}>{draw(item)}</Fragment>;
    if (Array.isArray(item)) return <TabGroup key={i} boxes={item} draw={draw} />;
    const inside = <Items items={item.inside} draw={draw} />;
    const label = item.label && <span dangerouslySetInnerHTML={{ __html: item.label }} />;
    return item.kind === 'details' ? (
      <details key={i} className="lesson-box">
        <summary>{label || t`Details`}</summary>
        {inside}
      </details>
    ) : (
      <div key={i} className="lesson-box" data-kind={item.kind} role="note">
        {label && <p className="lesson-box-label">{label}</p>}
        {inside}
      </div>
    );
  });
}

/** The first tab with a button is open, because the others are often for Windows. */
function TabGroup({ boxes, draw }: { readonly boxes: readonly Box[]; readonly draw: Draw }) {
  const first = boxes.findIndex(({ inside }) => inside.some((item) => typeof item === 'number'));
  const [chosen, choose] = useState(String(Math.max(0, first)));
  const tabs = boxes.map(({ label }, i) => ({
    id: String(i),
    label: <span dangerouslySetInnerHTML={{ __html: label || String(i + 1) }} />,
  }));
  return (
    <div className="lesson-tabs">
      <Tabs label={t`Variants`} tabs={tabs} selected={chosen} onSelect={choose} />
      <Items key={chosen} items={boxes[Number(chosen)]?.inside ?? []} draw={draw} />
    </div>
  );
}

export function FileText({ file: { text, path } }: { readonly file: LabFile }) {
  const surroundings = useSurroundings();
  const html = useMemo(() => codeHtml(text, path, surroundings), [text, path, surroundings]);
  return <span dangerouslySetInnerHTML={{ __html: html }} />;
}
