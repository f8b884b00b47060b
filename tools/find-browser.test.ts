import { expect, test } from 'vitest';
import { browserCandidates } from './find-browser.ts';

test.each([
  [
    'win32',
    { PROGRAMFILES: 'C:\\Program Files' },
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  ],
  [
    'win32',
    { 'PROGRAMFILES(X86)': 'C:\\P86' },
    'C:\\P86\\Microsoft\\Edge\\Application\\msedge.exe',
  ],
  [
    'darwin',
    { HOME: '/Users/ada' },
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  ],
  ['linux', { PATH: '/snap/bin:/bin' }, '/snap/bin/chromium'],
])('on %s with %o, the browser may be %s', (platform, env, path) => {
  expect(browserCandidates(platform, env)).toContain(path);
});
