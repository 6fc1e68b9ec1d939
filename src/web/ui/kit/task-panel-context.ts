import { createContext, type ReactNode } from 'react'

/** The tab title and content of the page's own tool, such as an editor or an incident report. Null if it has none. */
export const TaskPanelContext = createContext<{
  readonly title: string
  readonly body: ReactNode
} | null>(null)
