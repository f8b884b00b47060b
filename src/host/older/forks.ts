/** The what-ifs that the build of 7d17cb3f can play. It has no terminals, conditions or join tokens in them. */
import { interactiveShells } from '../../sim/script/actions.ts';
import { tokensIn } from '../../sim/script/values.ts';
import type { ForkAction, ForkRequest } from '../protocol/fork-data.ts';

const isPlain = ({ action, text }: ForkAction) =>
  !action ||
  (action.kind !== 'wait' &&
    interactiveShells([action]).length === 0 &&
    tokensIn(text).length === 0);

export const canFork = (build: string | undefined, { actions }: ForkRequest): boolean =>
  build !== '122a6610225a' || actions.every(isPlain);
