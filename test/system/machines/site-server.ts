/** A site's substitute for the internet: serves an apt repository, and prints each notification. */

import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { basename, join } from 'node:path';
import { json } from 'node:stream/consumers';

const [address, repository] = process.argv.slice(2) as [string, string];

createServer(async (request, response) => {
  if (request.method === 'POST') {
    console.log(JSON.stringify(await json(request)));
    response.end();
    return;
  }
  await readFile(join(repository, basename(decodeURIComponent(request.url!)))).then(
    (content) => response.end(content),
    () => response.writeHead(404, { 'Content-Length': 0 }).end(),
  );
}).listen(80, address);
