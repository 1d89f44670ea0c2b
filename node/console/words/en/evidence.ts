// The English texts of the evidence pages.
export const evidenceTexts = {
  evidence_server_invalid: 'The server sent an evidence file that is not valid ({why}). Try another server.',
  evidence_server_other: 'The server sent the evidence file of another certificate or network. Try another server.',
};
