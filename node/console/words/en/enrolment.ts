// The English texts of sign-in, enrolment and the list of traders.
export const enrolmentTexts = {};
