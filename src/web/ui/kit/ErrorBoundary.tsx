import type { ReactNode } from 'react'
import { ErrorBoundary as Boundary, getErrorMessage, type FallbackProps } from 'react-error-boundary'

import controls from './controls.module.css'
import styles from './ErrorBoundary.module.css'
import { useT } from './use-t.ts'

interface Props {
  readonly children: ReactNode
  /** Rendered with the error message. */
  readonly fallback?: ReactNode
}

/** Replaces children that fail to render with a message and a retry button. The run is in the session, so it survives. */
export function ErrorBoundary({ children, fallback }: Props) {
  return (
    <Boundary
      fallbackRender={(props) => <Failure {...props}>{fallback}</Failure>}
      // Reports the error as uncaught, so that it still fails any test.
      onError={(error) => reportError(error)}
    >
      {children}
    </Boundary>
  )
}

function Failure({ error, resetErrorBoundary, children }: FallbackProps & { readonly children: ReactNode }) {
  const t = useT('shell')
  return (
    <div className={styles.failure} role="alert">
      {t('renderFailed')}
      <code translate="no">{getErrorMessage(error)}</code>
      <button type="button" className={controls.button} onClick={resetErrorBoundary}>
        {t('retry')}
      </button>
      {children}
    </div>
  )
}
