/** Labels of the links to this feature, which every visit loads. */
export const texts = {
  assignment: 'Create an assignment',
  assignmentAbout: 'Choose a starting point and a goal. Students send their solutions back as links.',
  script: 'Run a script or a story',
  scriptAbout: 'Paste a lab script or a Markdown story, and watch it play.',
  grades: 'Grade submissions',
  gradesAbout: 'Paste your students’ links. Each one is replayed and checked against the goal.',
  assignmentTab: 'Task',
  scriptTab: 'Script',
  gradesTab: 'Grades',
  receivedTab: 'Task',
}
