/** The names that real runtimes have. They load only when a program fails on a missing name. */
import type { ProgramTable } from '../../linux/kernel/index.ts';
import type { NameLists } from '../names/name-list.ts';
import node from '../names/node.json' with { type: 'json' };
import php from '../names/php.json' with { type: 'json' };
import postgres from '../names/postgres.json' with { type: 'json' };
import python from '../names/python.json' with { type: 'json' };

export const programs: ProgramTable = new Map();
export const names: NameLists = { node, php, postgres, python };
