/** The programs in Node images. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import {
  frontEnd,
  node,
  npm,
  npxProgram,
  packedNode,
  pkg,
  pkgFetch,
  tsc,
  yarn,
} from '../javascript/index.ts';

export const programs: ProgramTable = new Map<string, Program>([
  ['node', node],
  ['npm', npm],
  ['npx', npxProgram],
  ['yarn', yarn],
  ['yarnpkg', yarn],
  ['pnpm', yarn],
  ['front-end', frontEnd],
  ['tsc', tsc],
  ['pkg', pkg],
  ['pkg-fetch', pkgFetch],
  ['packed-node', packedNode],
]);
