import { createContext, type ReactNode } from 'react'

/** What has the guide's tab while the reader makes something of his own, or works on a task that he was sent. */
export const OwnLens = createContext<{ readonly title: string; readonly body: ReactNode } | null>(null)
