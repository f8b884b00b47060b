/** A thread that expands one pack and ends, which frees the expanded archive. */
import { parentPort, workerData } from 'node:worker_threads';
import { expandPack } from './pack-archives.ts';

parentPort!.postMessage(expandPack(...(workerData as Parameters<typeof expandPack>)));
