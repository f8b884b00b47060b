/** What a callback inherits from the code that scheduled it. */
import { NO_STRAND } from '../../linux/kernel/index.ts';
import type { Value } from './values.ts';
import type { Vm } from './vm.ts';

export interface Scope {
  /** The stores of `AsyncLocalStorage`. */
  readonly context?: Value;
  /** Tells the kernel the request that a call is for. */
  readonly strand?: number;
}

export const scopeOf = ({ context, strand }: Vm): Scope => ({ context, strand });

export function enterScope(vm: Vm, { context, strand = NO_STRAND }: Scope = {}): void {
  vm.context = context;
  vm.strand = strand;
  vm.isBatching = false;
}
