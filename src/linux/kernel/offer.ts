/** The notice that asks the user to allow placeholders when Drydock lacks a package, image or download. */
import { withOffer } from '../../api/index.ts';
import type { Kernel } from './kernel.ts';

/** Returns whether the user has allowed placeholders, and offers them in a notice if not. */
export function offerPlaceholder(kernel: Kernel, subject: string, reason: string): boolean {
  const { allowed } = kernel.placeholders;
  if (!allowed) kernel.runtime.notice(subject, withOffer(reason));
  return allowed;
}
