/** A slide's diagram, drawn as boxes and arrows that grow with the slide's text. */
import './diagram.css';
import type { Diagram } from './read-diagram.ts';

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** Items with the same text share a hue, in the order of `items`. */
export function drawDiagram({ rows, caption }: Diagram, items: readonly string[]): HTMLElement {
  const figure = element('figure');
  if (caption !== '') figure.append(element('figcaption', caption));
  for (const row of rows) {
    const parts = row.flatMap((box) => [
      ...(box.arrow === undefined ? [] : [drawArrow(box.arrow)]),
      drawBox(box, items),
    ]);
    figure.append(element('div', ...parts));
  }
  return figure;
}

function drawArrow(label: string): HTMLElement {
  const arrow = element('span', element('i', '→ '), label);
  arrow.className = 'diagram-arrow';
  return arrow;
}

function drawBox({ name, note, holds }: Diagram['rows'][number][number], items: readonly string[]) {
  const box = element('div', element('b', name));
  box.className = 'diagram-box';
  box.dataset['note'] = note;
  if (note !== '') box.append(element('small', note));
  const chips = holds.map((held) => {
    const chip = element('li', held);
    chip.style.setProperty('--hue', `var(--service-${items.indexOf(held) % 8})`);
    return chip;
  });
  if (chips.length > 0) box.append(element('ul', ...chips));
  return box;
}
