/**
 * Ctrl-C. Interrupts the command whose number follows, or else the foreground command, or else the newest running one.
 */
export const CTRL_C = '\u0003'
/** Ctrl-D. Ends the standard input of the foreground command. */
export const CTRL_D = '\u0004'
/** Ctrl-Z. Moves the foreground command to the background, as with `&`. */
export const CTRL_Z = '\u001a'
/**
 * The maximum length of a command line. Recordings with longer lines are rejected, so the terminal does not create
 * them.
 */
export const MAX_COMMAND_LENGTH = 65_536
