import type { TranslatedCatalog } from './catalog.ts'
import type { en } from './en.ts'
import { branchTexts } from './zh/branches.ts'
import { jumpMenuTexts } from './zh/jump.ts'
import { panelTexts } from './zh/panels.ts'
import { safetyRuleTexts } from './zh/rules.ts'
import { appShellTexts } from './zh/shell.ts'
import { stageTexts } from './zh/stage.ts'
import { timelineTexts } from './zh/timeline.ts'
import { whyCardTexts } from './zh/why-card.ts'

export const zh: { readonly [A in keyof typeof en]: TranslatedCatalog<(typeof en)[A]> } = {
  shell: appShellTexts,
  stage: stageTexts,
  timeline: timelineTexts,
  jump: jumpMenuTexts,
  branches: branchTexts,
  panel: panelTexts,
  why: whyCardTexts,
  rules: safetyRuleTexts,
}
