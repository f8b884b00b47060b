/**
 * A tunnel from the computer that runs the cluster to a port on one of its nodes. `drydock serve` opens one
 * for each client of a published port. A tunnel is opened through a request to the node's daemon, so it is
 * recorded and replayed like any other request.
 */
import type { ApiCall, ApiReceiver } from '../../api/index.ts';
import {
  sys,
  SysError,
  type InputPipe,
  type Kernel,
  type OutputListener,
  type ProcessListener,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import { relay } from '../../linux/tools/index.ts'; // deferred

export const PORT_TUNNEL = 'port-tunnel';
const PATH = /^\/_drydock\/port\/(\d{1,5})$/;

/** Copies data both ways until the server closes; a refused connection ends the tunnel immediately. */
export function* portTunnel({ argv }: ProcessStart): Sys<number> {
  const failed = yield* sys.attempt(function* () {
    const fd = yield* sys.connect('127.0.0.1', Number(argv[1]));
    yield* relay(fd, { shuts: true });
  });
  return failed instanceof SysError ? 1 : 0;
}

class Tunnel implements ApiReceiver, OutputListener, ProcessListener {
  private readonly kernel: Kernel;
  private readonly call: ApiCall;
  private readonly input: InputPipe;
  private pid = 0;

  constructor(kernel: Kernel, call: ApiCall) {
    this.kernel = kernel;
    this.call = call;
    this.input = kernel.openInput();
  }

  begin(port: string): void {
    const { kernel, call } = this;
    call.switchTo('tcp', this);
    this.pid = kernel.startProcess({
      program: PORT_TUNNEL,
      argv: [PORT_TUNNEL, port],
      env: {},
      stdio: [this.input, kernel.openOutput(this, 'stdout'), kernel.nullFile()],
      listener: this,
    });
  }

  receive(bytes: Uint8Array): void {
    this.input.feed(bytes);
  }
  closeInput(): void {
    this.input.end();
  }
  hangUp(): void {
    this.kernel.signal(this.pid, 'KILL');
  }

  onOutput(_tag: string, data: Uint8Array): void {
    this.call.write(data);
  }
  onOutputEnd(): void {
    this.call.end();
  }
  onExit(): void {}
}

/** Handles a request to open a tunnel; returns false if the request is for any other route. */
export function openPortTunnel(kernel: Kernel, call: ApiCall): boolean {
  const port = PATH.exec(call.path)?.[1];
  if (port === undefined || call.method !== 'POST') return false;
  new Tunnel(kernel, call).begin(port);
  return true;
}
