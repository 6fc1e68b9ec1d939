import type { Route } from '../session/route.ts'
import { LogTablePage } from '../ui/log-table/LogTablePage.tsx'
import { StudentStart } from '../ui/log-table/StudentStart.tsx'
import { ContentPage } from './ContentPage.tsx'

/** The page "Start from these logs", or the start of a class's exercise on it. */
export function LogTableScreen({ route }: { readonly route: Extract<Route, { page: 'logs' }> }) {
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
