import type { StoryWording } from '../story-wording.ts'

export const storyWording: StoryWording = {
  // Conditions are written in English. To translate them, build a sentence from `syntax`.
  formatGoal: ({ text }) => text,
  formatAlert: (alert) => `${alert} is firing. `,
  goalInstructions: {
    writes: () => 'Make writes succeed again.',
    writesAndUpToDate: () => 'Make writes succeed, and bring every member up to date.',
    leader: () => 'Get a leader elected again.',
    upToDate: () => 'Bring every member up to date.',
    memberLeads: (name) => `Make ${name} the leader.`,
    memberRemoved: (name) => `Remove ${name} from the cluster.`,
  },
  questions: {
    keyVersion: ({ history, choices }) => ({
      given: `color has had ${history}, in this order. Now it is put again.`,
      question: 'Which version will it have?',
      choices,
      explanation:
        'It has version {version of color}: a deletion resets the version. The revision is {revision}, and never resets.',
    }),
    walFirstEntry: ({ choices, hex }) => ({
      given: 'A new WAL segment is named {newest log file of n1}.',
      question: 'Which entry does it start with?',
      choices,
      explanation: `It starts with entry {entry of color=blue}. The second half of its name is that number, and \`${hex}\` is hexadecimal.`,
    }),
    voteGrant: ({ candidate, voter, isYes }) => ({
      given: `${candidate} asks ${voter} for its vote. Their logs end with {end of ${candidate}} and {end of ${voter}}: term, then index.`,
      question: `What does ${voter} say?`,
      choices: ['Yes', 'No'],
      explanation: isYes
        ? `Yes: ${candidate}’s log is at least as up to date as ${voter}’s.`
        : `No: ${voter}’s log is more up to date. Terms are compared first, then length.`,
    }),
    isCommitted: ({ isYes }) => ({
      given:
        'Red is on {how many have color=red on disk} disks of five. The leader knows of {how many have confirmed color=red}.',
      question: 'Is red committed?',
      choices: ['Yes', 'Not yet'],
      explanation: isYes
        ? 'Yes: the leader knows of more than half.'
        : 'Not yet: the leader has to know of {quorum}. What it has not heard does not count.',
    }),
    faultTolerance: ({ choices }) => ({
      given: 'There are {voters} members, and {how many are up} are up.',
      question: 'How many more can fail while writes still succeed?',
      choices,
      explanation:
        'A write needs {quorum} of {voters}. With {quorum} left, writing red succeeds; with one fewer, writing blue gets no response.',
    }),
  },
}
