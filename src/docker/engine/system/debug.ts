/**
 * `GET /debug/vars`: the command line and memory statistics that Go's `expvar` reports. Memory is that of a
 * small engine, plus an amount for each object this one holds. Profiles are not simulated.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import { notSimulated, route, type ApiCall, type Router } from '../../../api/index.ts';
import type { EngineCore } from '../core.ts';

/** Memory used by a freshly started engine, and by each object that it holds, in bytes. */
const IDLE_BYTES = 9_400_000;
const CONTAINER_BYTES = 48_000;
const IMAGE_BYTES = 12_000;
const OBJECT_BYTES = 168;
/** The heap grows in arenas of this size. */
const ARENA_BYTES = 4 << 20;
/** Maximum interval between Go's garbage collections. */
const COLLECT_US = 120 * SECOND_US;
const PAUSES = 256;

/** The Go size classes (`runtime/sizeclasses.go`) that `BySize` reports. */
const SIZE_CLASSES = [
  0, 8, 16, 24, 32, 48, 64, 80, 96, 112, 128, 144, 160, 176, 192, 208, 224, 240, 256, 288, 320, 352,
  384, 416, 448, 480, 512, 576, 640, 704, 768, 896, 1024, 1152, 1280, 1408, 1536, 1792, 2048, 2304,
  2688, 3072, 3200, 3456, 4096, 4864, 5376, 6144, 6528, 6784, 6912, 8192, 9472, 9728, 10240, 10880,
  12288, 13568, 14336, 16384, 18432,
];

function memory(core: EngineCore): Record<string, unknown> {
  const { containers, images } = core.disk;
  const alloc = IDLE_BYTES + containers.size * CONTAINER_BYTES + images.images.size * IMAGE_BYTES;
  const inUse = Math.ceil(alloc / 8192) * 8192;
  const heap = Math.ceil(inUse / ARENA_BYTES) * ARENA_BYTES;
  const objects = Math.floor(alloc / OBJECT_BYTES);
  const rounds = 1 + Math.floor(core.runtime.now / COLLECT_US);
  const freed = objects * rounds;
  const lastUs = core.unixUs - (core.runtime.now % COLLECT_US);
  const outside = {
    StackInuse: 1 << 20,
    MSpanInuse: heap >> 6,
    MCacheInuse: 4832,
    GCSys: heap >> 2,
  };
  const pauses = (value: number) =>
    Array.from({ length: PAUSES }, (_, i) => (i < rounds ? value : 0));
  return {
    Alloc: alloc,
    TotalAlloc: alloc * (rounds + 1),
    Sys: heap + Object.values(outside).reduce((sum, bytes) => sum + bytes, 0),
    Lookups: 0,
    Mallocs: objects + freed,
    Frees: freed,
    HeapAlloc: alloc,
    HeapSys: heap,
    HeapIdle: heap - inUse,
    HeapInuse: inUse,
    HeapReleased: heap - inUse,
    HeapObjects: objects,
    StackInuse: outside.StackInuse,
    StackSys: outside.StackInuse,
    MSpanInuse: outside.MSpanInuse,
    MSpanSys: outside.MSpanInuse,
    MCacheInuse: outside.MCacheInuse,
    MCacheSys: outside.MCacheInuse,
    BuckHashSys: 0,
    GCSys: outside.GCSys,
    OtherSys: 0,
    NextGC: alloc * 2,
    LastGC: lastUs * 1000,
    PauseTotalNs: rounds * 100_000,
    PauseNs: pauses(100_000),
    PauseEnd: pauses(lastUs * 1000),
    NumGC: rounds,
    NumForcedGC: 0,
    GCCPUFraction: 0.0001,
    EnableGC: true,
    DebugGC: false,
    BySize: SIZE_CLASSES.map((Size) => {
      const live = Size === 0 ? 0 : Math.floor(objects / SIZE_CLASSES.length);
      return { Size, Mallocs: live * (rounds + 1), Frees: live * rounds };
    }),
  };
}

function commandLine({ kernel }: EngineCore): readonly string[] {
  for (const { argv } of kernel.namespaces.pid.processes.values())
    if (argv[0]?.endsWith('/dockerd') === true) return argv;
  return ['dockerd'];
}

function vars(core: EngineCore, call: ApiCall): void {
  call.begin(200, { 'Content-Type': 'application/json; charset=utf-8' });
  const value = { cmdline: commandLine(core), memstats: memory(core) };
  const lines = Object.entries(value).map(([name, part]) => `"${name}": ${JSON.stringify(part)}`);
  call.write(`{\n${lines.join(',\n')}\n}\n`);
  call.end();
}

/**
 * The first API version in which the `/debug` routes are always served. Older engines serve them only if they
 * are configured to do so.
 */
const SINCE = '1.42';

export const DEBUG_ROUTES: Router<EngineCore> = [
  { ...route('GET /debug/vars', vars), since: SINCE },
  notSimulated('GET /debug/pprof/{name:.*}', 'profiling the engine', SINCE),
];
