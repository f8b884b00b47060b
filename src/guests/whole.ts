/**
 * All lazy chunks (parts.ts) loaded eagerly, for hosts that have the code locally and respond to nodes
 * synchronously.
 */
import { provide } from './on-demand.ts';
import * as databases from './parts/databases.ts';
import * as go from './parts/go.ts';
import * as javascript from './parts/javascript.ts';
import * as lessons from './parts/lessons.ts';
import * as mongo from './parts/mongo.ts';
import * as names from './parts/names.ts';
import * as packages from './parts/packages.ts';
import * as php from './parts/php.ts';
import * as placeholder from './parts/placeholder.ts';
import * as python from './parts/python.ts';
import * as ruby from './parts/ruby.ts';
import * as stores from './parts/stores.ts';
import * as utilities from './parts/utilities.ts';
import * as web from './parts/web.ts';
import type { PartName } from './parts.ts';

const WHOLE = {
  databases,
  go,
  javascript,
  lessons,
  mongo,
  names,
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
  for (const [part, code] of Object.entries(WHOLE)) provide(part as PartName, code);
}
