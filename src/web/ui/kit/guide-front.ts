import { createContext, type ReactNode } from 'react'

/** What stands in the place of the guide's catalogue, as the report of a night on call does. */
export const GuideFront = createContext<ReactNode>(null)
