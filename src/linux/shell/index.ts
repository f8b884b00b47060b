/** Public interface of the shell module. The programs in tools/ import shell code only through this file. */
export { shellProgram } from './exec/session';
export { normalizePath } from './builtins/directory';
export { echoText } from './builtins/echo';
export { formatFloat, formatPrintf } from './builtins/printf-format';
export { bytesOf, inBytes, readBytes, textOf } from './raw-bytes';
export { asksForUtf8 } from './exec/locale';
export { TestFault, runTest } from './builtins/test-expression';
export { type Key, readKey } from './edit/keys';
export { compilePattern, escapeRegExp } from './exec/pattern';
export { compareText } from './exec/variables';
export { SIGNAL_NAMES, describeSignal, signalByName, statusOf } from './exec/waiting';
export { append, largest } from './lists';
export { MemoryExhausted, checkedLength, checkedElementCount, withinMemoryLimit } from './memory';
export { RegexFault } from './posix-regex-fault';
export { behindBracket, compileRegex, linearRegex, translateRegex } from './posix-regex';
export { UTC, formatTime, isTime, timeFields } from './time-format';
