import { actionTexts } from './actions.ts'
import { jumpMenuTexts } from './jump.ts'
import { panelTexts } from './panels.ts'
import { safetyRuleTexts } from './rules.ts'
import { appShellTexts } from './shell.ts'
import { pictureTexts } from './picture.ts'
import { stageTexts } from './stage.ts'
import { timelineTexts } from './timeline.ts'
import { whyCardTexts } from './why-card.ts'
import { guideTexts } from './guide.ts'
import { loadingTexts } from './loading.ts'
import { members } from './members.ts'
import { searchTexts } from './search.ts'
import { showMeTexts } from './show-me.ts'
import { teachTexts } from './teach.ts'
import { tourTexts } from './tour.ts'

/** The message catalogs by UI area. */
export const catalogs = {
  shell: appShellTexts,
  picture: pictureTexts,
  stage: stageTexts,
  actions: actionTexts,
  timeline: timelineTexts,
  jump: jumpMenuTexts,
  panel: panelTexts,
  why: whyCardTexts,
  rules: safetyRuleTexts,
  guide: guideTexts,
  loading: loadingTexts,
  members,
  search: searchTexts,
  showMe: showMeTexts,
  teach: teachTexts,
  tour: tourTexts,
} as const
