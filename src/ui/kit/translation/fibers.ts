/**
 * React's own record of the DOM, its fiber tree. React has no public API for it; e2e/languages/translated.spec.ts
 * fails if these internals change.
 */
export interface Fiber {
  readonly tag: number;
  readonly stateNode: unknown;
  /** The props of an element, or the string of a text node. */
  readonly memoizedProps: unknown;
  readonly return: Fiber | null;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  /** The same node in the previous or the next render. */
  readonly alternate: Fiber | null;
}

const ROOT = 3;
const PORTAL = 4;
const ELEMENT = 5;
const TEXT = 6;

/** The property that links a DOM node to its fiber. It ends in a random number. */
let key: string | undefined;

export function fiberOf(node: Node): Fiber | undefined {
  key ??= Object.keys(node).find((name) => name.startsWith('__reactFiber$'));
  return key === undefined ? undefined : (Reflect.get(node, key) as Fiber | undefined);
}

/** The nearest element that is in the document, starting at `fiber` and going up React's tree. */
export function shownElement(fiber: Fiber | null | undefined): Element | undefined {
  if (!fiber) return undefined;
  const element = fiber.tag === ELEMENT ? (fiber.stateNode as Element) : undefined;
  return element?.isConnected ? element : shownElement(fiber.return);
}

/** The committed fiber of an element. `fiberOf` may return the one from an earlier render. */
export function committedFiber(element: Element): Fiber | undefined {
  const path: Fiber[] = [];
  for (let at = fiberOf(element) ?? null; at; at = at.return) path.push(at);
  const root = path.pop();
  if (root?.tag !== ROOT) return undefined;
  let found: Fiber | undefined = (root.stateNode as { current: Fiber }).current;
  for (const step of path.reverse())
    found = found && childrenOf(found).find((child) => child === step || child === step.alternate);
  return found;
}

function childrenOf(fiber: Fiber): Fiber[] {
  const children = [];
  for (let child = fiber.child; child; child = child.sibling) children.push(child);
  return children;
}

/** The fibers of an element's child nodes, in order. */
export function childNodesOf(fiber: Fiber): Fiber[] {
  return childrenOf(fiber).flatMap((child) => {
    if (child.tag === ELEMENT || child.tag === TEXT) return child;
    return child.tag === PORTAL ? [] : childNodesOf(child);
  });
}
