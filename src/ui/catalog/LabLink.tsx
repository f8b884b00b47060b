/** A link to a built-in lab. A plain click resumes the lab's saved run, if it has one. */
import type { MouseEvent, ReactNode } from 'react';
import { openLab } from '../guide/setup/open-lab.ts';

export function LabLink({ id, children }: { readonly id: string; readonly children: ReactNode }) {
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    void openLab(id);
  };
  return (
    <a href={`?lab=${id}`} onClick={onClick}>
      {children}
    </a>
  );
}
