/** A gate that holds back terminal input while a lab prepares its nodes, and then delivers it in order. */

let held: (() => void)[] | undefined;

export function whenInputIsOpen(deliver: () => void): void {
  if (held) held.push(deliver);
  else deliver();
}

export function holdInput(isHeld: boolean): void {
  const waiting = held ?? [];
  held = isHeld ? waiting : undefined;
  if (!isHeld) for (const deliver of waiting) deliver();
}
