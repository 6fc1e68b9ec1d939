import { branchTexts } from './branches.ts'
import { jumpMenuTexts } from './jump.ts'
import { panelTexts } from './panels.ts'
import { safetyRuleTexts } from './rules.ts'
import { appShellTexts } from './shell.ts'
import { stageTexts } from './stage.ts'
import { timelineTexts } from './timeline.ts'
import { whyCardTexts } from './why-card.ts'

export const catalogs = {
  shell: appShellTexts,
  stage: stageTexts,
  timeline: timelineTexts,
  jump: jumpMenuTexts,
  branches: branchTexts,
  panel: panelTexts,
  why: whyCardTexts,
  rules: safetyRuleTexts,
}
