import { render, screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SiteCourses } from './SiteLabs.tsx';

test("the catalog offers the site's own courses, in the term that the student has opened", async () => {
  const index = [
    { id: 'cloud101', title: 'Cloud 101', isOwn: true },
    { id: 'workshop', title: 'A built-in course' },
  ];
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json(index)));
  vi.stubGlobal('localStorage', { getItem: () => '?course=cloud101&term=Fall' });
  onTestFinished(() => void vi.unstubAllGlobals());
  render(<SiteCourses />);
  const link = await screen.findByRole('link');
  expect(link.textContent).toContain('Cloud 101');
  expect(link.getAttribute('href')).toBe('?course=cloud101&term=Fall&release=auto');
});
