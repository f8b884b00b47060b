/** A figure as static HTML, which `live-figure.ts` brings to life. Untranslated: markup. */
import { escapeHtml } from '../../../labs/markdown.ts';
import {
  commandsOf,
  DEFAULT_HEIGHT,
  initialPositions,
  powerLine,
  type Control,
  type Figure,
} from './figure.ts';
import { STILL_WIDTHS, stillName } from './stills.ts';
import { ENGLISH, type FigureTexts } from './texts.ts';

export interface FigureLook {
  /** Unique in the page. */
  readonly id: string;
  readonly translate?: (text: string) => string;
  /** The URL prefix of the screenshots that are shown until the figure is live. */
  readonly stills?: string | undefined;
}

export const textHtml = (key: keyof FigureTexts) =>
  `<span data-text="${key}">${ENGLISH[key]}</span>`;

export function figureHtml(figure: Figure, { id, translate = String, stills }: FigureLook): string {
  const html = (text: string) => escapeHtml(translate(text));
  const { caption = '', title = caption } = figure.attributes;
  const controls = figure.controls.map((control, i) => controlHtml(control, `${id}-${i}`, html));
  const commands = figure.controls.map((_, i) => commandsOf(figure, i, initialPositions(figure)));
  const [node] = figure.switchable;
  if (node) commands.push([`chaos ${powerLine(node, true)}`]);
  const lines = commands.map(
    (own, i) => `<code translate="no" data-shown="${i === 0}">${escapeHtml(own.join('\n'))}</code>`,
  );
  const height = Number(figure.attributes['height'] ?? DEFAULT_HEIGHT);
  const data = escapeHtml(JSON.stringify(figure));
  // An attribute sets the height, because a strict Content-Security-Policy blocks inline styles.
  return `<figure class="figure" id="${escapeHtml(id)}" data-figure="${data}">
<div class="figure-box" data-controls="${controls.length}">
<div class="figure-picture" data-title="${html(title)}"><svg width="1" height="${height}" aria-hidden="true"></svg>
${stills ? stillsHtml(stills, html(title), height) : `<p>${html(title)}</p>`}</div>
<div class="figure-controls">${controls.join('')}
<div class="figure-exits"><button type="button" class="figure-reset">${textHtml('reset')}</button>
<button type="button" class="figure-take">${textHtml('takeOver')} <span aria-hidden="true">↗</span></button></div></div>
<div class="figure-commands"><div>${lines.join('')}</div><output></output></div>
</div>
<div class="figure-error"><samp role="status"></samp></div>
${caption && `<figcaption>${html(caption)}</figcaption>`}
</figure>`;
}

function stillsHtml(start: string, alt: string, height: number): string {
  const picture = (theme: string) => `<picture data-for="${theme}">
<source media="(width < 732px)" srcset="${start}${stillName(theme, 'narrow')}">
<img src="${start}${stillName(theme, 'wide')}" alt="${alt}" width="${STILL_WIDTHS.wide}" height="${height}" loading="lazy">
</picture>`;
  return picture('light') + picture('dark');
}

function controlHtml(control: Control, id: string, html: (text: string) => string): string {
  const { kind, options, initial } = control;
  const label = html(control.label);
  const name = escapeHtml(id);
  if (kind === 'button') return `<button type="button" class="figure-control">${label}</button>`;
  if (kind === 'slider') {
    const { label: value } = options[initial]!;
    return `<label class="figure-control figure-slider"><span>${label}</span>
<input type="range" min="0" max="${options.length - 1}" value="${initial}" aria-valuetext="${value}" autocomplete="off">
<b aria-hidden="true">${value}</b></label>`;
  }
  const radios = options.map(
    (option, i) =>
      `<label><input type="radio" name="${name}" value="${i}" autocomplete="off"${i === initial ? ' checked' : ''}><span>${html(option.label)}</span></label>`,
  );
  return `<div class="figure-control figure-choice" role="radiogroup" aria-labelledby="${name}"><span id="${name}">${label}</span><div>${radios.join('')}</div></div>`;
}
