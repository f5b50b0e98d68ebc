// What the checks share. RecipesIT writes the modules of docs/RECIPES.md into one folder for each node.
import { createHash, randomUUID } from 'node:crypto';
import { subscribe } from 'node:diagnostics_channel';
import { setTimeout } from 'node:timers/promises';

const deadline = performance.now() + Number(process.env.PATIENCE_MILLIS);

/** The method, URL and status of each response that the recipes have received so far. */
export const requests = [];

subscribe('http.client.response.finish', ({ request, response }) => {
  requests.push({ method: request.method, url: request.path, status: response.statusCode });
});

/** The key under which the recipe keeps a session. */
export const sessionKey = id => `session/${createHash('sha256').update(id).digest('hex')}`;

/** Imports a module of the page once for each node. */
export const atEachNode = file => Promise.all([0, 1, 2].map(node => import(`./node-${node}/${file}`)));

export async function until(condition) {
  while (!(await condition())) {
    if (performance.now() > deadline) throw new Error(`still false: ${condition}`);
    await setTimeout(20);
  }
}

/**
 * Runs steps on strong keys, and gives them a new name for their keys. A busy machine can cost the cluster its leader,
 * so the steps run again if they fail after a node has reported that. Any other failure is final.
 */
export const withStableLeader = steps => until(async () => {
  const first = requests.length;
  try {
    await steps(randomUUID());
    return true;
  } catch (error) {
    const isUnavailable = requests.slice(first).some(({ status }) => status === 503 || status === 504);
    if (isUnavailable || /TRYAGAIN|UNKNOWN/.test(error.message)) return false;
    throw error;
  }
});

/** Runs 12 concurrent clients on the three nodes, with five attempts each, and returns the results. */
export async function sixtyAttempts(attempt) {
  const results = [];
  const clients = await Promise.allSettled(Array.from({ length: 12 }, async (_, client) => {
    for (let count = 0; count < 5; count++) results.push(await attempt(client % 3));
  }));
  const failed = clients.find(client => client.status === 'rejected');
  if (failed) throw failed.reason;
  return results;
}
