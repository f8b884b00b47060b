/** The test runner for each kind of recorded conformance data, loaded on demand. */
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';

export const KINDS: Readonly<Record<string, () => Promise<OracleRunner>>> = {
  transcript: async () => (await import('./run-transcript.ts')).runTranscriptFile,
  'transcript-28': async () => (await import('./run-transcript.ts')).runTranscriptFile,
  'transcript-29': async () => (await import('./run-transcript.ts')).runTranscriptFile,
  'transcript-28-containerd': async () => (await import('./run-transcript.ts')).runTranscriptFile,
  typed: async () => (await import('../clients/typed.ts')).runTypedFile,
  api: async () => (await import('./run-api.ts')).runApiFile,
  'api-28': async () => (await import('./run-api.ts')).runApiFile,
  'api-29': async () => (await import('./run-api.ts')).runApiFile,
  'api-29-v1.55': async () => (await import('./run-api.ts')).runApiFile,
  'swarm-folder': async () => (await import('./run-swarm-folder.ts')).runSwarmFolderFile,
  timing: async () => (await import('./run-timing.ts')).runTimingFile,
  gossip: async () => (await import('./run-gossip.ts')).runGossipFile,
  shell: async () => (await import('./shell.ts')).runShellFile,
  raft: async () => (await import('./run-raft.ts')).runRaftFile,
  dockerfile: async () => (await import('./run-dockerfile.ts')).runDockerfileFile,
  layers: async () => (await import('./run-layers.ts')).runLayersFile,
  overlayfs: async () =>
    (await import('../../src/testing/conformance/run-overlayfs.ts')).runOverlayfsFile,
};
