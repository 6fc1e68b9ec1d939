/** Labels of the links to this feature, which every visit loads. */
export const texts = {
  title: 'Start from these logs',
  about: 'Type a table like the paper’s Figure 7. See who can be elected, and whether it can happen.',
  homework: 'Assign homework',
  homeworkAbout: 'Share one link. Each student can get a different table of logs to solve.',
  back: 'Back to the table',
}
