import { createContext } from 'react'

/** Whether the page has its column at the stage's right, with the list of what happened and the open card. */
export const ColumnContext = createContext(false)
