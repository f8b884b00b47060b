/** MongoDB. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { mongoEntrypoint, mongod } from '../servers/mongo.ts';
import { mongoimport } from '../servers/mongo/import.ts';
import { mongosh } from '../servers/mongo/mongosh.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['mongo-entrypoint', mongoEntrypoint],
  ['mongod', mongod],
  ['mongo', mongosh],
  ['mongosh', mongosh],
  ['mongoimport', mongoimport],
]);
