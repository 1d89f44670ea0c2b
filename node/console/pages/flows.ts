// The flows by origin: /flows, with the filters origin, importer, exporter and period.
export {showFlows} from '../flows/flows_page';
