/** The name that connects the codec with the picture. */
export const APPLICATION_NAME = 'kubernetes'
