import { Component, type ReactNode } from 'react'

import { getTranslator } from '../../i18n/translator.ts'
import styles from './StatusPanel.module.css'
import { langFromTag } from '../../base/lang.ts'
import { loadedLangOrDefault } from '../../i18n/texts.ts'

/** Top-level React error boundary: shows the error message and a reload button. */
export class ErrorBoundary extends Component<
  { readonly children: ReactNode },
  { readonly failed: string | null }
> {
  override state: { readonly failed: string | null } = { failed: null }

  static getDerivedStateFromError(error: unknown): { readonly failed: string } {
    return { failed: error instanceof Error ? error.message : String(error) }
  }

  override render(): ReactNode {
    if (this.state.failed === null) return this.props.children
    const t = getTranslator(loadedLangOrDefault(langFromTag(document.documentElement.lang)))
    return (
      <section className={styles.panel} role="alert">
        <h2>{t('shell.crashedTitle')}</h2>
        <p lang="en">{this.state.failed}</p>
        <button type="button" className={styles.reload} onClick={() => location.reload()}>
          {t('shell.reload')}
        </button>
      </section>
    )
  }
}
