// The English texts of the page /audit.
export const auditTexts = {
  audit_lead: 'You do not have to trust this server or its operator. You can make these checks on your own computer.',
  audit_readers_public: 'This ledger is public. You need no key and no permission for any of these checks.',
  audit_readers_members:
      'Only members can read this ledger in full. Anybody can make the first check, and can verify an evidence file ' +
      'that a member provides. The last section explains what each reader can check.',
  audit_proves: 'What this proves',
  audit_limits: 'What this does not prove',

  audit_genesis_title: '1. Check that this is the right network',
  audit_genesis_text:
      'The founding document (genesis document) lists the governments that started the network, and their keys. ' +
      'Your browser has calculated its digital fingerprint:',
  audit_genesis_differs:
      'This server reports a different fingerprint from that of the founding document that it sent. Do not trust ' +
      'this server. Use another participant’s server, and inform the Chair.',
  audit_genesis_compare:
      'Compare all of it with a fingerprint that a participant gave you in another way, such as by letter or by ' +
      'phone. If they differ, stop: the document is forged or belongs to another network. Certificate pages show the ' +
      'first 16 characters.',
  audit_genesis_download: 'Download the founding document',
  audit_genesis_proves:
      'You have the same founding document as that participant. The other two checks verify every signature against ' +
      'this document.',
  audit_genesis_limits:
      'This page comes from the server, so a dishonest server could display any fingerprint. The third check ' +
      'calculates the fingerprint independently.',

  audit_evidence_title: '2. Verify one certificate’s chain of custody',
  audit_evidence_text:
      'Open a certificate, go to its chain of custody and download the evidence file. The file contains every record ' +
      'in the chain and the validators’ signatures. You can pass it on, and anybody can verify it without a key.',
  audit_evidence_standalone:
      'The standalone verifier is a single page that works from your disk, with no connection. Download it from a ' +
      'server that you trust. Check that it shows the same fingerprint as in the first check.',
  audit_evidence_proves:
      'The ledger contained exactly these records at the time stated in the file. No source was left out, no weight was ' +
      'altered, and the shares by origin follow from the records.',
  audit_evidence_limits:
      'The file does not show later changes. The ledger follows declared weights, not individual stones, so the file ' +
      'cannot prove that a declaration was true.',

  audit_log_title: '3. Audit the whole ledger',
  audit_log_text:
      'Install the kimberlite program and run this command. It downloads the whole ledger, verifies every signature, ' +
      'and checks every event against the rules again. The fingerprint in the command must be the one that you ' +
      'compared.',
  audit_log_key:
      'Run the command in a folder that contains your key. An observer’s key must be at this path, with the ' +
      'observer’s code as the name of the inner folder:',
  audit_log_result:
      'One line must begin with “Audit passed”. If none does, keep the output and inform the Chair. To query ' +
      'your verified copy afterwards, add this option:',
  audit_log_proves:
      'Every event was signed with an authorised key and follows the rules. Nothing was altered or removed after the ' +
      'validators signed it.',
  audit_log_limits:
      'A server could send an old copy, so check that the time of the last block is recent, and audit a second ' +
      'server too. An audit cannot find trade that was never recorded.',

  audit_members_title: 'What each reader can check',
  audit_members_authority:
      'A participant’s authority can make all three checks. Its copy of the ledger is confidential, and must not be ' +
      'published.',
  audit_members_observer: 'An observer can make all three checks with its own key, and sees no individual prices.',
  audit_members_observer_plain:
      'An observer can read the lists and totals, but cannot download evidence files or audit the whole ledger, ' +
      'because these contain prices.',
  audit_members_public:
      'Traders and the public can check the fingerprint and verify a certificate’s number. To verify a chain of ' +
      'custody, ask a participant’s authority for the evidence file.',
  audit_monitor_title: 'Keep watching the ledger',
  audit_monitor_text:
      'This command keeps running, and alerts you if servers show contradictory histories, if the ledger stops ' +
      'growing, or if a server stays behind. It needs no key.',
  audit_monitor_servers: 'To compare the servers of several governments, add this option for each of them:',
  audit_monitor_proves: 'Since your first run, these servers have shown you one history, and have only added to it.',
  audit_monitor_limits:
      'It checks events against the rules only if you may read the whole ledger. It cannot see what a server ' +
      'shows to other readers.',
};
