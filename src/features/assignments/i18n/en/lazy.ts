import { pluralize } from '../../../../i18n/en/phrases.ts'
import { GRADE_TEXTS, type GradeTexts } from '../../model/grade-texts.ts'

/** Texts for the script editor, grading and received assignments. */
const authoring = {
  inTheLink: 'the link is all they need',
  withoutSolution: (p: { lines: string }) => `without lines ${p.lines}, which have your solution`,
  copyWithSolution: 'Copy a link with the solution',
  playIt: 'Play it in a new tab',
  saveMd: 'Save as .md',
  playing: 'Running…',
  seconds: (p: { s: string }) => `${p.s} s`,

  more: (p: { n: number }) => `and ${p.n} more`,

  sent: 'Someone sent you this assignment. The text was written by the sender.',
  sentBy: (p: { name: string }) =>
    `This assignment is signed “${p.name}”. The text was written by the sender.`,
  goal: 'Goal',
  youHave: 'You have',
  everything: 'the stage with its tools, and a console',
  waits: 'Time is paused until you begin.',
  begin: 'Begin',
  clockStarts: 'the clock starts',
  showSolution: 'Show the solution',
  solved: 'Solved.',
  solvedBy: (p: { n: number; s: string }) =>
    `It took ${p.n} ${pluralize(p.n, 'action', 'actions')} and ${p.s} s.`,
  sendBack: 'Copy submission link',
  sendUnsolved: 'Copy a link to hand it in unsolved',
  sendHint: 'copies a link to your run',
  sendHow: 'Paste the link into your reply to the sender.',
  again: 'Try it again',
  watching: 'This is the author’s solution.',
  backToMine: 'Back to my run',
  mine: 'you',
  thisRun: 'this run',
  author: 'author',
  took: 'time to solve',
  silent: 'without service',
  lines: 'commands typed',
  actions: 'actions',
  failed: 'failed writes',
  lost: 'acknowledged writes lost',
  leaderless: 'without a leader',
  noLeader: 'Each tick is an action. Where the line is hollow, there was no leader.',
  noWrites: 'Each tick is an action. Where the line is hollow, no write was acknowledged.',

  earlierDrafts: 'Earlier drafts',
  draftsIntro:
    'These drafts are stored in this browser, with their solutions. On a shared computer, delete yours.',
  draftOpen: 'open now',
  draftDeleted: 'deleted',
  draftOutdated: 'its last changes were not saved',
  deleteDraft: (p: { name: string }) => `Delete “${p.name}”`,
  restoreDraft: (p: { name: string }) => `Restore and open “${p.name}”`,
  leftOut: (p: { lines: string }) => `Students do not get the hatched lines, ${p.lines}.`,
  scriptHead: 'A script, or a story in Markdown',
  suggestions: 'Suggestions; Tab accepts the first',
  someScript: 'A script',
  scriptEnd: 'The script has ended.',
  faultAt: (p: { line: number }) => `Line ${p.line}:`,
  warningAt: (p: { line: number; text: string }) => `Warning, line ${p.line}: ${p.text}.`,
  seedSkipped: (p: { used: number; seed: number; line: number; text: string }) =>
    `It plays with seed ${p.used}, because seed ${p.seed} stops at line ${p.line}: ${p.text}.`,
  plays: 'It runs.',
  playsHow: 'The stage shows the cluster after the line with the cursor.',

  gradeHead: 'Grade submissions',
  paste: 'Paste the links from a spreadsheet, a chat or mail. To label a link, type on its line',
  addFiles: 'Add files…',
  pasteMore: 'Edit the links',
  grade: 'Grade',
  noLinks: 'Paste your students’ submission links.',
  staysHere: 'Each run is replayed in this tab. Nothing is sent anywhere.',
  grading: (p: { n: number; of: number }) => `${p.n} of ${p.of} graded.`,
  graded: (p: { n: number; of: number }) => `${p.n} of ${p.of} solved it.`,
  toReview: (p: { n: number }) => `${p.n} ${pluralize(p.n, 'needs', 'need')} your review.`,
  clickRow: 'Click a row to see that run at the deciding moment.',
  onStage: (p: { who: string; actions: string }) => `${p.who}, on the stage: ${p.actions}`,
  actionAt: (p: { what: string; s: string }) => `${p.what} (${p.s} s)`,
  fromStart: 'Watch it from the start',
  findName: 'Find a name',
  didNothing: 'no actions',
  saveCsv: 'Save CSV',
  pastedOrder: 'in the order you pasted',
  unread: 'Nothing to grade',
  taskId: (p: { id: string }) => `task id ${p.id}`,
  skipped: (p: { n: number }) => `Skipped ${p.n} ${pluralize(p.n, 'line', 'lines')} without a submission`,
  'too-many-megabytes': (p: { n: number }) => `A class list has at most ${p.n} megabytes. Grade it in parts.`,
  brokenMail:
    'This looks like the source of a mail, but cannot be read as one. Copy the text from your mail program.',
  'too-many-lines': (p: { n: number }) => `A class list has at most ${p.n} lines. Grade it in parts.`,
  'too-many-rows': (p: { n: number }) => `A class list has at most ${p.n} rows. Grade it in parts.`,
  archivedVersion: (p: { version: number }) =>
    `version ${p.version}, which has since changed or been removed`,
  'status-review': 'to review',
  'status-solved': 'solved it',
  'status-partial': 'partly solved',
  'status-unsolved': 'not solved',
  'status-invalid': 'not counted',
  'status-missing': 'no link',
  who: 'name',
  at: 'after',
  met: 'met',
  unmet: 'no credit',
  creditNote:
    '“–” means no credit. A condition that only limits the term or the elections, or that was true at the start, earns nothing by itself, even if the student saw a ✓.',
  close: 'Close',
  copied: 'Copied',
  copyLink: 'Copy link',
}

export const texts = { authoring, grades: GRADE_TEXTS }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly authoring: typeof authoring
    readonly grades: GradeTexts
  }
}
