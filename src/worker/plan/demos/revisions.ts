import type { DemoId } from '../../../model/steps/demos.ts'
import { NOT_FOUND } from '../rehearsal.ts'
import type { DemoScript } from '../script.ts'

export const REVISION_DEMOS: Readonly<Record<DemoId<'revisions'>, DemoScript>> = {
  'revision-history': { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  'read-the-past': { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  compaction: { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
}
