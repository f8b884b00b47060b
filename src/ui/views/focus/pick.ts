/** Picking an object in the picture. It works on `data-object` attributes, so it works in every view. */
import './pick.css';

export type PickMark = 'open' | 'picked' | 'right' | 'wrong';

const PICTURE = '.canvas-view';
/** These do something else than select the object around them. */
// untranslated: a selector
const CONTROLS = 'a, select, .host-actions, .why-button, .switch-on, .host-port, .port-badge';

/** The marks of all mounted questions. The latest ones win. */
const requests = new Set<ReadonlyMap<string, PickMark>>();

function update(): void {
  const marks = [...requests].at(-1);
  for (const element of document.querySelectorAll(`${PICTURE} [data-object]`)) {
    const mark = marks?.get(element.getAttribute('data-object')!);
    if (mark) element.setAttribute('data-pick', mark);
    else element.removeAttribute('data-pick');
  }
  for (const picture of document.querySelectorAll(PICTURE))
    picture.toggleAttribute('data-picking', picture.querySelector('[data-pick="open"]') !== null);
}

/** Marks objects, by `KIND:NAME`, until the returned function is called. */
export function markPicture(marks: ReadonlyMap<string, PickMark>): () => void {
  const observer = new MutationObserver(update);
  for (const picture of document.querySelectorAll(PICTURE))
    observer.observe(picture, { subtree: true, childList: true, attributeFilter: ['data-object'] });
  requests.add(marks);
  update();
  return () => {
    observer.disconnect();
    requests.delete(marks);
    update();
  };
}

/** Makes a click, or Enter on an object's button, pick the nearest marked object instead of inspecting it. */
export function onPick(pick: (object: string) => void): () => void {
  const listener = (event: Event) => {
    const target = event.target as Element;
    const object = target.closest('[data-pick]')?.getAttribute('data-object');
    if (!object || target.closest(CONTROLS)) return;
    event.stopPropagation();
    pick(object);
  };
  document.addEventListener('click', listener, true);
  return () => document.removeEventListener('click', listener, true);
}
