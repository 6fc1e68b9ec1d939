import { lazy, Suspense, useEffect, useReducer, type ComponentType } from 'react'

import { loadLazyTexts } from '../../../i18n/translator.ts'
import { ErrorBoundary } from './ErrorBoundary.tsx'

/**
 * `React.lazy` with its own Suspense boundary. Renders nothing while the chunk and its texts load, or if that fails,
 * which `src/web/boot/loading-notice.ts` reports.
 */
export function lazyComponent<P extends object>(
  importComponent: () => Promise<ComponentType<P>>,
): ComponentType<P> {
  let loading: Promise<ComponentType<P>> | undefined
  const load = () =>
    (loading ??= Promise.all([importComponent(), loadLazyTexts()]).then(
      ([component]) => component,
      () => Nothing,
    ))
  const Body = lazy(async () => ({ default: await load() }))

  return function Lazy(props: P) {
    const [, rerender] = useReducer((count: number) => count + 1, 0)
    return (
      <Suspense fallback={<Loading load={load} onLoad={rerender} />}>
        <ErrorBoundary>
          <Body {...props} />
        </ErrorBoundary>
      </Suspense>
    )
  }
}

/** React keeps a fallback on screen for 300 ms unless its boundary renders again. `onLoad` does that, so a fast chunk appears at once. */
function Loading({ load, onLoad }: { readonly load: () => Promise<unknown>; readonly onLoad: () => void }) {
  useEffect(() => void load().then(onLoad), [load, onLoad])
  return null
}

function Nothing() {
  return null
}
