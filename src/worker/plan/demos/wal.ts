import type { DemoId } from '../../../model/steps/demos.ts'
import { NOT_FOUND } from '../rehearsal.ts'
import type { DemoScript } from '../script.ts'

export const WAL_DEMOS: Readonly<Record<DemoId<'wal'>, DemoScript>> = {
  'wal-rotation': { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  snapshot: { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  purge: { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  'crash-recovery': { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
}
