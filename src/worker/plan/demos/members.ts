import type { DemoId } from '../../../model/steps/demos.ts'
import { NOT_FOUND } from '../rehearsal.ts'
import type { DemoScript } from '../script.ts'

export const MEMBER_DEMOS: Readonly<Record<DemoId<'members'>, DemoScript>> = {
  'add-member': { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  'replace-member': { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
  'catch-up': { attempt: () => NOT_FOUND, whatIf: () => NOT_FOUND },
}
