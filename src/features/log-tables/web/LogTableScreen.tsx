import type { Route } from '../../../web/session/route.ts'
import { LogTablePage } from './LogTablePage.tsx'
import { StudentStart } from './StudentStart.tsx'
import { ContentPage } from '../../../web/app/ContentPage.tsx'

/** The page "Start from these logs", or the start of a class's exercise on it. */
export function LogTableScreen({ route }: { readonly route: Route<'logs'> }) {
  return (
    <ContentPage width="full">
      {route.classSeed === null ? (
        <LogTablePage route={route} />
      ) : (
        <StudentStart classSeed={route.classSeed} author={route.author ?? ''} />
      )}
    </ContentPage>
  )
}
