/** MongoDB. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { mongoEntrypoint, mongod } from '../servers/mongo';
import { mongoimport } from '../servers/mongo/import';
import { mongosh } from '../servers/mongo/mongosh';

export const programs: ProgramTable = new Map<string, Program>([
  ['mongo-entrypoint', mongoEntrypoint],
  ['mongod', mongod],
  ['mongo', mongosh],
  ['mongosh', mongosh],
  ['mongoimport', mongoimport],
]);
