/**
 * quickjs-ng on its own thread, because its compiled code needs more stack than Node's main thread has. Each
 * message is a script, which calls `at(label)` at its checkpoints. The reply lists each label with the CPU time
 * used so far.
 */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';

const load = createRequire(join(workerData.folder, 'package.json'));
const { newQuickJSAsyncWASMModuleFromVariant: start } = load(workerData.core);
const engine = await start(load(workerData.engine));

parentPort.on('message', (text) => {
  const marks = [];
  const context = engine.newContext();
  const at = context.newFunction('at', (mark) => {
    const { user, system } = process.cpuUsage();
    marks.push([context.getString(mark), (user + system) / 1000]);
  });
  context.setProp(context.global, 'at', at);
  context.unwrapResult(context.evalCode(text));
  parentPort.postMessage(marks);
});
