import { render, renderHook, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { SIZE_NOTICE, VERSION_NOTICE, type RaisedNotice } from '../../../api/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useNotices } from './notice-store.ts';
import { Notice } from './Notice.tsx';

test('only the first placeholder mentions real mode', () => {
  const notices = [
    { subject: '--ulimit', text: "The limit is reported, but isn't enforced." },
    { subject: 'acme/wiki', text: 'The image is a placeholder.' },
    { subject: 'acme/shop', text: 'The image is a placeholder.' },
  ];
  const mentions = notices.map((notice) => {
    const { unmount } = render(<Notice notice={notice as RaisedNotice} />);
    const links = screen.queryAllByRole('link', { name: /real mode/ });
    unmount();
    return links.length;
  });
  expect(mentions).toEqual([0, 1, 0]);
});

test("the page leaves out a notice that can't change a result", () => {
  const notices = [SIZE_NOTICE, VERSION_NOTICE].map((subject) => ({
    node: 'node1',
    subject,
    text: '',
  }));
  useCluster.setState({ notices });
  expect(renderHook(useNotices).result.current).toEqual([notices[1]]);
});
