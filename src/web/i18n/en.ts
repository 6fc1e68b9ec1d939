import { branchTexts } from './en/branches.ts'
import { jumpMenuTexts } from './en/jump.ts'
import { panelTexts } from './en/panels.ts'
import { safetyRuleTexts } from './en/rules.ts'
import { appShellTexts } from './en/shell.ts'
import { stageTexts } from './en/stage.ts'
import { timelineTexts } from './en/timeline.ts'
import { whyCardTexts } from './en/why-card.ts'

/** English catalogs of the main bundle. Panels load their own; see `BilingualCatalog`. */
export const en = {
  shell: appShellTexts,
  stage: stageTexts,
  timeline: timelineTexts,
  jump: jumpMenuTexts,
  branches: branchTexts,
  panel: panelTexts,
  why: whyCardTexts,
  rules: safetyRuleTexts,
} as const
