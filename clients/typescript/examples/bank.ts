import { connect, labeled } from 'synod-client';

interface Transfer { from?: string; to: string; amount: number }

const log = await connect<Transfer>(process.argv[2] ?? 'synod://127.0.0.1');

const accounts = log.aggregateFrom(() => 0, (balance, { stream, value: { from, to, amount } }) =>
  balance + (to === stream ? amount : 0) - (from === stream ? amount : 0));

// A transfer is one value in the streams of both accounts. It is written only if the payer's stream is unchanged.
const transfer = (from: string, to: string, amount: number) =>
  accounts.update(from, (balance) => balance >= amount ? [labeled({ from, to, amount }, { streams: [from, to] })] : []);

const run = Date.now();
const [checking, savings] = [`checking-${run}`, `savings-${run}`];
await log.append({ to: checking, amount: 100 }, { streams: [checking] });

// Ten transfers compete for money that covers three.
const done = await Promise.all(Array.from({ length: 10 }, () => transfer(checking, savings, 30)));
console.log(`${done.filter(Boolean).length} of 10 transfers were made`);

console.log(`checking: ${await accounts.read(checking)}, savings: ${await accounts.read(savings)}`);
await log.close();
