/** The main way on from a lab's end. */
import type { ReactNode } from 'react';

export function Onward({ children }: { readonly children: ReactNode }) {
  return <div className="guide-onward">{children}</div>;
}
