/** Public interface of the shell module. The programs in tools/ import shell code only through this file. */
export { shellProgram } from './exec/session.ts';
export { normalizePath } from './builtins/directory.ts';
export { echoText } from './builtins/echo.ts';
export { formatFloat, formatPrintf } from './builtins/printf-format.ts';
export { bytesOf, inBytes, readBytes, textOf } from './raw-bytes.ts';
export { asksForUtf8 } from './exec/locale.ts';
export { TestFault, runTest } from './builtins/test-expression.ts';
export { type Key, readKey } from './edit/keys.ts';
export { compilePattern, escapeRegExp } from './exec/pattern.ts';
export { compareText } from './exec/variables.ts';
export { SIGNAL_NAMES, describeSignal, signalByName, statusOf } from './exec/waiting.ts';
export { append, largest } from './lists.ts';
export {
  MemoryExhausted,
  checkedLength,
  checkedElementCount,
  withinMemoryLimit,
} from './memory.ts';
export { RegexFault } from './posix-regex-fault.ts';
export { behindBracket, compileRegex, linearRegex, translateRegex } from './posix-regex.ts';
export { UTC, formatTime, isTime, timeFields } from './time-format.ts';
