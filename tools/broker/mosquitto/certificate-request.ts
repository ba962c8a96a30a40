/** What a certificate must state, and who signs it. Keys and certificates are PEM texts. */

export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

export interface CertificateRequest {
  readonly key: string;
  /** A common name, or the certificate whose subject is kept. */
  readonly subject: { readonly name: string } | { readonly certificate: string };
  /** Null if the certificate signs itself. */
  readonly issuer: KeyPair | null;
  /** The names and addresses of a server. A CA has none. */
  readonly hosts: readonly string[];
  readonly serial: Buffer;
  readonly notBefore: Date;
  readonly notAfter: Date;
}
