/** The static check of the gate's budget. It adds up recorded costs, so a busy computer can't fail it. */
import { checkBudget, readCosts } from './budget';
import { gateFiles } from './selection';

const { isOk, text } = checkBudget(readCosts(), gateFiles());
console.log(text);
process.exitCode = isOk ? 0 : 1;
