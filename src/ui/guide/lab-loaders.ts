/** Connects the lab store to the lazily loaded code that plays setups and solutions. */
import { supplyLabLoaders } from './lab-store';

export function connectLabLoaders(): void {
  supplyLabLoaders({ catchUp: () => import('./catch-up'), prepare: () => import('./prepare') });
}
