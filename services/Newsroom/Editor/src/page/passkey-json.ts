// The JSON forms of WebAuthn Level 3, section 5.1. The browser's own methods for them are missing before Safari 18.4,
// and toJSON throws on the credentials that the extensions of some password managers return.

export function parseCreationOptions(text: string): PublicKeyCredentialCreationOptions {
  const json = JSON.parse(text) as PublicKeyCredentialCreationOptionsJSON;
  return {
    ...json,
    challenge: decode(json.challenge),
    user: { ...json.user, id: decode(json.user.id) },
    excludeCredentials: decodeIds(json.excludeCredentials),
  } as PublicKeyCredentialCreationOptions;
}

export function parseRequestOptions(text: string): PublicKeyCredentialRequestOptions {
  const json = JSON.parse(text) as PublicKeyCredentialRequestOptionsJSON;
  return {
    ...json,
    challenge: decode(json.challenge),
    allowCredentials: decodeIds(json.allowCredentials),
  } as PublicKeyCredentialRequestOptions;
}

/** The result of `credentials.create` or `credentials.get`, for the server. */
export function serializeCredential(credential: Credential | null): string {
  const passkey = credential as PublicKeyCredential;
  const response = passkey.response as Partial<AuthenticatorAttestationResponse & AuthenticatorAssertionResponse>;
  return JSON.stringify({
    id: passkey.id,
    rawId: encode(passkey.rawId),
    type: passkey.type,
    authenticatorAttachment: passkey.authenticatorAttachment ?? undefined,
    // The server asks for no extensions, but requires the field.
    clientExtensionResults: {},
    response: {
      clientDataJSON: encode(response.clientDataJSON),
      attestationObject: encode(response.attestationObject),
      transports: response.getTransports?.(),
      authenticatorData: encode(response.authenticatorData),
      signature: encode(response.signature),
      userHandle: encode(response.userHandle),
    },
  });
}

function decodeIds(credentials: PublicKeyCredentialDescriptorJSON[] | undefined) {
  return (credentials ?? []).map(credential => ({ ...credential, id: decode(credential.id) }));
}

function decode(base64Url: string): ArrayBuffer {
  const bytes = atob(base64Url.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(bytes, byte => byte.charCodeAt(0)).buffer;
}

function encode(buffer: ArrayBuffer | null | undefined): string | undefined {
  if (!buffer) return undefined;
  const base64 = btoa(String.fromCharCode(...new Uint8Array(buffer)));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}
