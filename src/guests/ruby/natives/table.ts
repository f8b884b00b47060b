/** Methods that are not written in Ruby. Those whose names begin with `__` are for the library. */
import type { Native } from '../values.ts';

export type Natives = readonly [owner: string, methods: Readonly<Record<string, Native>>];

/** A name may be several, with blanks between them. */
export const natives = <Self>(owner: string, methods: Record<string, Native<Self>>): Natives => [
  owner,
  methods,
];
