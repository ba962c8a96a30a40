/** Issues a certificate without an external program. A library encodes it, and Node.js signs it. */

import { createPrivateKey, createPublicKey, hash, sign, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import * as x509 from '@peculiar/asn1-x509';
import { UserError } from '../../../firmware/index.ts';
import { errorMessage } from '../../../src/common/format.ts';
import type { CertificateRequest } from './issue-openssl.ts';
import { issue as issueWithOpenssl } from './issue-openssl.ts';

const COMMON_NAME = '2.5.4.3';
/** By the type of the CA's key (RFC 5758, 4055 and 8410). */
const SIGNATURES: Readonly<
  Record<string, Partial<x509.AlgorithmIdentifier> & { readonly digest: string | null }>
> = {
  ec: { algorithm: '1.2.840.10045.4.3.2', digest: 'sha256' },
  rsa: { algorithm: '1.2.840.113549.1.1.11', parameters: null, digest: 'sha256' },
  ed25519: { algorithm: '1.3.101.112', digest: null },
  ed448: { algorithm: '1.3.101.113', digest: null },
};

/** Returns a PEM text. Throws UserError. */
export function issue(request: CertificateRequest): string {
  try {
    return signed(request) ?? issueWithOpenssl(request);
  } catch (error) {
    if (error instanceof UserError) throw error;
    const fix = 'check ca.crt and ca.key, or restore them from your backup';
    throw new UserError(`cannot create a certificate (${errorMessage(error)}); ${fix}`, 'config');
  }
}

/** Null if the CA's key has a passphrase or a rare type. */
function signed(request: CertificateRequest): string | null {
  const { issuer } = request;
  const { key: text } = issuer ?? request;
  if (/^(-----BEGIN |Proc-Type: 4,)ENCRYPTED/m.test(text)) return null;
  const key = createPrivateKey(text);
  const signature = SIGNATURES[key.asymmetricKeyType ?? ''];
  if (signature === undefined) return null;
  if (issuer && !new X509Certificate(issuer.certificate).checkPrivateKey(key))
    throw new Error("the CA's key does not match its certificate");
  const signatureAlgorithm = new x509.AlgorithmIdentifier(signature);
  const tbsCertificate = contentOf(request, signatureAlgorithm);
  const signatureValue = Uint8Array.from(sign(signature.digest, der(tbsCertificate), key)).buffer;
  const certificate = new x509.Certificate({ tbsCertificate, signatureAlgorithm, signatureValue });
  return new X509Certificate(der(certificate)).toString();
}

function contentOf(
  { key, subject, issuer, hosts, serial, notBefore, notAfter }: CertificateRequest,
  signature: x509.AlgorithmIdentifier,
): x509.TBSCertificate {
  const spki = createPublicKey(key).export({ type: 'spki', format: 'der' });
  const publicKey = AsnConvert.parse(spki, x509.SubjectPublicKeyInfo);
  const keyId = hash('sha1', new Uint8Array(publicKey.subjectPublicKey), 'buffer');
  const name = 'name' in subject ? nameOf(subject.name) : parse(subject.certificate).subject;
  const authority = issuer && parse(issuer.certificate);
  return new x509.TBSCertificate({
    version: x509.Version.v3,
    serialNumber: Uint8Array.from(serial).buffer,
    signature,
    issuer: authority?.subject ?? name,
    validity: new x509.Validity({ notBefore, notAfter }),
    subject: name,
    subjectPublicKeyInfo: publicKey,
    extensions: new x509.Extensions([
      ...(hosts.length > 0 ? serverExtensions(authority, hosts) : authorityExtensions()),
      extension(x509.id_ce_subjectKeyIdentifier, new x509.SubjectKeyIdentifier(keyId)),
    ]),
  });
}

function authorityExtensions(): x509.Extension[] {
  const { keyCertSign, cRLSign } = x509.KeyUsageFlags;
  const constraints = new x509.BasicConstraints({ cA: true, pathLenConstraint: 0 });
  return [
    extension(x509.id_ce_basicConstraints, constraints),
    extension(x509.id_ce_keyUsage, new x509.KeyUsage(keyCertSign | cRLSign)),
  ];
}

function serverExtensions(
  authority: x509.TBSCertificate | null,
  hosts: readonly string[],
): x509.Extension[] {
  const names = hosts.map(
    (host) => new x509.GeneralName(isIP(host) === 0 ? { dNSName: host } : { iPAddress: host }),
  );
  const all = [
    extension(x509.id_ce_basicConstraints, new x509.BasicConstraints()),
    extension(x509.id_ce_keyUsage, new x509.KeyUsage(x509.KeyUsageFlags.digitalSignature)),
    extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage([x509.id_kp_serverAuth])),
    extension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName(names)),
  ];
  // A CA that Roost did not create may compute its identifier differently, or have none.
  const stated = authority?.extensions?.find(
    ({ extnID }) => extnID === x509.id_ce_subjectKeyIdentifier,
  );
  if (stated === undefined) return all;
  const keyIdentifier = AsnConvert.parse(stated.extnValue, x509.KeyIdentifier);
  const identifier = new x509.AuthorityKeyIdentifier({ keyIdentifier });
  return [...all, extension(x509.id_ce_authorityKeyIdentifier, identifier)];
}

function extension(extnID: string, value: object): x509.Extension {
  const critical = extnID === x509.id_ce_basicConstraints || extnID === x509.id_ce_keyUsage;
  return new x509.Extension({ extnID, critical, extnValue: new OctetString(der(value)) });
}

function nameOf(utf8String: string): x509.Name {
  const value = new x509.AttributeValue({ utf8String });
  const attribute = new x509.AttributeTypeAndValue({ type: COMMON_NAME, value });
  return new x509.Name([new x509.RelativeDistinguishedName([attribute])]);
}

function parse(pem: string): x509.TBSCertificate {
  return AsnConvert.parse(new X509Certificate(pem).raw, x509.Certificate).tbsCertificate;
}

function der(value: object): Uint8Array {
  return new Uint8Array(AsnConvert.serialize(value));
}
