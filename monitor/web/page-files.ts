/**
 * Serves the page's static files. They are read once at start-up, so no request path can escape
 * their folder.
 */

import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { basename, extname, join, relative, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import { takesGzip } from './response.ts';

interface PageFile {
  readonly bytes: Buffer;
  /** Set by the first request. Null if compression saves too little. */
  compressed?: Buffer | null;
  readonly type: string;
  readonly tag: string;
  /** The file name contains a content hash. */
  readonly immutable: boolean;
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.yaml': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
};

export class PageFiles {
  /** By path, `/index.html`. */
  private readonly files = new Map<string, PageFile>();

  /** Throws the system's error if the folder cannot be read. */
  constructor(folder: string) {
    for (const entry of readdirSync(folder, { withFileTypes: true, recursive: true })) {
      if (!entry.isFile()) continue;
      const file = join(entry.parentPath, entry.name);
      const path = `/${relative(folder, file).split(sep).join('/')}`;
      this.files.set(path, read(file, path));
    }
  }

  /** False when there is no such file. */
  serve(path: string, request: IncomingMessage, response: ServerResponse): boolean {
    const file = this.files.get(path.endsWith('/') ? `${path}index.html` : path);
    if (file === undefined) {
      const isFolder = this.files.has(`${path}/index.html`);
      if (isFolder) response.writeHead(301, { location: `${basename(path)}/` }).end();
      return isFolder;
    }
    const { tag, immutable, type } = file;
    // The manual's drawings contain their own styles.
    if (path.startsWith('/manual/pictures/'))
      response.setHeader(
        'content-security-policy',
        "default-src 'none'; style-src 'unsafe-inline'",
      );
    response.setHeader('etag', tag);
    response.setHeader('vary', 'accept-encoding');
    response.setHeader(
      'cache-control',
      immutable ? 'public, max-age=31536000, immutable' : 'no-cache',
    );
    if (request.headers['if-none-match'] === tag) {
      response.writeHead(304).end();
      return true;
    }
    if (file.compressed === undefined) file.compressed = compress(file.bytes);
    const packed = file.compressed !== null && takesGzip(request);
    if (packed) response.setHeader('content-encoding', 'gzip');
    const body = packed ? file.compressed! : file.bytes;
    response.writeHead(200, { 'content-type': type, 'content-length': body.length });
    response.end(request.method === 'HEAD' ? undefined : body);
    return true;
  }
}

function compress(bytes: Buffer): Buffer | null {
  const compressed = gzipSync(bytes, { level: 9 });
  return compressed.length < bytes.length * 0.9 ? compressed : null;
}

function read(file: string, path: string): PageFile {
  const bytes = readFileSync(file);
  return {
    bytes,
    type: TYPES[extname(file)] ?? 'application/octet-stream',
    tag: `"${createHash('sha256').update(bytes).digest('base64url').slice(0, 16)}"`,
    immutable: path.startsWith('/assets/') && /-[\w-]{8}\.\w+$/.test(path),
  };
}
