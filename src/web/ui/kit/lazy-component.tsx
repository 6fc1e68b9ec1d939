import { lazy, Suspense, useEffect, useReducer, useState, type ComponentType } from 'react'

import { useT } from './use-t.ts'
import controls from './controls.module.css'
import { withTranslations } from '../../../i18n/texts.ts'

interface BodyProps<P> {
  readonly props: P
  readonly onRetry: () => void
}

/** `React.lazy` with its own Suspense boundary. Renders nothing while the chunk and its texts load, and an error with a retry button if that fails. */
export function lazyComponent<P extends object>(
  importComponent: () => Promise<ComponentType<P>>,
): ComponentType<P> {
  const load = () => withTranslations(importComponent())
  const createBody = (): ComponentType<BodyProps<P>> =>
    lazy<ComponentType<BodyProps<P>>>(async () => {
      try {
        const Loaded = await load()
        return { default: ({ props }) => <Loaded {...props} /> }
      } catch {
        // React.lazy caches its result, so another attempt needs a new one.
        latest = createBody()
        return { default: LoadError }
      }
    })
  let latest = createBody()

  return function Lazy(props: P) {
    const [Body, setBody] = useState(() => latest)
    const [, rerender] = useReducer((count: number) => count + 1, 0)
    return (
      <Suspense fallback={<Loading load={load} onLoad={rerender} />}>
        <Body props={props} onRetry={() => setBody(() => latest)} />
      </Suspense>
    )
  }
}

/** React keeps a fallback on screen for 300 ms unless its boundary renders again. `onLoad` does that, so a fast chunk appears at once. */
function Loading({ load, onLoad }: { readonly load: () => Promise<unknown>; readonly onLoad: () => void }) {
  useEffect(() => void load().then(onLoad, onLoad), [load, onLoad])
  return null
}

function LoadError({ onRetry }: { readonly onRetry: () => void }) {
  const t = useT()
  return (
    <p role="alert">
      {t('shell.partFailed')}{' '}
      <button type="button" className={controls.button} onClick={onRetry}>
        {t('shell.tryAgain')}
      </button>
    </p>
  )
}
