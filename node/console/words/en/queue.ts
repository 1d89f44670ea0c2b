// The English texts of the work queue, lists and search.
export const queueTexts = {};
