/**
 * Links between the guide and the picture. Objects that the step highlights get `data-highlighted`. Inline code
 * that names a drawn object gets `data-linked`, and pointing at that code gives the object `data-pointed`. This
 * works on the DOM, so that a view only has to put `data-object` on what it draws.
 */
import { useEffect, type RefObject } from 'react';
import { currentModel } from '../../state/cluster-store.ts';
import { useScreen } from '../../state/screen-store.ts';
import { aliasesOf, spellingsOf } from './object-names.ts';
import { scrollWithin } from '../steps/scroll-within.ts';
import './spotlight.css';

const CODE = '.prose :not(pre) > code';
/** A busy picture changes many times a second. */
const THROTTLE_MS = 100;
/** A host scene that doesn't fit. Unlike a list, it is laid out again whenever an object appears. */
const SCROLLING = '.host[data-scrolls]';
const POINTER_EVENTS = ['pointerover', 'pointerleave', 'focusin', 'focusout'];

export function useSpotlight(body: RefObject<HTMLElement | null>): void {
  const highlight = useScreen((s) => s.highlight);
  useEffect(() => {
    const text = body.current!;
    const picture = document.querySelector('.canvas-view');
    if (!picture) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const update = () => {
      clearTimeout(timer);
      timer = undefined;
      const code = text.querySelector(`${CODE}:hover`) ?? text.querySelector(`${CODE}:focus`);
      linkCode(text, markObjects(picture, highlight, code?.textContent));
    };
    const updateSoon = () => void (timer ??= setTimeout(update, THROTTLE_MS));
    const observer = new MutationObserver(updateSoon);
    for (const root of [text, picture])
      observer.observe(root, {
        subtree: true,
        childList: true,
        attributeFilter: ['data-object', 'data-scrolls'],
      });
    const settle = ({ target }: Event) => (target as Element).closest(SCROLLING) && updateSoon();
    picture.addEventListener('transitionend', settle);
    for (const type of POINTER_EVENTS) text.addEventListener(type, updateSoon);
    update();
    return () => {
      clearTimeout(timer);
      observer.disconnect();
      picture.removeEventListener('transitionend', settle);
      for (const type of POINTER_EVENTS) text.removeEventListener(type, updateSoon);
      markObjects(picture, [], undefined);
    };
  }, [body, highlight]);
}

/** Marks the highlighted objects and those that `pointed` names. Returns the names of all drawn objects. */
function markObjects(picture: Element, highlight: readonly string[], pointed: string | undefined) {
  const images = currentModel().detailed.flatMap(({ engine }) => engine?.images ?? []);
  const names = new Set<string>();
  for (const element of picture.querySelectorAll<HTMLElement>('[data-object]')) {
    const { dataset } = element;
    const aliases = aliasesOf(dataset['object']!, images);
    const spellings = aliases.flatMap(spellingsOf);
    for (const name of spellings) names.add(name);
    const highlighted = highlight.filter((object) => aliases.includes(object)).join(' ');
    const isPointed = pointed !== undefined && spellings.includes(pointed);
    const isNew = mark(element, 'data-highlighted', highlighted !== '' && highlighted);
    const hasMoved = mark(element, 'data-highlighted-at', highlighted !== '' && placeOf(element));
    if (mark(element, 'data-pointed', isPointed && '') || isNew || hasMoved)
      scrollWithin(element, picture);
  }
  return names;
}

/** Changes when a new layout may have pushed an object out of view, but not when the learner scrolls. */
function placeOf(element: Element): string | false {
  const box = element.closest(SCROLLING);
  if (!box) return false;
  let top = 0;
  for (let at: Element | null = element; at instanceof HTMLElement; at = at.offsetParent)
    top += at.offsetTop;
  return `${top} ${box.clientHeight}`;
}

function linkCode(text: Element, names: ReadonlySet<string>): void {
  for (const code of text.querySelectorAll(CODE)) {
    const isLinked = names.has(code.textContent);
    mark(code, 'data-linked', isLinked && '');
    // Code in a choice is no tab stop, and focused code must not lose the focus.
    const takesFocus = (isLinked && !code.closest('label')) || code === document.activeElement;
    mark(code, 'tabindex', takesFocus && '0');
  }
}

/** Sets an attribute, or removes it if `value` is false. Returns true if that gave it a new value. */
function mark(element: Element, name: string, value: string | false): boolean {
  if (value === false) element.removeAttribute(name);
  if (value === false || element.getAttribute(name) === value) return false;
  element.setAttribute(name, value);
  return true;
}
