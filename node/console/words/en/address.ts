// English texts for a parameter of the page's address that cannot be read.

export const addressTexts = {
  address_unreadable: 'This part of the web address is not valid:',
  address_continue: 'Open the page without it',
  address_repeated: 'Each filter can appear only once.',
  address_unknown: 'This page accepts only these filters: {allowed}.',
  address_no_filters: 'This page accepts no filters in its address.',
  address_choice: 'Use one of these values: {allowed}.',
  address_refused: 'This page cannot use this filter or its value. Check the spelling.',
  address_number: 'Use a whole number, such as 20.',
  address_count: 'Use a whole number above 0.',
  address_year: 'Use a year with four digits, such as 2026.',
  address_month: 'Write the year and then the month, such as 2026-11.',
  address_application: 'None of your recent applications has this number.',
  address_damaged: 'This web address is damaged. Check that you copied the whole link.',
};
