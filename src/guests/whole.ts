/**
 * All lazy chunks (parts.ts) loaded eagerly, for hosts that have the code locally and respond to nodes
 * synchronously.
 */
import { provide } from './on-demand.ts';
import { programs as databases } from './parts/databases.ts';
import { programs as go } from './parts/go.ts';
import { programs as javascript } from './parts/javascript.ts';
import { programs as lessons } from './parts/lessons.ts';
import { programs as mongo } from './parts/mongo.ts';
import { programs as packages } from './parts/packages.ts';
import { programs as php } from './parts/php.ts';
import { programs as placeholder } from './parts/placeholder.ts';
import { programs as python } from './parts/python.ts';
import { programs as ruby } from './parts/ruby.ts';
import { programs as stores } from './parts/stores.ts';
import { programs as utilities } from './parts/utilities.ts';
import { programs as web } from './parts/web.ts';
import type { PartName } from './parts.ts';

const WHOLE = {
  databases,
  go,
  javascript,
  lessons,
  mongo,
  packages,
  php,
  placeholder,
  python,
  ruby,
  stores,
  utilities,
  web,
} satisfies Record<PartName, unknown>;

export function provideAll(): void {
  for (const [part, programs] of Object.entries(WHOLE)) provide(part as PartName, programs);
}
