// The English texts of the scheme's membership and its peer review.
export const processTexts = {
  participants_connected: 'Using this ledger',
  countries_represented: 'Countries represented',
  countries_several: 'Participants that represent several countries',
  countries_separator: ', ',
  countries_all: '{count} countries: {list}',
  countries_some: '{count} countries, including: {list}',
  countries_unnamed: '{count} countries. The ledger does not list their names.',
  countries_further: 'Also represents: {list}',
  participant_office: 'Position in the Kimberley Process',
  party_ALL: 'All participants',

  nav_reviews: 'Review visits',
  reviews_lead:
      'In a review visit, a team from other governments, industry and civil society examines how a participant ' +
      'controls its diamond trade. Each participant is visited once in each round.',
  reviews_restricted:
      'On this network, only participants and observers can read the text of recommendations, and reports that ' +
      'are not public. This page lists routine visits, other reviews whose report is final, and the status of ' +
      'published recommendations.',
  reviews_view: 'View reviews and recommendations',
  list_visits: 'Review visits by participant',
  list_visits_empty: 'No current participant matches this selection.',
  visits_made: 'With a recorded visit',
  visits_share: '{count} of {all}',
  visits_planned: 'Visits planned',
  visits_outstanding: 'Visits outstanding in this round',
  visits_round: 'Current round',
  visit_outstanding: 'Visit outstanding',
  visit_planned: 'Visit planned',
  visit_made: 'Visited',
  visit_last: 'Last visit ended on',
  visit_next: 'Start of the planned visit',
  record_occasion: 'Review or other occasion',
  record_updated: 'Last progress report',
  recommendations_progress: 'Progress on recommendations',
  recommendations_verified:
      '“Done” means that the party responsible has reported the work as complete. “Verified” means that another ' +
      'participant has checked it.',
  table_of_visits: 'Review visits by participant',
  table_of_public_reviews: 'Review visits and missions',
  table_of_public_recommendations: 'Recommendations',
};
