/** Focus in the picture: some objects stand out, and the rest are dimmed. It works on `data-object` attributes. */
import { useEffect } from 'react';
import './focus.css';

/** The requests of all mounted components. The latest one wins. */
const requests = new Set<ReadonlySet<string>>();

function markFocus(picture: Element): void {
  const wanted = [...requests].at(-1);
  const all = [...picture.querySelectorAll('[data-object]')];
  const focused = all.filter((one) => wanted?.has(one.getAttribute('data-object')!));
  for (const one of all) {
    const isRelated = focused.some((other) => one.contains(other) || other.contains(one));
    one.toggleAttribute('data-in-focus', focused.includes(one));
    // A view that draws none of the objects stays as it is.
    one.toggleAttribute('data-out-of-focus', focused.length > 0 && !isRelated);
  }
}

/** Objects are written as `KIND:NAME`. */
export function useFocus(objects: readonly string[] = []): void {
  const key = objects.join('\n');
  useEffect(() => {
    const picture = document.querySelector('.canvas-view');
    if (!picture || key === '') return undefined;
    const request = new Set(key.split('\n'));
    const observer = new MutationObserver(() => markFocus(picture));
    observer.observe(picture, { subtree: true, childList: true, attributeFilter: ['data-object'] });
    requests.add(request);
    markFocus(picture);
    return () => {
      observer.disconnect();
      requests.delete(request);
      markFocus(picture);
    };
  }, [key]);
}
