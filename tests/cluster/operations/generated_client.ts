// Uses a client that was generated from the node's OpenAPI document. generated_client_test compiles and runs it.
import createClient from 'openapi-fetch';

import type {paths} from './kimberlite.js';

declare const process: {argv: string[]};
const client = createClient<paths>({baseUrl: process.argv[2]});

const page = await client.GET('/v1/certificates', {
  params: {query: {exporter: 'BW', state: 'shipped', 'weight_centicarats.from': 500, order: '-number', limit: 2}},
});
const hundredths: number = page.data!.rows.reduce((sum, row) => sum + row.weight_centicarats!, 0);
console.log('shipped', page.data!.rows.map((row) => row.number).join(), hundredths, page.data!.more);

const {data: certificate} = await client.GET('/v1/record/certificate/{id}', {params: {path: {id: 'BW-0000001'}}});
console.log('record', certificate!.record.state, certificate!.record.carats);

const {data: actions} = await client.GET('/v1/actions', {params: {query: {record: 'certificate/BW-0000004'}}});
console.log('next', actions!.next[0].event);

const {error} = await client.GET('/v1/record/participant/{id}', {params: {path: {id: 'XX'}}});
console.log('error', error!.reason);

/// This function is never called. The compiler must accept or reject each of its calls.
export async function otherCalls(): Promise<void> {
  await client.POST('/v1/office-notes', {body: {about: 'BW-0000001', text: 'The seal is intact.'}});
  await client.POST('/v1/envelope', {params: {query: {refused: 422}}, body: ''});
  await client.GET('/v1/trace', {params: {query: {number: 'BW-0000001'}}});
  const completed = await client.POST('/v1/complete', {body: {key: 'BW', day: '2027-01-31', events: []}});
  const companies = await client.GET('/v1/office/companies');
  console.log(completed.data!.events[0].bytes?.length, companies.data!.companies[0].name.length);
  // @ts-expect-error: the key is required.
  await client.POST('/v1/complete', {body: {day: '2027-01-31', events: []}});
  // @ts-expect-error: a weight is a number.
  await client.GET('/v1/certificates', {params: {query: {weight_centicarats: 'eight'}}});
  // @ts-expect-error: a certificate has no such state.
  await client.GET('/v1/certificates', {params: {query: {state: 'mislaid'}}});
}
