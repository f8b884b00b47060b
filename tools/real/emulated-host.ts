/** Guard that restricts potentially harmful tests to the emulated host that kernel.sh creates for them. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';

/** QEMU reports this as the computer's model name. */
const PRODUCT = 'drydock-emulated-host';
const DMI = '/sys/class/dmi/id/product_name';

export interface HostSigns {
  readonly product: string;
  /** Names of the network interfaces that are backed by a hardware device, real or emulated. */
  readonly cards: readonly string[];
}

export function hostSigns(): HostSigns {
  const names = existsSync('/sys/class/net') ? readdirSync('/sys/class/net') : [];
  return {
    product: existsSync(DMI) ? readFileSync(DMI, 'utf8').trim() : '',
    cards: names.filter((name) => existsSync(`/sys/class/net/${name}/device`)),
  };
}

export function isEmulated({ product, cards }: HostSigns): boolean {
  return product === PRODUCT && cards.length === 0;
}

/** Exits with an error unless the program is running in the emulated test host. */
export function insistOnEmulatedHost(proof: string): void {
  if (isEmulated(hostSigns())) return;
  console.error(`This runs only in the emulated host: sh tools/real/kernel.sh 13 ${proof}`);
  process.exit(2);
}
