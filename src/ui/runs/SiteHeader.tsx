/** The header of the first page, the labs, the demos and the puzzles: sections, search, language and theme. */
import { Moon, Search, Sun, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../i18n/index.ts';
import { hasManual, manualUrl, teachUrl } from '../kit/manual/links.ts';
import { LanguageMenu } from '../kit/translation/LanguageMenu.tsx';
import { leaveTo, Logo } from './Logo.tsx';
import { PAGE_ACTIONS } from '../state/page-actions.ts';
import { CATALOG_HASH, usePage } from '../state/page-store.ts';
import './site-header.css';

export interface SiteHeaderProps {
  readonly current?: 'labs' | 'demos';
  /** Set if the page covers a cluster, and returns to it. */
  readonly onClose?: () => void;
  /** Replaces the links to the sections. */
  readonly children?: ReactNode;
}

function Sections({ current, onClose }: SiteHeaderProps) {
  // A SCORM package has no other pages.
  if (!hasManual()) return null;
  const sections = [
    // The query makes the browser load the full page, so that a lab doesn't start on the first page's swarm.
    ['labs', `?${CATALOG_HASH}`, t`Labs`],
    ['demos', '?demos', t`Failure demos`],
    ['teach', teachUrl(), t`Teach`],
    ['stack', '?stack', t`Test my stack`],
  ] as const;
  return (
    <>
      {sections.map(([name, address, label]) => (
        <a
          key={name}
          // Over a cluster, a link to the open page would do nothing. In a demo, it leads back to the gallery.
          href={onClose && name === current ? undefined : address}
          aria-current={name === current ? 'page' : undefined}
          onClick={
            onClose && name !== current ? (event) => void leaveTo(address, event) : undefined
          }
        >
          {label}
        </a>
      ))}
      <a href={manualUrl('start')} target="_blank" title={t`Opens in a new tab`}>{t`Manual`}</a>
    </>
  );
}

export function SiteHeader({ children, ...props }: SiteHeaderProps) {
  const { search, theme } = PAGE_ACTIONS;
  const isDark = usePage((s) => s.theme === 'dark');
  return (
    <header className="site-header">
      <Logo />
      <nav>{children ?? <Sections {...props} />}</nav>
      {/* The labs page has its own search field, which also finds the other pages. */}
      {props.current !== 'labs' && (
        <button
          type="button"
          className="site-search"
          aria-keyshortcuts={search.shortcut.name}
          onClick={search.run}
        >
          <Search size={14} aria-hidden /> {search.label}
        </button>
      )}
      <LanguageMenu />
      <button type="button" aria-label={theme.label} title={theme.label} onClick={theme.run}>
        {isDark ? <Sun size={16} aria-hidden /> : <Moon size={16} aria-hidden />}
      </button>
      {props.onClose && (
        <button type="button" aria-label={t`Close`} title={t`Close`} onClick={props.onClose}>
          <X size={18} aria-hidden />
        </button>
      )}
    </header>
  );
}
