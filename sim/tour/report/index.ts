/** Entry point for the HTML report and the pictures of a comparison. */

export { renderComparison } from './comparison.ts';
export { algorithmPictures } from './pictures.ts';
