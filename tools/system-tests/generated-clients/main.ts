// Uses the types that openapi-typescript has generated. GeneratedClientsIT compiles it, and compares what it prints.
import createClient from 'openapi-fetch';
import type { components, paths } from './synod.js';

declare const process: { argv: string[] };

const synod = createClient<paths>({ baseUrl: process.argv[2] });

function answered<T>(answer: { data?: T; error?: unknown }): T {
  if (answer.data === undefined) throw new Error(JSON.stringify(answer.error));
  return answer.data;
}

const place = answered(await synod.POST('/api/values', {
  params: { query: { stream: ['ts-seat'], header: ['type:Booked'] }, header: { 'Idempotency-Key': 'ts-1' } },
  headers: { 'Content-Type': 'text/plain' },
  body: 'Zoë',
  bodySerializer: (text) => text,
}));
answered(await synod.GET('/api/position'));
const page: components['schemas']['Page'] =
  answered(await synod.GET('/api/values', { params: { query: { stream: ['ts-seat'] } } }));
for (const value of page.values) {
  console.log('read', value.value === 'Zoë', value.headers?.['type'], value.instance === place.instance);
}

const body = {
  values: [{ value: 'cancelled', streams: ['ts-seat'] }],
  if: [{ stream: 'ts-seat', unchangedSince: page.next }],
};
console.log('appended', answered(await synod.POST('/api/appends', { body })).instance > place.instance);
const { error } = await synod.POST('/api/appends', { body });
if (error?.type === 'urn:synod:problem:conflict') {
  console.log('conflict', error.status, error.conflicts?.map((conflict) => conflict.stream).join());
}
// @ts-expect-error The type of a problem is no free text.
const misspelt: components['schemas']['Problem']['type'] = 'urn:synod:problem:conflicts';

const node = await synod.GET('/actuator/paxos');
// An object whose members are not described may have any.
const roles: components['schemas']['Node']['roles'] = { learner: {} };
console.log('roles', Object.keys(roles).every((role) => role in answered(node).roles));
