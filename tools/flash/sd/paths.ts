/** File names on the boot partition, and its mount point on the board. */

/** The same on Bookworm and Trixie. */
export const BOARD_MOUNT = '/boot/firmware';
/** Holds the files for the first boot, and is removed afterwards. */
export const PAYLOAD_FOLDER = 'roost';
export const SCRIPT_NAME = 'first-boot.sh';
/** The first boot's log, readable by putting the card into a computer. */
export const REPORT_NAME = 'roost-first-boot.txt';
/** Marks the files that this program wrote. */
export const MARK = 'Written by roost flash --sd';
