/** A talk's slide deck. Its position is a slide, and a number of that slide's moments. */
import { inContext, language, onLanguageChange, t } from '../../../i18n/index.ts';
import { htmlWithTables } from '../../../labs/markdown.ts';
import type { DrydockCluster } from '../embed-api.ts';
import { figureHtml } from '../figure/figure-html.ts';
import { enliven } from '../figure/live-figure.ts';
import { figureTexts, showTexts } from '../figure/texts.ts';
import '../figure/figure.css';
import type { ClusterElement, Problem } from '../protocol.ts';
import { drawDiagram } from './draw-diagram.ts';
import { isCluster, type Piece, type StageCluster, type Talk } from './read-talk.ts';
import { mistakeOf, SlideScript, type Caption, type Step } from './slide-script.ts';
import { ProblemList } from './talk-problems.ts';

interface Slide {
  readonly place: HTMLElement;
  readonly caption: HTMLElement;
  readonly script: SlideScript;
}

let figureCount = 0;

export class Deck {
  readonly place = document.createElement('main');
  readonly problems: ProblemList;
  private readonly slides: readonly Slide[];
  private readonly count = document.createElement('footer');
  private at = 0;

  constructor(talk: Talk) {
    this.place.className = 'deck';
    this.problems = new ProblemList(talk.problems);
    this.slides = talk.slides.map((pieces) =>
      slideOf(pieces, talk.format, () => this.tell(), this.problems),
    );
    this.place.append(...this.slides.map(({ place }) => place), this.count, this.problems.place);
    enliven(this.place, { site: './', texts: () => figureTexts(t) });
    this.showLanguage();
    onLanguageChange(() => this.showLanguage());
  }

  /** Back enters a slide at its end, so that it retraces next. */
  turn(by: 1 | -1): void {
    const { playhead, steps } = this.slide.script;
    const moment = playhead.wanted + by;
    if (moment >= 0 && moment <= steps.length) this.show(this.at, moment);
    else if (this.slides[this.at + by]) this.show(this.at + by, by > 0 ? 0 : Infinity, true);
    else this.show(this.at, playhead.wanted);
  }

  /** `#3.2`: the third slide, after two of its moments. */
  goToAddress(): void {
    const [, slide = '1', done = '0'] = /^#(\d+)(?:\.(\d+))?$/.exec(location.hash) ?? [];
    this.show(Math.min(Math.max(Number(slide), 1), this.slides.length) - 1, Number(done), true);
  }

  goTo(end: 'first' | 'last'): void {
    this.show(end === 'first' ? 0 : this.slides.length - 1, 0);
  }

  restartSlide(): void {
    this.slide.script.restart();
    this.tell();
  }

  /** Resolves when every slide has caught up with the keys. */
  async settled(): Promise<void> {
    for (const { script } of this.slides) await script.playhead.settled();
  }

  /** All clusters of the slide that is shown. */
  get clusters(): readonly DrydockCluster[] {
    return this.slide.script.clusters;
  }

  get elements(): readonly DrydockCluster[] {
    return this.slides.flatMap(({ script }) => script.clusters);
  }

  private showLanguage(): void {
    this.place.dataset['keys'] = keysText();
    showTexts(this.place, figureTexts(t));
    for (const cluster of this.elements) cluster.lang = language();
  }

  private get slide(): Slide {
    return this.slides[this.at]!;
  }

  private show(at: number, moment: number, isJump = false): void {
    if (at !== this.at) {
      void this.slide.script.playhead.halt();
      this.problems.place.open = false;
    }
    this.at = at;
    for (const [i, { place, script }] of this.slides.entries()) {
      const role = i === at ? 'here' : i === at + 1 ? 'next' : 'away';
      place.dataset['place'] = role;
      place.inert = i !== at;
      const tellAll = (call: 'pause' | 'resume') => {
        for (const each of script.clusters) void each[call]().catch(() => undefined);
      };
      if (role === 'away') script.cancelStarts();
      if (role === 'here') tellAll('resume');
      // Start the next slide's clusters early, paused. One that was just left must first stop its moment.
      if (role === 'next')
        void script.playhead.settled().then(() => this.at === at && tellAll('pause'));
    }
    this.slide.script.goTo(moment, isJump);
    this.tell();
  }

  private tell(): void {
    const { slide, at, slides } = this;
    const { caption, playhead } = slide.script;
    const text = captionText(caption);
    // A screen reader would read the same text again.
    if (slide.caption.textContent !== text) slide.caption.textContent = text;
    slide.caption.dataset['state'] = caption.state;
    this.count.textContent = `${at + 1} / ${slides.length}`;
    const hash = `#${at + 1}${playhead.wanted > 0 ? `.${playhead.wanted}` : ''}`;
    if (location.hash !== hash) history.replaceState(null, '', hash);
  }
}

function captionText(caption: Caption): string {
  if (caption.state !== 'failed') return caption.state === 'waiting' ? '…' : caption.text;
  return t`Not as scripted, in line ${caption.line}: ${caption.text}`;
}

function slideOf(
  pieces: readonly Piece[],
  format: number,
  changed: () => void,
  problems: ProblemList,
): Slide {
  const place = document.createElement('section');
  const caption = document.createElement('p');
  caption.className = 'caption';
  caption.setAttribute('aria-live', 'polite');
  const clusters: ClusterElement[] = [];
  const steps: Step[] = [];
  const boxes = pieces.flatMap((piece) =>
    typeof piece === 'string' || isCluster(piece) ? [] : piece.rows.flat(),
  );
  const items = [...new Set(boxes.flatMap(({ holds }) => holds))];
  for (const piece of pieces) {
    if (typeof piece === 'string') {
      // Raw HTML in it stays text.
      place.insertAdjacentHTML('beforeend', htmlWithTables(piece));
    } else if (!isCluster(piece)) {
      if (place.lastElementChild?.className !== 'diagrams')
        place.append(Object.assign(document.createElement('div'), { className: 'diagrams' }));
      place.lastElementChild!.append(drawDiagram(piece, items));
    } else if (piece.block) {
      const id = `figure-${++figureCount}`;
      place.insertAdjacentHTML('beforeend', figureHtml(piece.block.figure, { id }));
    } else {
      const cluster = elementOf(piece);
      cluster.setAttribute('talk-format', String(format));
      cluster.addEventListener('problem', ({ detail }: { detail: Problem }) =>
        problems.add({ ...mistakeOf(detail.text, piece.line), isError: !detail.isNote }),
      );
      clusters.push(cluster);
      steps.push(...piece.moments.map((moment) => ({ ...moment, cluster, format })));
      place.append(cluster);
    }
  }
  // A link such as `?lab=NAME` means Drydock's main page. It opens in a new tab, so that the talk keeps its place.
  for (const link of place.querySelectorAll('a[href^="?"]:not([href*="talk="])')) {
    link.setAttribute('href', `./${link.getAttribute('href')}`);
    link.setAttribute('target', '_blank');
  }
  place.dataset['live'] = String(clusters.length > 0);
  if (steps.length > 0) place.append(caption);
  const script = new SlideScript(clusters, steps, changed, (mistake) => problems.add(mistake));
  return { place, caption, script };
}

/** The default zoom grows with the window, as the slide's text does. Views with more to show get less of it. */
function zoomOf({ puzzle, view = '' }: StageCluster['attributes']): string {
  const isDense = /layers|processes|containers|beyond|services|request|compose| /.test(view);
  const least = puzzle ? 1 : 1.4;
  const at1080 = puzzle ? 1.5 : isDense ? 1.6 : /^(terminal)?$/.test(view) ? 2.3 : 1.9;
  return Math.max(least, at1080 * Math.min(innerWidth / 1920, innerHeight / 1080)).toFixed(2);
}

function elementOf({ attributes }: StageCluster): ClusterElement {
  const element = document.createElement('drydock-cluster') as ClusterElement;
  const all = { turns: 'yes', height: '100%', zoom: zoomOf(attributes), ...attributes };
  for (const [name, value] of Object.entries(all)) element.setAttribute(name, value);
  if (!('zoom' in attributes))
    addEventListener('resize', () => element.setAttribute('zoom', zoomOf(attributes)));
  return element;
}

function keysText(): string {
  const keys = {
    [t`PageDown, →, Space`]: inContext('slide')`next`,
    [t`PageUp, ←`]: inContext('slide')`back`,
    F: t`full screen`,
    T: t`dark or light`,
    B: inContext('hide the slide')`blank`,
    '+ −': t`text size`,
    P: inContext('verb')`pause`,
    R: t`restart the slide`,
    O: t`open another file`,
    '?': t`keyboard shortcuts`,
  };
  return Object.entries(keys)
    .map((line) => line.join('  '))
    .join('\n');
}
