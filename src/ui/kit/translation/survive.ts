/**
 * Support for browser translation. A translator replaces, merges and moves the nodes that React rendered. React
 * then throws, or updates text that is no longer shown (facebook/react#11538).
 *
 * When React touches such a node, its parent gets React's own children back, and the translator translates them
 * again. Nothing observes the page, so an untranslated page pays only for a comparison per DOM update.
 */
import { childNodesOf, committedFiber, fiberOf, shownElement } from './fibers.ts';

/** Each window has DOM classes of its own. */
export function surviveTranslation(view: Window): void {
  const { prototype } = (view as typeof window).Node;
  const native = Object.getOwnPropertyDescriptors(prototype);

  prototype.removeChild = function <T extends Node>(this: Node, child: T): T {
    const isMoved = isMovedFrom(this, child);
    if (isMoved || isRewritten(child)) restoreSoon(this);
    const parent = isMoved ? child.parentNode : this;
    if (parent) native.removeChild.value!.call(parent, child);
    return child;
  };
  prototype.insertBefore = function <T extends Node>(this: Node, node: T, next: Node | null): T {
    const isMoved = next && isMovedFrom(this, next);
    if (isMoved || joinsTranslation(this, node)) restoreSoon(this);
    native.insertBefore.value!.call(this, node, isMoved ? null : next);
    return node;
  };
  prototype.appendChild = function <T extends Node>(this: Node, node: T): T {
    if (joinsTranslation(this, node)) restoreSoon(this);
    native.appendChild.value!.call(this, node);
    return node;
  };
  Object.defineProperty(prototype, 'nodeValue', {
    set(this: Node, text: string | null) {
      if (!this.isConnected || isRewritten(this)) restoreSoon(this);
      native.nodeValue.set!.call(this, text);
    },
  });
}

const isMovedFrom = (parent: Node, child: Node) => child.parentNode !== parent && !!fiberOf(child);

/** Whether a text node holds something that React didn't write, such as the text of its neighbors. */
function isRewritten(node: Node): boolean {
  const fiber = node.nodeType === Node.TEXT_NODE && fiberOf(node);
  if (!fiber) return false;
  return (
    fiber.memoizedProps !== node.nodeValue && fiber.alternate?.memoizedProps !== node.nodeValue
  );
}

/** Text that React moves would appear twice, because its translation stays behind in a `<font>`. */
const joinsTranslation = (parent: Node, node: Node) =>
  node.nodeType === Node.TEXT_NODE &&
  parent.isConnected &&
  [...parent.childNodes].some(({ nodeName }) => nodeName === 'FONT');

/** Waits for React to finish its commit. A microtask still runs before the browser paints. */
function restoreSoon(node: Node): void {
  // An element's only text has no fiber of its own.
  const element = shownElement(fiberOf(node) ?? (node.parentNode && fiberOf(node.parentNode)));
  if (element) queueMicrotask(() => restore(element));
}

function restore(element: Element): void {
  const fiber = committedFiber(element);
  if (!fiber) return;
  const props = fiber.memoizedProps as { children?: unknown; dangerouslySetInnerHTML?: unknown };
  // React replaces such content as a whole.
  if (props.dangerouslySetInnerHTML || /string|number/.test(typeof props.children)) return;
  for (const node of Array.from(element.childNodes)) if (!fiberOf(node)) node.remove();
  let next = element.firstChild;
  for (const { stateNode, memoizedProps } of childNodesOf(fiber)) {
    const node = stateNode as ChildNode;
    if (typeof memoizedProps === 'string') (node as Text).data = memoizedProps;
    // Moving an element would take away its focus, so leave those that are in place.
    if (node === next) next = node.nextSibling;
    else element.insertBefore(node, next);
  }
}
