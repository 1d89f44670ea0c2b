// The office's activity log, for administrators.
export {showActivity} from '../activity/activity_page';
