/** Labels of the links to this feature, which every visit loads. */
export const texts = {
  assignment: 'Create an assignment',
  assignmentAbout: 'Choose a starting point and a goal. Students send their solutions back as links.',
  captions: 'Write captions',
  captionsAbout: 'Add your own captions to a run, and share it as a step-by-step story.',
  script: 'Run a script or a story',
  scriptAbout: 'Paste a lab script or a Markdown story, and watch it play.',
  grades: 'Grade submissions',
  gradesAbout: 'Paste your students’ links. Each one is replayed and checked against the goal.',
  assignmentTab: 'Task',
  captionsTab: 'Story',
  scriptTab: 'Script',
  gradesTab: 'Grades',
  receivedTab: 'Task',
}
