/**
 * V8 settings for the commands that run large or many simulations. They change speed and memory, never a result.
 */
import { setFlagsFromString } from 'node:v8';

/**
 * The simulator has a lot of code that is warm, and little that is hot. By default, optimizing it takes more CPU
 * time than running it.
 */
export function tuneCompiler(): void {
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
}

/** Enlarges the young generation of new threads, so that fewer objects live long enough to reach the old one. */
export function enlargeYoungHeap(megabytes: number): void {
  setFlagsFromString(`--min-semi-space-size=${megabytes}`);
  setFlagsFromString(`--max-semi-space-size=${megabytes}`);
}

/** Collects garbage once the heap has grown by this much. With memory to spare, V8 lets it grow fourfold. */
export function limitHeapGrowth(percent: number): void {
  setFlagsFromString(`--heap-growing-percent=${percent}`);
}
