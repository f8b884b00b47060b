/** The thread that replays a transcript on real nodes; see real-driver.ts. */
import { workerData, type MessagePort } from 'node:worker_threads';
import { Replay, type Transcript } from '../conformance/run-transcript.ts';
import { RealDriver } from './real-driver.ts';

export interface ReplayWork {
  readonly transcript: Transcript;
  readonly asks: MessagePort;
  readonly bell: Int32Array;
  /** The port to which this thread posts the transcript's steps and their results when the replay ends. */
  readonly done: MessagePort;
}

if (workerData !== null) {
  const { transcript, asks, bell, done } = workerData as ReplayWork;
  const replay = new Replay(new RealDriver(asks, bell), console.log);
  done.postMessage(transcript.steps.map((step) => replay.perform(step)));
  asks.close();
  done.close();
}
