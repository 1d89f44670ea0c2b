// /enrol#TOKEN: a trader creates its key with the link from its office.
export {showEnrolment} from '../enrolment/enrol';
