import { actionTexts } from './actions.ts'
import { branchTexts } from './branches.ts'
import { jumpMenuTexts } from './jump.ts'
import { panelTexts } from './panels.ts'
import { safetyRuleTexts } from './rules.ts'
import { appShellTexts } from './shell.ts'
import { pictureTexts } from './picture.ts'
import { stageTexts } from './stage.ts'
import { timelineTexts } from './timeline.ts'
import { whyCardTexts } from './why-card.ts'
import { consoleTexts } from './console.ts'
import { disk } from './disk.ts'
import { embedDialogTexts } from './embed-dialog.ts'
import { failoverChartTexts } from './failover-chart.ts'
import { galleryTexts } from './gallery.ts'
import { guideTexts } from './guide.ts'
import { staticGuideTexts } from './guide-pages.ts'
import { helpTexts } from './help.ts'
import { keys } from './keys.ts'
import { legendTexts } from './legend.ts'
import { loadingTexts } from './loading.ts'
import { members } from './members.ts'
import { newClusterTexts } from './new-cluster.ts'
import { searchTexts } from './search.ts'
import { showMeTexts } from './show-me.ts'
import { sideBySideTexts } from './side-by-side.ts'
import { storyFigure } from './story-figure.ts'
import { teachTexts } from './teach.ts'
import { tourTexts, tourCaptions } from './tour.ts'
import { walRecordTexts } from './wal-records.ts'

export const catalogs = {
  shell: appShellTexts,
  picture: pictureTexts,
  stage: stageTexts,
  actions: actionTexts,
  timeline: timelineTexts,
  jump: jumpMenuTexts,
  branches: branchTexts,
  panel: panelTexts,
  why: whyCardTexts,
  rules: safetyRuleTexts,
  console: consoleTexts,
  disk,
  embedDialog: embedDialogTexts,
  failoverChart: failoverChartTexts,
  gallery: galleryTexts,
  guide: guideTexts,
  guidePages: staticGuideTexts,
  help: helpTexts,
  keys,
  legend: legendTexts,
  loading: loadingTexts,
  members,
  newCluster: newClusterTexts,
  search: searchTexts,
  showMe: showMeTexts,
  sideBySide: sideBySideTexts,
  storyFigure,
  teach: teachTexts,
  tour: tourTexts,
  tourCaptions,
  walRecords: walRecordTexts,
}
