/**
 * Keyboard shortcuts for talks. A presenter's remote sends PageDown and PageUp, wherever the focus is.
 * Untranslated: key names.
 */
import type { Deck } from './deck.ts';
import { pageUrl } from '../../kit/address.ts';

const SIZES = ['0.8', '1', '1.25', '1.5'];

type Action = (deck: Deck) => void;

const next: Action = (deck) => deck.turn(1);
const back: Action = (deck) => deck.turn(-1);
const root = document.documentElement;

const KEYS: ReadonlyMap<string, Action> = new Map<string, Action>([
  ['PageDown', next],
  ['ArrowRight', next],
  [' ', next],
  ['PageUp', back],
  ['ArrowLeft', back],
  ['Home', (deck) => deck.goTo('first')],
  ['End', (deck) => deck.goTo('last')],
  [
    'f',
    () => void (document.fullscreenElement ? document.exitFullscreen() : root.requestFullscreen()),
  ],
  ['t', () => (root.dataset['theme'] = root.dataset['theme'] === 'dark' ? 'light' : 'dark')],
  ['b', () => root.toggleAttribute('data-blank')],
  ['.', () => root.toggleAttribute('data-blank')],
  ['+', () => resize(1)],
  ['-', () => resize(-1)],
  ['p', stopTime],
  ['r', (deck) => deck.restartSlide()],
  ['o', () => location.assign(pageUrl())],
  ['?', () => root.toggleAttribute('data-help')],
]);

export function listenToKeys(deck: Deck): void {
  addEventListener('keydown', (event: KeyboardEvent) => {
    const action = KEYS.get(event.key.length === 1 ? event.key.toLowerCase() : event.key);
    if (!action || event.ctrlKey || event.metaKey || event.altKey) return;
    // Sliders and menus need the arrow keys, and a figure's buttons need Space.
    const own = event.key === ' ' ? '.figure, select' : 'input, select';
    const isTaken = event.target instanceof Element && event.target.closest(own);
    if (isTaken && !event.key.startsWith('Page')) return;
    event.preventDefault();
    action(deck);
  });
  for (const cluster of deck.elements)
    cluster.addEventListener('turn', ({ detail }) => {
      // The other keys work only outside the cluster.
      cluster.blur();
      window.focus();
      deck.turn(detail.by);
    });
}

function resize(by: 1 | -1): void {
  const at = SIZES.indexOf(root.style.getPropertyValue('--type') || '1') + by;
  root.style.setProperty('--type', SIZES[Math.min(Math.max(at, 0), SIZES.length - 1)]!);
}

function stopTime({ clusters }: Deck): void {
  for (const cluster of clusters.filter((each) => !each.hasAttribute('puzzle')))
    void cluster.state().then(({ isPaused }) => (isPaused ? cluster.resume() : cluster.pause()));
}
