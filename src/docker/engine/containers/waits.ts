/** `POST /containers/X/wait` (moby `container.State.Wait`). */
import { FOLLOWS_CLIENT, WAIT_INCLUDES_EMPTY_ERROR } from '../../../api/versions/index.ts';
import { isApiError, type ApiCall, type ApiReceiver } from '../../../api/index.ts';
import { goQuote } from '../../../lib/go-compat/index.ts';
import type { EngineCore } from '../core.ts';
import type { Container, ExitWaiter } from './container.ts';

class WaitCall implements ExitWaiter, ApiReceiver {
  private readonly call: ApiCall;
  private readonly container: Container;
  private readonly untilRemoved: boolean;

  constructor(call: ApiCall, container: Container, untilRemoved: boolean) {
    this.call = call;
    this.container = container;
    this.untilRemoved = untilRemoved;
  }
  containerExited(container: Container): void {
    if (!this.untilRemoved) this.answer(container);
  }
  containerRemoved(container: Container): void {
    this.answer(container);
  }
  private answer(container: Container): void {
    container.exitWaiters.delete(this);
    writeResult(this.call, container.exitCode);
  }
  receive(): void {}
  closeInput(): void {}
  hangUp(): void {
    this.container.exitWaiters.delete(this);
  }
}

function writeResult(call: ApiCall, code: number): void {
  const none = call.inRelease(WAIT_INCLUDES_EMPTY_ERROR) ? { Error: null } : {};
  call.write(`${JSON.stringify({ ...none, StatusCode: code })}\n`);
  call.end();
}

const CONDITIONS = ['', 'not-running', 'next-exit', 'removed'];

export function openWait(core: EngineCore, call: ApiCall, name: string): void {
  const condition = call.speaks('1.30') ? (call.query.get('condition') ?? '') : '';
  if (!CONDITIONS.includes(condition) && call.inRelease(FOLLOWS_CLIENT))
    return call.fail({ status: 400, message: `invalid condition: ${goQuote(condition)}` });
  const container = core.container(name);
  if (isApiError(container)) return call.fail(container);
  call.begin(200, { 'Content-Type': 'application/json' });
  const running = container.isRunning || container.restarting;
  const now = condition !== 'next-exit' && condition !== 'removed' && !running;
  if (now) return writeResult(call, container.exitCode);
  const wait = new WaitCall(call, container, condition === 'removed');
  call.receiver = wait;
  container.exitWaiters.add(wait);
}
