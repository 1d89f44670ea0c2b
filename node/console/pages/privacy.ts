// The office's personal data and its erasure, for administrators.
export {showPrivacy} from '../privacy/privacy_page';
