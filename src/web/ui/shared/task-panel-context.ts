import { createContext, type ReactNode } from 'react'

/** A feature's tool beside the stage, such as an editor or an incident report. It becomes the first panel. */
export interface TaskPanel {
  readonly title: string
  readonly body: ReactNode
  /** Whether the side panel starts at its maximum width. */
  readonly isWide?: boolean
  /** Whether the stage only previews what the user writes in the panel. */
  readonly isStagePreview?: boolean
  /** Resolves to the link to what the user writes in the panel, which Share then offers instead of the preview's run. Null after it has said why there is none. */
  readonly getLink?: (() => Promise<string | null>) | undefined
  /**
   * Replaces the caption area.
   * @param withNotices Wraps content so that the page's notices are shown with it.
   */
  readonly renderCaption?: (
    defaultCaption: ReactNode,
    withNotices: (content: ReactNode) => ReactNode,
  ) => ReactNode
}

/** The page's task panel, or null if it has none. A feature's `LayoutWrapper` provides it. */
export const TaskPanelContext = createContext<TaskPanel | null>(null)
