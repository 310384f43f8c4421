// An exam from its request to its PDF, through a client that is generated from the board's OpenAPI document.
// The environment has BOARD, PASSWORD, and the names REQUESTER, REGULATOR and READER. It prints the PDF in Base64.

import * as api from './generated';
import {createClient} from './generated/client';

declare const process: {env: Record<string, string>};

const {BOARD, PASSWORD, REQUESTER, REGULATOR, READER} = process.env;

/** Request options that carry this person's cookie, as a browser would. */
async function logIn(name: string) {
  const client = createClient({baseUrl: BOARD});
  const {response} = await api.logIn({client, body: {name, password: PASSWORD}, throwOnError: true});
  client.setConfig({headers: {cookie: response.headers.get('set-cookie')?.split(';')[0]}});
  return {client, throwOnError: true as const};
}

async function main() {
  const [requester, regulator, reader] = [
    await logIn(REQUESTER),
    await logIn(REGULATOR),
    await logIn(READER),
  ];
  const patient = {name: 'ROUSSEL', given: 'Anaïs', birth_date: '1961-08-12', sex: 'F'};
  const form: api.ExamForm = {
    modality: 'CT',
    region: 'head',
    urgency: 'p1',
    question: 'Céphalée brutale',
    patient,
  };

  const impossible = {...form, patient: {...patient, birth_date: '1961-02-30'}};
  const {error} = await api.requestExam({client: requester.client, body: impossible});
  if (error?.field !== 'patient.birth_date')
    throw new Error('an impossible birth date was not refused by name');

  const {exam} = (await api.requestExam({...requester, body: form})).data;
  if (!exam) throw new Error('the reply names no exam');
  await api.claim({...regulator, body: {exam}});
  await api.accept({...regulator, body: {exam, relevance: 'yes', protocol: 'CRANE-TDM v2', urgency: 'p1'}});
  await api.acquisitionComplete({...regulator, body: {exam, images: 120}});

  await api.setReader({...reader, body: {mode: 'free', accept: 'automatic'}});
  const current = async () => (await api.getExam({...requester, path: {name: exam}})).data;
  let held = await current();
  while (held.state !== 'READING') held = await current();
  await api.sign({
    ...reader,
    body: {exam, epoch: held.epoch, text: 'CONCLUSION : pas de saignement intracrânien.'},
  });

  const pdf = (await api.getReportPdf({...requester, path: {name: exam}})).data;
  console.log(
    btoa(Array.from(new Uint8Array(await pdf.arrayBuffer()), (byte) => String.fromCharCode(byte)).join('')),
  );
}

main();
