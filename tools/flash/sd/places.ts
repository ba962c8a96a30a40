/** Names on the boot partition, and where the board mounts it. */

/** On the board, both with Bookworm and with Trixie. */
export const BOARD_MOUNT = '/boot/firmware';
/** What the first boot needs; it is gone after it. */
export const PAYLOAD_FOLDER = 'roost';
export const SCRIPT_NAME = 'first-boot.sh';
/** What the first boot did, for whoever puts the card into a laptop. */
export const REPORT_NAME = 'roost-first-boot.txt';
/** First words of every file that only this program writes. */
export const MARK = 'Written by roost flash --sd';
