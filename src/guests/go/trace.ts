/** Stacks as a crash prints them (`runtime/traceback.go`). Differs: offsets within machine code are made up. */
import { WIDTH } from './code.ts';
import type { Goroutine } from './goroutine.ts';
import type { Program } from './program.ts';

const FRAMES_MAX = 50;
const PANIC = '/usr/local/go/src/runtime/panic.go:860 +0x13a';

export function makeTrace(program: Program, goroutine: Goroutine, _isRuntime: boolean): string {
  const lines = [`goroutine ${goroutine.id} [${goroutine.waiting || 'running'}]:`];
  const frames = goroutine.frames.filter(({ fn }) => fn.name !== 'runtime.main').reverse();
  for (const [i, { fn, code, pc: now, unwinding, panickedAt }] of frames.entries()) {
    if (i >= FRAMES_MAX * 2) {
      lines.push(`...additional frames elided...`);
      break;
    }
    const pc = unwinding ? panickedAt : now;
    if (unwinding) lines.push('panic({0x4b6ac0?, 0x58d2e0?})', `\t${PANIC}`);
    const at = code.places[Math.max(0, pc / WIDTH - 1)]!;
    const { file, line } = program.sources.place(at);
    const args = fn.params > 0 ? '...' : '';
    lines.push(`${fn.name}(${args})`, `\t${file.path}:${line} +0x${(pc + 20).toString(16)}`);
  }
  return `${lines.join('\n')}\n`;
}
