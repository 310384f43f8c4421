// An exam from its request to its PDF, through a client that is generated from the board's OpenAPI document.
// The environment has BOARD, PASSWORD, and the names REQUESTER, REGULATOR and READER. It prints the PDF in Base64.

import {HttpError} from '@oazapfts/runtime';

import * as api from './generated.js';

declare const process: {env: Record<string, string>};

const {BOARD, PASSWORD, REQUESTER, REGULATOR, READER} = process.env;
api.defaults.baseUrl = BOARD;

/** Request options that carry this person's cookie, as a browser would. */
async function logIn(name: string) {
  const headers: Record<string, string> = {};
  const keepCookie: typeof fetch = async (url, init) => {
    const response = await fetch(url, init);
    headers.cookie = response.headers.get('set-cookie')?.split(';')[0] ?? '';
    return response;
  };
  await api.logIn({name, password: PASSWORD}, {}, {fetch: keepCookie});
  return {headers};
}

async function main() {
  const [requester, regulator, reader] = [await logIn(REQUESTER), await logIn(REGULATOR), await logIn(READER)];
  const patient = {name: 'ROUSSEL', given: 'Anaïs', birth_date: '1961-08-12', sex: 'F'};
  const form: api.ExamForm = {modality: 'CT', region: 'head', urgency: 'p1', question: 'Céphalée brutale', patient};

  const impossible = {...form, patient: {...patient, birth_date: '1961-02-30'}};
  const refusal: unknown = await api.requestExam(impossible, {}, requester).catch((error) => error);
  if (!(refusal instanceof HttpError) || refusal.data.field !== 'patient.birth_date') {
    throw new Error('an impossible birth date was not refused by name');
  }

  const {exam} = await api.requestExam(form, {}, requester);
  if (!exam) throw new Error('the reply names no exam');
  await api.claim({exam}, {}, regulator);
  await api.accept({exam, relevance: 'yes', protocol: 'CRANE-TDM v2', urgency: 'p1'}, {}, regulator);
  await api.acquisitionComplete({exam, images: 120}, {}, regulator);

  await api.setReader({mode: 'free', accept: 'automatic'}, {}, reader);
  let held = await api.getExam(exam, {}, requester);
  while (held.state !== 'READING') held = await api.getExam(exam, {}, requester);
  await api.sign({exam, epoch: held.epoch, text: 'CONCLUSION : pas de saignement intracrânien.'}, {}, reader);

  const pdf = await api.getReportPdf(exam, {}, requester);
  console.log(btoa(Array.from(new Uint8Array(await pdf.arrayBuffer()), (byte) => String.fromCharCode(byte)).join('')));
}

main();
