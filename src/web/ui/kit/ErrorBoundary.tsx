import { Component, type ReactNode } from 'react'

import controls from './controls.module.css'
import styles from './ErrorBoundary.module.css'
import { useT } from './use-t.ts'

interface Props {
  readonly children: ReactNode
  /** Rendered with the error message. */
  readonly fallback?: ReactNode
}

/** Replaces children that fail to render with a message and a retry button. The run is in the session, so it survives. */
export class ErrorBoundary extends Component<Props> {
  override state: { readonly message: string | null } = { message: null }

  static getDerivedStateFromError(error: unknown) {
    return { message: error instanceof Error ? error.message : String(error) }
  }

  /** Reports the error as uncaught, so that it still fails any test. */
  override componentDidCatch(error: unknown): void {
    reportError(error)
  }

  override render(): ReactNode {
    const { message } = this.state
    if (message === null) return this.props.children
    return (
      <Failure message={message} onRetry={() => this.setState({ message: null })}>
        {this.props.fallback}
      </Failure>
    )
  }
}

function Failure({
  message,
  onRetry,
  children,
}: {
  readonly message: string
  readonly onRetry: () => void
  readonly children: ReactNode
}) {
  const t = useT('shell')
  return (
    <div className={styles.failure} role="alert">
      {t('renderFailed')}
      <code translate="no">{message}</code>
      <button type="button" className={controls.button} onClick={onRetry}>
        {t('retry')}
      </button>
      {children}
    </div>
  )
}
