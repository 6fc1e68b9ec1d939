/** Labels of the links to this feature. */
const logTableLabels = {
  title: 'Start from these logs',
  about: 'Type a table like the paper’s Figure 7. See who can be elected, and whether it can happen.',
  homework: 'Assign homework',
  homeworkAbout: 'Share one link. Each student can get a different table of logs to solve.',
  back: 'Back to the table',
}

export const texts = { logTableLabels }

declare module '../../../../i18n/catalog.ts' {
  interface Catalogs {
    readonly logTableLabels: typeof logTableLabels
  }
}
