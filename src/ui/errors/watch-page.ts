/** Records errors outside React rendering, such as in event handlers and promises. */
import { t } from '../../i18n/index.ts';
import { noteViewFault } from '../state/fault-store.ts';

/** These types indicate bugs. Expected failures, such as network errors, use other types. */
const isMistake = (error: unknown) =>
  error instanceof TypeError || error instanceof RangeError || error instanceof ReferenceError;

export function watchPage(): void {
  const note = (error: unknown) =>
    isMistake(error) && noteViewFault(t`Something on the page`, error);
  addEventListener('error', ({ error }) => note(error));
  addEventListener('unhandledrejection', ({ reason }) => note(reason));
}
