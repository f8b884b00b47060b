import { expect, test } from 'vitest';
import type { OutsideInput } from '../../sim/loop/index.ts';
import { missingPackIn } from './missing-pack.ts';
import { WHY_NO_PACK } from '../node/page-folder.ts';
import { printedPack } from '../older/printed-pack.ts';

function failure(id: number, missing: string): OutsideInput {
  const answer = { isKept: true, missing, why: 'offline' } as const;
  return { id, at: id, action: { kind: 'answer', node: 'node1', computation: id, answer } };
}

test('only a pack counts, and only if the saved run did not record its failure', () => {
  const inputs = [failure(1, 'express-4-e25a6e3a3b7e7a59'), failure(2, 'the registry')];
  expect(missingPackIn(inputs, 0)).toEqual({ pack: 'express-4', at: 1 });
  expect(missingPackIn(inputs, 1)).toBeUndefined();
});

test("an earlier build's output names the missing pack", () => {
  const failed = 'npm error network request to /cors failed, reason:';
  expect(printedPack(`${failed} the download from the Drydock site failed`)).toBe('cors');
  expect(printedPack(`ImportError: cannot load the module shlex: ${WHY_NO_PACK}`)).toBe('cpython');
  expect(printedPack(`${failed} getaddrinfo EAI_AGAIN`)).toBeUndefined();
});
