import type { SimMicros } from '../../position.ts'
import type { CompletionView, ConsoleView, LifeStep } from './console.ts'
import type { DrillView, DrillQuestion } from './drill.ts'
import type { DataDirView, DataDirQuestion, DiskFilesView, DiskQuestion } from './disk.ts'
import type { PowerView, PowerQuestion, ReplayView, ReplayQuestion } from './disk.ts'
import type { RevisionsView, KeysQuestion } from './keys.ts'
import type { DbPagesView, PagesQuestion } from './pages.ts'
import type { Card } from '../../claims/card.ts'
import type { Deciding } from '../../claims/deciding.ts'
import type { MembersView, MembersQuestion } from './members.ts'
import type { MetricsView, MetricsQuestion, ScrapeQuestion } from './metrics.ts'
import type { WhyQuestion } from './why.ts'

/**
 * What a lens asks the worker at one position of the run: things too large or too rarely wanted to travel with the frames.
 * One line a lens in both unions; `about` ties a question to its view.
 */
export type LensQuestion =
  | DiskQuestion
  | PowerQuestion
  | ReplayQuestion
  | DataDirQuestion
  | KeysQuestion
  | PagesQuestion
  | { readonly about: 'console' }
  /** Of the line with this number, as far as `until`: what was seen of the run. */
  | { readonly about: 'life'; readonly line: number; readonly until: SimMicros }
  | { readonly about: 'completion'; readonly text: string; readonly caret: number }
  | MembersQuestion
  | MetricsQuestion
  | ScrapeQuestion
  | DrillQuestion
  | WhyQuestion

export type LensAnswer =
  | { readonly about: 'disk'; readonly disk: DiskFilesView }
  | { readonly about: 'power'; readonly power: PowerView | null }
  | { readonly about: 'replay'; readonly replay: ReplayView | null }
  | { readonly about: 'data-dir'; readonly dataDir: DataDirView }
  | { readonly about: 'keys'; readonly keys: RevisionsView }
  | { readonly about: 'pages'; readonly pages: DbPagesView }
  | { readonly about: 'console'; readonly console: ConsoleView }
  | { readonly about: 'life'; readonly steps: readonly LifeStep[] }
  | { readonly about: 'completion'; readonly completion: CompletionView }
  | { readonly about: 'members'; readonly members: MembersView }
  | { readonly about: 'metrics'; readonly metrics: MetricsView }
  /** null: the member does not answer. */
  | { readonly about: 'scrape'; readonly text: string | null }
  | { readonly about: 'drill'; readonly drill: DrillView }
  /** null where there is nothing to explain. */
  | { readonly about: 'why'; readonly card: Card | null; readonly code: Deciding | null }

/** The view that answers a question. */
export type AnswerOf<Q extends LensQuestion> = Extract<LensAnswer, { readonly about: Q['about'] }>
