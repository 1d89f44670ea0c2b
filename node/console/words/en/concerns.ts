// The English texts around concerns that only the full console needs. The texts of the concerns themselves are in
// ../concerns/en.json, because the public page loads them on demand.
export const concernTexts = {
  concerns_view: 'View concerns',
};
