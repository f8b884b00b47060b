/** The unit tests that run only on Linux. Elsewhere, Vitest excludes them. */
const LINUX_ONLY = [
  {
    reason: 'The tests of real mode, which requires Linux',
    files: [
      // `npm start` and the `drydock` command use the four exceptions on every system.
      'src/backend/!(page-build|reachable-name|static-files|user-paths).test.ts',
      'src/backend/*/**/*.test.ts',
      'tools/{real,roundtrip}/**/*.test.ts',
    ],
  },
  {
    reason: 'The tests of whole-file writes, which need symbolic links and limits on file size',
    files: ['src/host/node/write-file.test.ts'],
  },
];

export const skippedTests = (platform = process.platform) =>
  platform === 'linux' ? [] : LINUX_ONLY;
