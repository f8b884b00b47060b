/**
 * Evidence that a container met something that isn't simulated. Every tool and server says so in the same words,
 * so the kernel looks for them in what is written, even if that is discarded or goes to a client.
 */
import { recordEvidence } from '../../api';
import { bytesOfText, textOfBytes } from '../../lib/base';
import type { Process } from './process';

const PHRASE = bytesOfText('not simulated');
/** The place of the phrase's rarest letter. */
const ANCHOR = 6;
const MAX_SEARCHED = 2048;
const MESSAGE = /[ -~]{0,100}not simulated[ -~]{0,100}/;

function hasPhrase(data: Uint8Array): boolean {
  const end = Math.min(data.length, MAX_SEARCHED);
  for (let at = ANCHOR; at < end; at++) {
    if (data[at] !== PHRASE[ANCHOR]) continue;
    let length = 0;
    while (length < PHRASE.length && data[at - ANCHOR + length] === PHRASE[length]) length++;
    if (length === PHRASE.length) return true;
  }
  return false;
}

export function noteRefusal(process: Process, data: Uint8Array): void {
  if (!process.cgroup.container || !hasPhrase(data)) return;
  const [text = ''] = MESSAGE.exec(textOfBytes(data.subarray(0, 2 * MAX_SEARCHED))) ?? [];
  const fact = { kind: 'not-simulated', text: text.trim() } as const;
  recordEvidence(process.kernel.runtime, fact, process.witness);
}
