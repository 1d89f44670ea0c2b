// Assembles all English texts of the web console from the files in en/.
import concernKindTexts from 'generated/concerns.json';

import checkTexts from './checks/en.json';
import {actionTexts} from './en/actions';
import {activityTexts} from './en/activity';
import {addressTexts} from './en/address';
import {anomalyTexts} from './en/anomalies';
import {auditTexts} from './en/audit';
import {batchTexts} from './en/batches';
import {certificateTexts} from './en/certificate';
import {concernTexts} from './en/concerns';
import {confidentialityTexts} from './en/confidentiality';
import {contactsTexts} from './en/contacts';
import {correctionTexts} from './en/corrections';
import {custodyTexts} from './en/custody';
import {custodyPageTexts} from './en/custody_page';
import {documentTexts} from './en/documents';
import {dutyTexts} from './en/duties';
import {enrolmentTexts} from './en/enrolment';
import {eventTexts} from './en/events';
import {evidenceTexts} from './en/evidence';
import {explorerTexts} from './en/explorer';
import {fieldTexts} from './en/fields';
import {flowTexts} from './en/flows';
import {formsTexts} from './en/forms';
import {frameTexts} from './en/frame';
import {governanceTexts} from './en/governance';
import {governanceActionTexts} from './en/governance_actions';
import {issuingTexts} from './en/issuing';
import {keyTexts} from './en/keys';
import {nameTexts} from './en/names';
import {peopleTexts} from './en/people';
import {printingTexts} from './en/printing';
import {privacyTexts} from './en/privacy';
import {processTexts} from './en/process';
import {publicEnglish} from './en/public';
import {queueTexts} from './en/queue';
import {recordingTexts} from './en/recording';
import {recordTexts} from './en/records';
import {registerTexts} from './en/registers';
import {shipmentTexts} from './en/shipments';
import {signingTexts} from './en/signing';
import {statisticsTexts} from './en/statistics';
import {stockTexts} from './en/stock';
import {tableTexts} from './en/tables';
import {traderTexts} from './en/trader';
import {warningTexts} from './en/warnings';

export const english = {
  ...publicEnglish,
  ...checkTexts,
  ...nameTexts,
  ...actionTexts,
  ...addressTexts,
  ...dutyTexts,
  ...anomalyTexts,
  ...warningTexts,
  ...concernKindTexts,
  ...concernTexts,
  ...registerTexts,
  ...printingTexts,
  ...keyTexts,
  ...peopleTexts,
  ...confidentialityTexts,
  ...statisticsTexts,
  ...tableTexts,
  ...signingTexts,
  ...shipmentTexts,
  ...frameTexts,
  ...formsTexts,
  ...batchTexts,
  ...fieldTexts,
  ...queueTexts,
  ...issuingTexts,
  ...stockTexts,
  ...traderTexts,
  ...enrolmentTexts,
  ...certificateTexts,
  ...correctionTexts,
  ...governanceTexts,
  ...governanceActionTexts,
  ...recordingTexts,
  ...recordTexts,
  ...explorerTexts,
  ...eventTexts,
  ...custodyTexts,
  ...custodyPageTexts,
  ...flowTexts,
  ...evidenceTexts,
  ...auditTexts,
  ...activityTexts,
  ...privacyTexts,
  ...processTexts,
  ...contactsTexts,
  ...documentTexts,
};
